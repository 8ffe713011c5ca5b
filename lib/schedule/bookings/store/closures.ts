import { writeAudit } from "@/lib/core/audit/store"
import { WITHHELD } from "@/lib/core/holds/rules/room-taken"
import { writeClosure } from "@/lib/core/holds/store/closure"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayCloseRoom } from "../policy"
import { roomFacts } from "../queries/room-facts"
import { standingHolds } from "../queries/standing"
import { spokenSlot } from "../rules/slot"
import type { BookingRefusal, ClosureFields } from "../schema"
import { displace } from "./displace"

const TITLES = 8

/**
 * Closes a room for a period (停用、维修). Unless `confirmed`, refuses `closure_hits` with the number and titles of the
 * entries in conflict. Once confirmed, they become contested and their owners are notified. Other refusals:
 * not_allowed, no_such_room, in_the_past, and those of the slot.
 */
export const createClosure = (
  actor: Actor,
  input: ClosureFields,
  now: Date,
): Promise<Outcome<{ id: string; displaced: number }, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ id: string; displaced: number }, BookingRefusal>> => {
    const { zone } = await officeSettingsOf(tx)
    const spoken = spokenSlot(input, zone)
    return spoken.ok ? closeRoom(actor, { ...input, slot: spoken.value }, now) : spoken
  })

type Closing = Pick<ClosureFields, "roomId" | "title" | "note" | "confirmed"> & { slot: Interval }

/** createClosure for a time in UTC minutes; joins the transaction under way. */
export const closeRoom = (
  actor: Actor,
  { slot, ...input }: Closing,
  now: Date,
): Promise<Outcome<{ id: string; displaced: number }, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ id: string; displaced: number }, BookingRefusal>> => {
    const editor = await canEditVenues(actor, tx)
    const { zone } = await officeSettingsOf(tx)
    await lockRooms(tx, [input.roomId])
    const room = (await roomFacts([input.roomId], tx)).get(input.roomId)
    if (!mayCloseRoom(actor, editor, room?.keeperId ?? null)) return refuse({ code: "not_allowed" })
    if (!room) return refuse({ code: "no_such_room" })
    if (slot.to <= toMinutes(now)) return refuse({ code: "in_the_past" })
    const hits = (await standingHolds({ roomIds: [room.id], ...slot }, tx)).filter((hold) => hold.exclusive)
    if (hits.length > 0 && !input.confirmed) {
      const titles = hits.slice(0, TITLES).map((hit) => (hit.confidential ? WITHHELD : hit.title))
      return refuse({ code: "closure_hits", count: hits.length, titles })
    }
    await displace(tx, actor, hits, room, now)
    const { title, note } = input
    const id = await writeClosure(tx, actor, { roomId: room.id, venueId: room.venueId, ...slot, title, note })
    await writeAudit(tx, actor, {
      action: "block.create",
      subject: { kind: "block", id, title },
      after: { room: room.title, time: timeWords(slot.from, slot.to, zone), displaced: hits.length },
    })
    return accept({ id, displaced: hits.length })
  })

/** Removes a closure. Entries it made contested get their room back. Refusals: no_such_hold, not_allowed. */
export const removeClosure = (actor: Actor, input: { holdId: string }): Promise<Outcome<null, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null, BookingRefusal>> => {
    const editor = await canEditVenues(actor, tx)
    const found = await tx.occupancy.findFirst({ where: { id: input.holdId, cause: "CLOSURE" } })
    const room = found ? (await roomFacts([found.subjectId], tx)).get(found.subjectId) : undefined
    if (!mayCloseRoom(actor, editor, room?.keeperId ?? null)) return refuse({ code: "not_allowed" })
    if (!found || !room) return refuse({ code: "no_such_hold" })
    await lockRooms(tx, [room.id])
    const { count } = await tx.occupancy.deleteMany({ where: { id: found.id } })
    if (count === 0) return refuse({ code: "no_such_hold" })
    const { zone } = await officeSettingsOf(tx)
    await writeAudit(tx, actor, {
      action: "block.delete",
      subject: { kind: "block", id: found.id, title: found.title },
      before: { room: room.title, time: timeWords(toMinutes(found.from), toMinutes(found.to), zone) },
    })
    return accept(null)
  })
