import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { HoldRefusal } from "@/lib/core/holds/schema"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { hoursAreRight } from "../rules/hours"
import { BOOKING_FACTS, roomChanges } from "../rules/room-changes"
import { OPEN_DAYS, type RoomInput, roomLayout } from "../schema"
import { openVenues, touchDrafts, type VenuesRefusal } from "./open"
import { changeMargins } from "./room-margins"

export type RoomRefusal =
  | VenuesRefusal
  | HoldRefusal
  | { readonly code: "no_such_venue" }
  | { readonly code: "no_such_room" }
  | { readonly code: "no_such_account" }
  | { readonly code: "room_hours_wrong" }
  | { readonly code: "room_name_taken"; readonly name: string }
  | { readonly code: "margins_clash"; readonly room: string }

/** The columns of a room that are written and audited. */
const roomData = (input: RoomInput) => ({
  venueId: input.venueId,
  name: input.name,
  floor: input.floor,
  layouts: input.layouts,
  equipment: input.equipment,
  opensAt: input.opensAt,
  closesAt: input.closesAt,
  setUpMinutes: input.setUpMinutes,
  clearAwayMinutes: input.clearAwayMinutes,
  openDays: input.openDays,
  bookable: input.bookable,
  needsApproval: input.needsApproval,
  keeperId: input.keeperId,
  freeAfterMinutes: input.freeAfterMinutes,
})

/** Fields that are not part of any event's plan: equipment and booking settings. */
const IN_NOBODYS_PLAN: ReadonlySet<string> = new Set(["equipment", ...BOOKING_FACTS])

/**
 * Creates a room, or changes the one with `id`. New set-up and clear-away times apply to existing holds. Refusals:
 * not_allowed, no_such_venue, no_such_room, no_such_account (the keeper), room_hours_wrong, room_name_taken,
 * margins_clash (two holds would overlap; nothing was changed).
 */
export const saveRoom = (actor: Actor, input: RoomInput): Promise<Outcome<{ id: string }, RoomRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ id: string }, RoomRefusal>> => {
    const opened = await openVenues(tx, actor)
    return opened.ok ? writeRoom(tx, actor, input) : opened
  })

/**
 * Writes a room, also for the import. The venues must be open. `draftsTouched`: the caller has called touchDrafts for this
 * room and has locked rooms since, so no further event may be locked.
 */
export async function writeRoom(
  tx: Tx,
  actor: Actor,
  input: RoomInput,
  { draftsTouched = false } = {},
): Promise<Outcome<{ id: string }, RoomRefusal>> {
  if (!hoursAreRight(input)) return refuse({ code: "room_hours_wrong" })
  const { id, venueId, name } = input
  const venue = await tx.venue.findUnique({ where: { id: venueId } })
  const before = id === undefined ? null : await tx.room.findUnique({ where: { id } })
  const same = await tx.room.findUnique({ where: { venueId_name: { venueId, name } } })
  if (!venue) return refuse({ code: "no_such_venue" })
  if (id !== undefined && !before) return refuse({ code: "no_such_room" })
  if (same && same.id !== id) return refuse({ code: "room_name_taken", name })
  // A keeper whose account has been disabled can stay, but a new keeper needs an active account.
  if (input.keeperId !== null && input.keeperId !== before?.keeperId && !(await isAccount(tx, input.keeperId)))
    return refuse({ code: "no_such_account" })
  const data = roomData(input)
  const title = `${venue.name} ${name}`
  if (before) {
    const openDays = z.enum(OPEN_DAYS).catch("ALL").parse(before.openDays)
    const known = { ...before, openDays, layouts: z.array(roomLayout).catch([]).parse(before.layouts) }
    const fields = roomChanges(known, input).map((change) => change.field)
    const moved = before.name !== name || before.venueId !== venueId
    if (fields.length === 0 && !moved) return accept({ id: before.id })
    const changesPlans = moved || fields.some((field) => !IN_NOBODYS_PLAN.has(field))
    if (changesPlans && !draftsTouched) await touchDrafts(tx, [before.id])
    // Bookings are judged by the hours, margins and approval of the room.
    await lockRooms(tx, [before.id])
    if (!(await changeMargins(tx, before, input))) return refuse({ code: "margins_clash", room: name })
    await tx.room.update({ where: { id: before.id }, data })
    const { id: _id, position: _position, revision: _revision, keptColumns: _kept, layouts, ...rest } = before
    await writeAudit(tx, actor, {
      action: "room.update",
      subject: { kind: "room", id: before.id, title },
      before: { ...rest, layouts },
      after: data,
    })
    return accept({ id: before.id })
  }
  const last = await tx.room.aggregate({ where: { venueId }, _max: { position: true } })
  const made = await tx.room.create({ data: { ...data, position: (last._max.position ?? -1) + 1 } })
  await writeAudit(tx, actor, { action: "room.create", subject: { kind: "room", id: made.id, title }, after: data })
  return accept({ id: made.id })
}

const isAccount = async (tx: Tx, userId: string): Promise<boolean> =>
  (await tx.user.count({ where: { id: userId, disabledAt: null } })) > 0
