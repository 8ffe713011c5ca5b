import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { Announcement } from "../schema/announcement"

type OccasionColumns = Pick<
  Announcement,
  "announcedMeetingId" | "announcedMeetingStart" | "announcedRoomId" | "announcedFirstDay"
>
type Parts = { meetingId: string | null; start: Date | null; roomId: string | null; firstDay: string | null }

const OF_EVENT = "event "

/** One text by which occasions are compared, and which waiting messages keep. "" for none. */
export function keyOfOccasion({ meetingId, start, roomId, firstDay }: Parts): string {
  if (meetingId === null) return firstDay ? OF_EVENT + firstDay : ""
  return [meetingId, start && Math.round(start.getTime() / 1000), roomId].filter((part) => part !== null).join(" ")
}

export const announcedOccasion = (announced: OccasionColumns): string =>
  keyOfOccasion({
    meetingId: announced.announcedMeetingId,
    start: announced.announcedMeetingStart ? new Date(announced.announcedMeetingStart) : null,
    roomId: announced.announcedRoomId,
    firstDay: announced.announcedFirstDay,
  })

export function occasionColumns(occasion: string): OccasionColumns {
  const isOfEvent = occasion.startsWith(OF_EVENT)
  const { meetingId, start, roomId } = parseOccasion(isOfEvent ? "" : occasion)
  return {
    announcedMeetingId: meetingId || null,
    announcedMeetingStart: start?.toJSON() ?? null,
    announcedRoomId: roomId,
    announcedFirstDay: isOfEvent ? occasion.slice(OF_EVENT.length) : null,
  }
}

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
