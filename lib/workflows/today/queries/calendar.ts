import type { OfficeEntry } from "@/lib/core/contracts/calendar"
import { runByOthers } from "@/lib/core/events/queries/sharing"
import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { answersInUse } from "@/lib/core/office/queries/areas"
import type { UserActor } from "@/lib/kernel/actor"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { CALENDARS } from "@/lib/workflows/nouns/answers/calendar"
import { TODAY_PARTS } from "@/lib/workflows/nouns/answers/today"
import type { CalendarEntry } from "../schema"
import { loadMeetings } from "./meetings"

/** What the nouns have in the office's calendar in a period, beside meetings and bookings. */
export async function officeEntries(actor: UserActor, period: Interval, locale?: Locale): Promise<OfficeEntry[]> {
  const lists = await Promise.all((await answersInUse(CALENDARS)).map((calendar) => calendar(actor, period, locale)))
  return lists.flat()
}

/** The meetings of the events that the actor knows of, the confirmed bookings and the office's other entries of a period, by time. */
export async function calendarOf(actor: UserActor, { from, to }: Interval, locale?: Locale): Promise<CalendarEntry[]> {
  const [meetings, bookings, rooms, others] = await Promise.all([
    loadMeetings(actor, { from, to }),
    answersInUse(TODAY_PARTS).then((parts) =>
      Promise.all(parts.map(({ inRooms }) => inRooms?.(actor, { from, to }) ?? [])),
    ),
    db().room.findMany({ select: { id: true, name: true } }),
    officeEntries(actor, { from, to }, locale),
  ])
  const running = await runByOthers(
    actor,
    meetings.map(({ eventId }) => eventId),
  )
  const roomNames = new Map<string | null, string>(rooms.map(({ id, name }) => [id, name]))
  const ofMeetings = meetings.flatMap(
    ({ startsAt, endsAt, roomId, otherRoomIds, kind, parent, ...meeting }): CalendarEntry[] => {
      if (!startsAt || !endsAt) return []
      const times = { from: toMinutes(startsAt), to: toMinutes(endsAt) }
      const isMeal = kindRules(kind).meal === "isMeal"
      return [
        {
          ...meeting,
          ...times,
          room: joinedRoom({ roomId, otherRoomIds }, rooms)?.name ?? "",
          heading: parent,
          isMeal,
          personIds: [],
          runBy: running.get(meeting.eventId),
        },
      ]
    },
  )
  const ofBookings = bookings.flat().map(
    ({ roomId, ...booking }): CalendarEntry => ({
      ...booking,
      room: roomNames.get(roomId) ?? "",
      eventId: null,
      heading: null,
      isMeal: false,
    }),
  )
  const ofOthers = others.map(
    (entry): CalendarEntry => ({
      ...pick(entry, ["id", "title", "from", "to", "isMeal", "elsewhere", "href"]),
      room: entry.place,
      eventId: null,
      heading: null,
      personIds: entry.people.map(({ personId }) => personId),
    }),
  )
  return [...ofMeetings, ...ofBookings, ...ofOthers].sort((a, b) => a.from - b.from)
}
