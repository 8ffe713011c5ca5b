import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { mayForce } from "../policy"
import { standingHolds } from "../queries/standing"
import { checkBookable } from "../rules/check-slot"
import { holdWithMargins } from "../rules/facts"
import { type BookingRefusal, type ExtendBooking, MAX_BOOKING_MINUTES } from "../schema"
import { displace } from "./displace"
import { openBooking, readBooking, slotOfRow, takenBy, whoHas } from "./open"

export type Extended = { revision: number; to: number; displaced: number }

/**
 * Extends a booking by `minutes`. Refuses room_taken when something follows. With `force` (organisers and
 * administrators only) it is extended anyway, even past closing time; what follows becomes contested and its owner is
 * notified.
 */
export const extendBooking = (
  actor: Actor,
  input: ExtendBooking,
  now: Date,
): Promise<Outcome<Extended, BookingRefusal>> =>
  ledgerTransaction((tx) => write(tx, actor, input, now), { holder: () => whoFollows(actor, input) })

async function write(
  tx: Tx,
  actor: Actor,
  input: ExtendBooking,
  now: Date,
): Promise<Outcome<Extended, BookingRefusal>> {
  const opened = await openBooking(tx, actor, input)
  if (!opened.ok) return opened
  const { row, room, settings } = opened.value
  if (input.force && !mayForce(actor)) return refuse({ code: "not_allowed" })
  const before = slotOfRow(row)
  if (before.to <= toMinutes(now)) return refuse({ code: "booking_over" })
  const slot = { from: before.from, to: before.to + input.minutes }
  if (slot.to - slot.from > MAX_BOOKING_MINUTES)
    return refuse({ code: "meeting_too_long", hours: MAX_BOOKING_MINUTES / 60 })
  const added = { from: before.to, to: slot.to }
  const bookable = checkBookable(added, { room, ...settings, now: toMinutes(now), chief: true })
  if (!bookable.ok && !input.force) return bookable
  const own = await tx.occupancy.findFirst({ where: { cause: "BOOKING", causeId: row.id, subjectKind: "ROOM" } })
  const contested = own?.exclusive === false
  const inTheWay = (
    await standingHolds({ roomIds: [room.id], ...holdWithMargins(room, slot), without: [row.id] }, tx)
  ).filter((hold) => hold.exclusive)
  // A contested booking does not have the room, so extending it takes the room from nobody.
  const hits = contested ? [] : inTheWay
  const first = hits[0]
  if (first && !input.force) return refuse(takenBy(actor, first, added, room, settings.zone))
  await displace(tx, actor, hits, room, now)
  const { revision } = await tx.booking.update({
    where: { id: row.id },
    data: { endsAt: fromMinutes(slot.to), revision: { increment: 1 } },
  })
  const ofBooking = { cause: "BOOKING", causeId: row.id }
  const to = fromMinutes(holdWithMargins(room, slot).to)
  await tx.occupancy.updateMany({ where: { ...ofBooking, subjectKind: "ROOM" }, data: { to } })
  await tx.occupancy.updateMany({ where: { ...ofBooking, subjectKind: "PERSON" }, data: { to: fromMinutes(slot.to) } })
  await writeAudit(tx, actor, {
    action: "booking.extend",
    subject: { kind: "booking", id: row.id, title: row.title },
    before: { time: timeWords(before.from, before.to, settings.zone) },
    after: {
      time: timeWords(slot.from, slot.to, settings.zone),
      displaced: hits.map((hit) => (hit.confidential ? "" : hit.title)),
    },
  })
  await recordWebhooks(tx, bookingNews("booking.moved", [row.id]))
  return accept({ revision, to: slot.to, displaced: hits.length })
}

/** When all tries have failed: finds out who has the room next. */
async function whoFollows(actor: Actor, input: ExtendBooking): Promise<BookingRefusal | null> {
  const opened = await readBooking(db(), actor, input)
  if (!opened.ok) return opened.refusal
  const { row, room, settings } = opened.value
  const { from, to } = slotOfRow(row)
  return whoHas(actor, { room, slot: { from, to: to + input.minutes }, zone: settings.zone, without: row.id })
}
