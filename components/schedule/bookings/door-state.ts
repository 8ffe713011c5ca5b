import type { DoorEntry, DoorView } from "@/lib/schedule/bookings/queries/door"

export type DoorState = "free" | "soon" | "busy" | "closed"

/** Minutes before the start at which a free room shows the next entry, and people can confirm their arrival. */
const SOON = 15
/** A booking can be extended in its last minutes. */
const LAST = 30

export function doorState({ current, next, now, freeUntil }: DoorView): DoorState {
  if (current) return current.kind === "CLOSURE" ? "closed" : "busy"
  // While the room is being set up, nobody else can use it.
  const settingUp = freeUntil !== null && freeUntil <= now
  return next[0] && (settingUp || next[0].from - now <= SOON) ? "soon" : "free"
}

/** The bookings for which the door page offers to confirm the arrival or to extend. */
export function doorOffers(view: DoorView): { booking: DoorEntry | undefined; arrive: boolean; extend: boolean } {
  const { current, next, now } = view
  const booking = current ?? (doorState(view) === "soon" ? next[0] : undefined)
  return {
    booking,
    arrive: Boolean(booking?.bookingId && !booking.arrived),
    extend: Boolean(current?.bookingId && current.to - now <= LAST),
  }
}
