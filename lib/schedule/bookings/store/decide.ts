import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayDecide } from "../policy"
import type { BookingRefusal, DecideBooking } from "../schema"
import { dropClaims } from "./ledger"
import { notifyBooker } from "./notify"
import { slotOfRow } from "./open"
import { openOnwards } from "./series-rows"

/**
 * Approves or declines a request, with `whole` also the later ones of its series. Declining frees the room. Notifies
 * the person who booked. Refusals: no_such_booking, not_allowed (only those who decide for the room), booking_over
 * (already decided), booking_changed_meanwhile.
 */
export const decideBooking = (
  actor: Actor,
  input: DecideBooking,
  now: Date,
): Promise<Outcome<{ decided: number }, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ decided: number }, BookingRefusal>> => {
    const opened = await openOnwards(tx, actor, input, [], (who, { keeperId }) => mayDecide(who, keeperId))
    if (!opened.ok) return opened
    const { row: first, all, allRooms } = opened.value
    // Occurrences moved to another room may need the approval of somebody else.
    const rows = all.filter(
      (row) => row.status === "REQUESTED" && mayDecide(actor, allRooms.get(row.roomId)?.keeperId ?? null),
    )
    if (first.status !== "REQUESTED" || rows.length === 0) return refuse({ code: "booking_over" })
    const ids = rows.map((row) => row.id)
    const decided = { decidedById: actorId(actor), decidedByName: actor.name, decidedAt: now, decisionNote: input.note }
    const status = input.approve ? "CONFIRMED" : "DECLINED"
    await tx.booking.updateMany({
      where: { id: { in: ids } },
      data: { ...decided, status, revision: { increment: 1 } },
    })
    if (input.approve)
      await tx.occupancy.updateMany({
        where: { cause: "BOOKING", causeId: { in: ids } },
        data: { tentative: false },
      })
    else await dropClaims(tx, ids)
    for (const row of rows)
      await writeAudit(tx, actor, {
        action: input.approve ? "booking.approve" : "booking.decline",
        subject: { kind: "booking", id: row.id, title: row.title },
        before: { status: row.status },
        after: { status, note: input.note },
      })
    await recordWebhooks(tx, bookingNews("booking.decided", ids), now)
    const booking = { ...first, ...slotOfRow(first), revision: first.revision + 1 }
    const topic = input.approve ? "approved" : "declined"
    await notifyBooker(tx, actor, topic, booking, opened.value.room, { note: input.note, now })
    return accept({ decided: rows.length })
  })
