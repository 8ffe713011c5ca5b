import { dayOf, type Zone } from "@/lib/kernel/zoned"

/** Splits the `occasion` of a task's meeting, which leaves out a missing start or room. */
export function parseOccasion(occasion: string): { meetingId: string; start: Date | null; roomId: string | null } {
  const [meetingId = "", ...rest] = occasion.split(" ")
  const seconds = rest.find((part) => /^\d+$/.test(part))
  const start = seconds ? new Date(Number(seconds) * 1000) : null
  return { meetingId, start, roomId: rest.find((part) => part !== seconds) ?? null }
}

/** How one meeting has moved, as far as that matters to finished work. A first room or time is no move. */
export function compareOccasions(earlier: string, later: string, zone: Zone): "room" | "day" | null {
  const was = parseOccasion(earlier)
  const is = parseOccasion(later)
  if (was.meetingId !== is.meetingId || !is.start) return null
  if (was.roomId && is.roomId && was.roomId !== is.roomId) return "room"
  return was.start && dayOf(was.start, zone) !== dayOf(is.start, zone) ? "day" : null
}
