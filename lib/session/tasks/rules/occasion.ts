import { dayOf, type Zone } from "@/lib/kernel/zoned"

type Parts = { meetingId: string | null; start: Date | null; roomId: string | null; firstDay: string | null }

const OF_EVENT = "event "

/** One text by which occasions are compared, and which waiting messages keep. "" for none. */
export function keyOfOccasion({ meetingId, start, roomId, firstDay }: Parts): string {
  if (meetingId === null) return firstDay ? OF_EVENT + firstDay : ""
  return [meetingId, start && Math.round(start.getTime() / 1000), roomId].filter((part) => part !== null).join(" ")
}

/** The first day of the event, for a task that is for no meeting. */
export const firstDayOf = (occasion: string): string | null =>
  occasion.startsWith(OF_EVENT) ? occasion.slice(OF_EVENT.length) : null

/** Splits the `occasion` of a task's meeting, which leaves out a missing start or room. */
export function parseOccasion(occasion: string): { meetingId: string; start: Date | null; roomId: string | null } {
  const [meetingId = "", ...rest] = firstDayOf(occasion) ? [] : occasion.split(" ")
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
