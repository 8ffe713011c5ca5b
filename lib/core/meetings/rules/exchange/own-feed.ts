import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { MeetingPlan } from "../../schema"
import type { Programme, ProgrammeMeeting } from "./programme"

const DOMAIN = "@huiwu"

/** The UID of our rows in subscribed calendars. It never changes. */
export const feedUid = (id: string): string => `${id}${DOMAIN}`

/** The UID of an entry in the calendar files of a person's mails. `key`: the session's id, or the day of open sessions, with a number from its second part on. */
export const entryUid = (participationId: string, key: string): string => feedUid(`mail.${key}.${participationId}`)

/** The place in a feed begins with the room and continues with floor and address. The longest matching title wins. */
function roomNamed(place: string, rooms: readonly RoomDto[]): string {
  const titles = rooms
    .map(roomTitle)
    .filter((title) => place === title || place.startsWith(`${title} `) || place.startsWith(`${title}, `))
  return titles.sort((a, b) => b.length - a.length)[0] ?? place
}

/**
 * Prepares a calendar exported by this product for import into its own event. Entries that stand for our meetings are
 * matched to them instead of being duplicated. Their description was composed for readers (chair, dress, note), so the
 * meeting keeps its own texts and further rooms, and the main room is read from the beginning of the place. Other entries stay as they are.
 */
export function ownFeed(
  programme: Programme,
  existing: readonly MeetingPlan[],
  rooms: readonly RoomDto[],
): readonly ProgrammeMeeting[] {
  const ours = new Map(existing.map((meeting) => [feedUid(meeting.id), meeting]))
  return programme.meetings.map((incoming) => {
    const found = ours.get(incoming.id)
    if (!found) return incoming
    // Feeds say in the title of a cancelled meeting that it is cancelled.
    const title = incoming.cancelled && incoming.title.includes(found.title) ? found.title : incoming.title
    const { id, note, description = "" } = found
    return { ...incoming, title, id, note, description, room: roomNamed(incoming.room, rooms), otherRooms: undefined }
  })
}
