import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { RoomFacts } from "../rules/facts"
import { endedAt } from "../rules/rule-text"
import { wallPlus } from "../rules/wall"
import type { BookingRefusal, CancelBooking } from "../schema"
import { dropClaims, writeClaims } from "./ledger"
import { notifyBooker } from "./notify"
import { auditOf, type BookingRow, requiredOf, slotOfRow } from "./open"
import { openOnwards, skipInSeries } from "./series-rows"

export type Cancelled = { cancelled: number; endedEarly: boolean }

/**
 * Cancels a booking, or with `whole` this occurrence of its series and all later ones. Cancelled bookings are kept as
 * records. A booking that has begun ends now instead. The room goes to whoever waits for it.
 */
export const cancelBooking = (
  actor: Actor,
  input: CancelBooking,
  now: Date,
): Promise<Outcome<Cancelled, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Cancelled, BookingRefusal>> => {
    const opened = await openOnwards(tx, actor, input)
    if (!opened.ok) return opened
    const { row: first, all, allRooms, settings } = opened.value
    const minute = toMinutes(now)
    const rows = all.filter((row) => slotOfRow(row).to > minute)
    if (rows.length === 0) return refuse({ code: "booking_over" })
    const begun = rows.filter((row) => slotOfRow(row).from < minute)
    const ahead = rows.filter((row) => slotOfRow(row).from >= minute)
    const roomOf = (row: BookingRow): RoomFacts => allRooms.get(row.roomId) as RoomFacts
    for (const row of begun) await endNow(tx, row, roomOf(row), minute)
    const ids = ahead.map((row) => row.id)
    await tx.booking.updateMany({
      where: { id: { in: ids } },
      data: { status: "CANCELLED", revision: { increment: 1 } },
    })
    await dropClaims(tx, ids)
    if (input.whole && first.seriesId) await endSeries(tx, first.seriesId, ahead[0] ?? first, now)
    else await skipInSeries(tx, ahead)
    for (const row of rows)
      await writeAudit(tx, actor, {
        action: begun.includes(row) ? "booking.end" : "booking.cancel",
        subject: { kind: "booking", id: row.id, title: row.title },
        before: auditOf(row, slotOfRow(row), roomOf(row), settings.zone),
      })
    const shortened = begun.map((row) => row.id)
    await recordWebhooks(
      tx,
      [...bookingNews("booking.moved", shortened), ...bookingNews("booking.cancelled", ids)],
      now,
    )
    // One mail is enough for a whole series.
    const booking = { ...first, ...slotOfRow(first), revision: first.revision + 1 }
    if (ahead.length > 0) await notifyBooker(tx, actor, "cancelled", booking, roomOf(first), { now })
    return accept({ cancelled: ahead.length, endedEarly: begun.length > 0 })
  })

async function endNow(tx: Tx, row: BookingRow, room: RoomFacts, minute: number): Promise<void> {
  const { title, confidential } = row
  await tx.booking.update({
    where: { id: row.id },
    data: { endsAt: fromMinutes(minute), revision: { increment: 1 } },
  })
  const hold = await tx.occupancy.findFirst({ where: { cause: "BOOKING", causeId: row.id, subjectKind: "ROOM" } })
  await dropClaims(tx, [row.id])
  await writeClaims(tx, row, [
    {
      bookingId: row.id,
      room,
      title,
      confidential,
      from: slotOfRow(row).from,
      to: minute,
      tentative: row.status === "REQUESTED",
      contested: hold?.exclusive === false,
      requiredIds: requiredOf(row.people),
    },
  ])
}

/** Ends the rule before this occurrence, in the zone of the series. */
async function endSeries(tx: Tx, id: string, from: BookingRow, now: Date): Promise<void> {
  const series = await tx.bookingSeries.findUniqueOrThrow({ where: { id } })
  const rule = endedAt(series.rule, wallPlus(from.recurrenceId, -1), series.zone)
  await tx.bookingSeries.update({ where: { id }, data: { rule, endedAt: now, revision: { increment: 1 } } })
}
