import { usesChineseScript } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"

/** Chinese needs no space between words. Other scripts do. */
const needsSpace = (venue: string, room: string): boolean => !/\p{Script=Han}/u.test(venue + room)

/** "云溪宾馆·第一会议室" or "Town Hall · Room 2", or only the room when the venue is unknown. */
export const roomTitle = ({ venueName, name }: { venueName: string; name: string }): string =>
  venueName === "" ? name : [venueName, name].join(usesChineseScript(officeLocale()) ? "·" : " · ")

/** A room within a sentence: "云溪宾馆第一会议室" or "Town Hall, Room 2". The venue is not repeated. */
export function roomInVenue(venue: string, room: string): string {
  if (room.startsWith(venue)) return room
  return [venue, room].filter(Boolean).join(needsSpace(venue, room) ? ", " : "")
}
