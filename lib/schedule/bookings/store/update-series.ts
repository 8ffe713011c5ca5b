import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayRewrite } from "../policy"
import { endedAt } from "../rules/rule-text"
import { wallPlus } from "../rules/wall"
import type { BookingRefusal, UpdateSeries } from "../schema"
import { dropClaims } from "./ledger"
import { notifyBooker } from "./notify"
import { checkPeople, slotOfRow } from "./open"
import { roomsOfSeries, type SeriesMade, writeSeries } from "./series"
import { openOnwards } from "./series-rows"

/**
 * Changes a series from one occurrence on, in one transaction: ends the old rule before it, cancels the remaining
 * occurrences (kept as records) and creates a new series with the given fields, rule and choices. The old occurrences
 * do not count as conflicts. Past ones stay as they are. Refusals: those of createSeries and updateBooking.
 */
export const updateSeries = (
  actor: Actor,
  input: UpdateSeries,
  now: Date,
): Promise<Outcome<SeriesMade, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<SeriesMade, BookingRefusal>> => {
    const opened = await openOnwards(tx, actor, { ...input, whole: true }, roomsOfSeries(input), mayRewrite)
    if (!opened.ok) return opened
    const { row: first, room, all, settings } = opened.value
    const { seriesId } = first
    if (seriesId === null) return refuse({ code: "no_such_booking" })
    const rows = all.filter((row) => slotOfRow(row).from >= toMinutes(now))
    if (rows.length === 0) return refuse({ code: "booking_over" })
    const known = first.people.map((person) => person.personId)
    const people = await checkPeople(tx, actor, input.people, known)
    if (!people.ok) return people
    const ids = rows.map((row) => row.id)
    await tx.booking.updateMany({
      where: { id: { in: ids } },
      data: { status: "CANCELLED", revision: { increment: 1 } },
    })
    await dropClaims(tx, ids)
    await recordWebhooks(tx, bookingNews("booking.replaced", ids), now)
    // The person who booked stays responsible, even when somebody else changes the series.
    const owner = { bookedById: first.bookedById, bookedByName: first.bookedByName }
    const made = await writeSeries(tx, actor, { ...input, people: people.value }, settings, now, owner)
    if (!made.ok) return made
    const series = await tx.bookingSeries.findUniqueOrThrow({ where: { id: seriesId } })
    const rule = endedAt(series.rule, wallPlus(rows[0]?.recurrenceId ?? series.startsLocal, -1), series.zone)
    await tx.bookingSeries.update({
      where: { id: seriesId },
      data: { rule, endedAt: now, revision: { increment: 1 } },
    })
    await writeAudit(tx, actor, {
      action: "series.update",
      subject: { kind: "series", id: seriesId, title: first.title },
      before: { rule: series.rule, bookings: rows.length },
      after: { rule: input.rule, bookings: made.value.bookings, skipped: made.value.skipped },
    })
    const booking = { ...first, ...slotOfRow(first), revision: first.revision + 1 }
    await notifyBooker(tx, actor, "changed", booking, room, { now })
    return accept(made.value)
  })
