import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { SystemActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import type { BookingRefusal } from "../schema"
import { dropClaims } from "./ledger"
import { notifyBooker } from "./notify"
import { openBooking, slotOfRow } from "./open"

const SYSTEM: SystemActor = { kind: "system", name: "system" }

/**
 * Confirmed bookings that have begun and to which nobody came in time. For late bookings the time counts from when they
 * were made.
 */
const overdue = (now: Date) => db().$queryRaw<{ id: string }[]>`
  SELECT b.id FROM "Booking" b JOIN "Room" r ON r.id = b."roomId"
  WHERE b.status = 'CONFIRMED' AND b."arrivedAt" IS NULL AND r."freeAfterMinutes" > 0
    AND b."startsAt" <= ${now} AND b."endsAt" > ${now}
    AND greatest(b."startsAt", b."createdAt") + make_interval(mins => r."freeAfterMinutes") <= ${now}
  ORDER BY b.id`

/**
 * Frees rooms of bookings to which nobody came, and notifies the people who booked. Can run at any time and in several
 * processes at once, because each booking is checked again under its room's lock. Returns the number of bookings it
 * ended.
 */
export async function freeUnusedRooms(now: Date): Promise<number> {
  let released = 0
  for (const { id } of await overdue(now)) {
    const outcome = await ledgerTransaction(async (tx): Promise<Outcome<number, BookingRefusal>> => {
      const opened = await openBooking(tx, SYSTEM, { bookingId: id, revision: null })
      // Cancelled, moved or freed in the meantime.
      if (!opened.ok) return accept(0)
      const { row, room } = opened.value
      const since = Math.max(row.startsAt.getTime(), row.createdAt.getTime()) + room.freeAfterMinutes * 60_000
      const due = room.freeAfterMinutes > 0 && since <= now.getTime() && row.endsAt > now
      if (row.status !== "CONFIRMED" || row.arrivedAt || !due) return accept(0)
      const { revision } = await tx.booking.update({
        where: { id },
        data: { status: "FREED", revision: { increment: 1 } },
      })
      await dropClaims(tx, [id])
      await writeAudit(tx, SYSTEM, {
        action: "booking.release",
        subject: { kind: "booking", id, title: row.title },
        before: { status: row.status },
        after: { status: "FREED" },
      })
      await recordWebhooks(tx, bookingNews("booking.cancelled", [id]), now)
      await notifyBooker(tx, SYSTEM, "released", { ...row, ...slotOfRow(row), revision }, room, { now })
      return accept(1)
    })
    if (outcome.ok) released += outcome.value
  }
  return released
}

/**
 * Called before booking a room for today, so that unused rooms are free immediately and not only after the next round.
 */
export async function freeBefore(day: string, now: Date): Promise<void> {
  const days = Math.abs(Date.parse(`${day}T12:00:00Z`) - now.getTime()) / 86_400_000
  if (days < 1.5) await freeUnusedRooms(now)
}
