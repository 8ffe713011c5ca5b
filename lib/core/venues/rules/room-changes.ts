import { clockText } from "@/lib/kernel/day-minutes"
import { enumerated } from "@/lib/kernel/listed"
import type { RoomDto, RoomInput } from "../schema"

type FieldChange = { field: string; from: string; to: string }

type Comparable = Pick<RoomInput, "floor" | "opensAt" | "closesAt" | "setUpMinutes" | "clearAwayMinutes"> &
  Partial<Pick<RoomInput, BookingFact>> & {
    layouts: RoomDto["layouts"]
    equipment: readonly string[]
  }

/** Fields of a room that only concern bookings and are not part of an event's plan. */
export const BOOKING_FACTS = ["openDays", "bookable", "needsApproval", "keeperId", "freeAfterMinutes"] as const
type BookingFact = (typeof BOOKING_FACTS)[number]

/** The differences between two states of a room, as text. */
export function roomChanges(before: Comparable, after: Comparable): FieldChange[] {
  const words = (room: Comparable): Record<string, string> => ({
    floor: room.floor,
    layouts: enumerated(room.layouts.map(({ layout, capacity }) => `${layout} ${capacity}`)),
    equipment: enumerated(room.equipment),
    hours: `${clockText(room.opensAt)}–${clockText(room.closesAt)}`,
    setUpMinutes: String(room.setUpMinutes),
    clearAwayMinutes: String(room.clearAwayMinutes),
    openDays: room.openDays ?? "ALL",
    bookable: String(room.bookable ?? true),
    needsApproval: String(room.needsApproval ?? false),
    keeperId: room.keeperId ?? "",
    freeAfterMinutes: String(room.freeAfterMinutes ?? 0),
  })
  const was = words(before)
  const is = words(after)
  return Object.keys(is).flatMap((field) => {
    const from = was[field] ?? ""
    const to = is[field] ?? ""
    return from === to ? [] : [{ field, from, to }]
  })
}
