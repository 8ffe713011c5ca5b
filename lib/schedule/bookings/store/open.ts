import { roomTaken, WITHHELD } from "@/lib/core/holds/rules/room-taken"
import { lockRooms } from "@/lib/core/holds/store/transaction"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { type Booking, Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import { type BookingStanding, mayChangeBooking, mayReadBookings, maySeeTitle } from "../policy"
import { nameablePeople } from "../queries/people"
import { type OfficeColumns, officeColumns, readOffice } from "../queries/room-facts"
import { holderOf } from "../queries/standing"
import type { RoomFacts, Standing } from "../rules/facts"
import { holdWithMargins } from "../rules/facts"
import { type BookingFields, type BookingRefusal, HOLDING } from "../schema"

export type BookingRow = Booking & { people: { personId: string; required: boolean }[] }

const BOOKING_COLUMNS = Prisma.raw(
  Object.values(Prisma.BookingScalarFieldEnum)
    .map((name) => `b."${name}"`)
    .join(", "),
)

/** A booking with everything it is judged by, in one statement: many people may want one room at the same time. */
const readRow = readTogether<{ id: string; others: readonly string[] }, BookingRow & OfficeColumns>(
  (tx, asks) => tx.$queryRaw`
    ${PREPARED} SELECT ask.nth::int, b.*
    FROM ROWS FROM (json_to_recordset(${JSON.stringify(asks)}::json) AS (id text, others text[]))
      WITH ORDINALITY ask(id, others, nth), LATERAL (
    SELECT ${BOOKING_COLUMNS}, ${officeColumns(Prisma.sql`r.id = b."roomId" OR r.id = ANY(ask.others)`)}, (
      SELECT coalesce(jsonb_agg(jsonb_build_object('personId', p."personId", 'required', p.required)), '[]')
      FROM "BookingPerson" p WHERE p."bookingId" = b.id) AS people
    FROM "Booking" b WHERE b.id = ask.id LIMIT 1) b`,
)

async function rowOf(tx: Tx, id: string, others: readonly string[]) {
  const row = await readRow(tx, { id, others })
  return row && { row, ...readOffice(row) }
}
export const slotOfRow = (row: { startsAt: Date; endsAt: Date }): Interval => ({
  from: toMinutes(row.startsAt),
  to: toMinutes(row.endsAt),
})
export const requiredOf = (people: readonly { personId: string; required: boolean }[]): string[] =>
  people.flatMap((person) => (person.required ? person.personId : []))

/** A booking opened for a change, with its room and the other requested rooms. */
export type OpenBooking = { row: BookingRow; room: RoomFacts; rooms: Map<string, RoomFacts>; settings: OfficeSettings }

export type OpenInput = { bookingId: string; revision: number | null }
export type Right = (actor: Actor, standing: BookingStanding & { confidential: boolean }) => boolean

/**
 * Reads a booking for a change without locking. When it is written, its revision shows whether it has changed.
 * Refusals: no_such_booking, not_allowed, booking_changed_meanwhile, booking_over (no longer holds the room).
 */
export async function readBooking(
  tx: Tx,
  actor: Actor,
  input: OpenInput,
  others: readonly string[] = [],
  right: Right = mayChangeBooking,
): Promise<Outcome<OpenBooking, BookingRefusal>> {
  if (!mayReadBookings(actor)) return refuse({ code: "no_such_booking" })
  const found = await rowOf(tx, input.bookingId, others)
  if (!found) return refuse({ code: "no_such_booking" })
  const { row, rooms, settings } = found
  const room = rooms.get(row.roomId)
  if (!room) return refuse({ code: "no_such_booking" })
  const { bookedById, confidential } = row
  if (!right(actor, { bookedById, confidential, keeperId: room.keeperId })) return refuse({ code: "not_allowed" })
  if (input.revision !== null && row.revision !== input.revision)
    return refuse(changedMeanwhile(actor, row, room, settings.zone))
  if (!HOLDING.includes(row.status)) return refuse({ code: "booking_over" })
  return accept({ row, room, rooms, settings })
}

/**
 * The refusal with the current state of a booking that has changed. Contains the title only if the actor may read it.
 */
export function changedMeanwhile(actor: Actor, row: BookingRow, room: RoomFacts, zone: string): BookingRefusal {
  const { from, to } = slotOfRow(row)
  const title = titleFor(actor, row, room)
  return { code: "booking_changed_meanwhile", title, now: `${timeWords(from, to, zone)} ${room.title}` }
}

/** The title as this actor may read it. */
export const titleFor = (
  actor: Actor,
  { title, bookedById, confidential }: BookingRow,
  { keeperId }: RoomFacts,
): string => (maySeeTitle(actor, { bookedById, confidential, keeperId }) ? title : WITHHELD)

/**
 * Opens a booking for a change and locks its room and `others` until the transaction ends. Refusals: those of
 * readBooking; also booking_changed_meanwhile when it has just moved to another room.
 */
export async function openBooking(
  tx: Tx,
  actor: Actor,
  input: OpenInput,
  others: readonly string[] = [],
  right: Right = mayChangeBooking,
): Promise<Outcome<OpenBooking, BookingRefusal>> {
  const seen = await tx.booking.findUnique({ where: { id: input.bookingId }, select: { roomId: true } })
  if (!seen) return refuse({ code: "no_such_booking" })
  await lockRooms(tx, [seen.roomId, ...others])
  const opened = await readBooking(tx, actor, input, others, right)
  if (!opened.ok) return opened
  const { row, room, settings } = opened.value
  // It moved to another room between the two reads, and that room is not locked.
  return row.roomId === seen.roomId ? opened : refuse(changedMeanwhile(actor, row, room, settings.zone))
}

/** A slot wanted in a room. `without`: ignore this booking. */
export type WantedSlot = { room: RoomFacts; slot: Interval; zone: string; without: string }

/** Who has the room at that time, including set-up and clear-away, as a refusal for this actor; null = nobody. */
export async function whoHas(actor: Actor, wanted: WantedSlot, tx: Tx = db()): Promise<BookingRefusal | null> {
  const { room, slot, zone, without } = wanted
  const other = await holderOf(tx, room.id, holdWithMargins(room, slot), without)
  return other ? takenBy(actor, other, slot, room, zone) : null
}

/** The refusal "taken by …". Confidential titles are withheld unless they are the actor's own. */
export const takenBy = (
  actor: Actor,
  by: Standing,
  slot: Interval | null,
  room: RoomFacts,
  zone: string,
): BookingRefusal =>
  roomTaken(
    { ...by, confidential: by.confidential && by.createdById !== actorId(actor) },
    slot?.from ?? null,
    room.title,
    zone,
  )

/**
 * Checks the people named in a form. Refuses no_such_person for people the actor may not add. `known`: people already
 * in the booking.
 */
export async function checkPeople(
  tx: Tx,
  actor: Actor,
  people: BookingFields["people"],
  known: readonly string[] = [],
): Promise<Outcome<BookingFields["people"], BookingRefusal>> {
  const unique = [...new Map(people.map((person) => [person.personId, person])).values()]
  const fresh = unique.map((person) => person.personId).filter((id) => !known.includes(id))
  const nameable = await nameablePeople(actor, fresh, tx)
  return fresh.every((id) => nameable.has(id)) ? accept(unique) : refuse({ code: "no_such_person" })
}

/** The columns of a booking from the fields of the form and its slot. */
export const columnsOf = (fields: BookingFields, slot: Interval) => ({
  roomId: fields.roomId,
  title: fields.title,
  note: fields.note,
  layout: fields.layout,
  expected: fields.expected,
  equipment: fields.equipment,
  confidential: fields.confidential,
  startsAt: fromMinutes(slot.from),
  endsAt: fromMinutes(slot.to),
})

/** The values of a booking for the audit log. */
export const auditOf = (
  row: { title: string; confidential: boolean; status: string },
  slot: Interval,
  room: RoomFacts,
  zone: string,
) => ({
  title: row.title,
  time: timeWords(slot.from, slot.to, zone),
  room: room.title,
  confidential: row.confidential,
  status: row.status,
})
