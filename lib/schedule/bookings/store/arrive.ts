import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayArrive } from "../policy"
import type { BookingRefusal } from "../schema"
import { openBooking, slotOfRow, titleFor } from "./open"

/** People may arrive up to an hour early to set up. */
const EARLY_MINUTES = 60

/**
 * Records that people have arrived, so that the room is not freed automatically. Can be repeated. Possible from an hour
 * before the start until the end. Refusals: no_such_booking, not_allowed, booking_not_begun, booking_over.
 */
export const arriveAtBooking = (
  actor: Actor,
  input: { bookingId: string },
  now: Date,
): Promise<Outcome<{ revision: number }, BookingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ revision: number }, BookingRefusal>> => {
    const opened = await openBooking(tx, actor, { ...input, revision: null }, [], mayArrive)
    if (!opened.ok) return opened
    const { row, room } = opened.value
    const { from, to } = slotOfRow(row)
    if (to <= toMinutes(now)) return refuse({ code: "booking_over" })
    if (from - EARLY_MINUTES > toMinutes(now))
      return refuse({ code: "booking_not_begun", title: titleFor(actor, row, room) })
    if (row.arrivedAt) return accept({ revision: row.revision })
    await tx.booking.update({ where: { id: row.id }, data: { arrivedAt: now } })
    await writeAudit(tx, actor, {
      action: "booking.arrive",
      subject: { kind: "booking", id: row.id, title: row.title },
    })
    return accept({ revision: row.revision })
  })
