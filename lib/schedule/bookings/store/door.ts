import type { SystemActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { type BookingRefusal, HOLDING } from "../schema"
import { arriveAtBooking } from "./arrive"
import { extendBooking } from "./extend"

/** The name in the audit log for actions on the door page. */
const DOOR: SystemActor = { kind: "system", name: "door" }
const DOOR_MINUTES = 30

export type DoorRefusal = BookingRefusal | { readonly code: "extended_already" }
type DoorInput = { roomId: string; bookingId: string }

/** The booking shown on the door page, if it still holds the room. */
const bookingAt = ({ roomId, bookingId }: DoorInput) =>
  db().booking.findFirst({ where: { id: bookingId, roomId, status: { in: [...HOLDING] } } })

/**
 * Records an arrival on the door page. Refusals: no_such_booking (also for another room), and those of arriveAtBooking.
 */
export async function arriveAtDoor(input: DoorInput, now: Date): Promise<Outcome<unknown, BookingRefusal>> {
  const booking = await bookingAt(input)
  return booking ? arriveAtBooking(DOOR, { bookingId: booking.id }, now) : refuse({ code: "no_such_booking" })
}

/**
 * Extends a booking by 30 minutes on the door page, if nothing follows. Only possible in its last 30 minutes, so that
 * repeated clicks cannot take the room for longer. Refusals: no_such_booking, booking_not_begun, extended_already, and
 * those of extendBooking (room_taken …).
 */
export async function extendAtDoor(input: DoorInput, now: Date): Promise<Outcome<unknown, DoorRefusal>> {
  const booking = await bookingAt(input)
  if (!booking) return refuse({ code: "no_such_booking" })
  if (booking.startsAt > now) return refuse({ code: "booking_not_begun", title: "" })
  if (toMinutes(booking.endsAt) - toMinutes(now) > DOOR_MINUTES) return refuse({ code: "extended_already" })
  const { id: bookingId, revision } = booking
  return extendBooking(DOOR, { bookingId, revision, minutes: DOOR_MINUTES, force: false }, now)
}
