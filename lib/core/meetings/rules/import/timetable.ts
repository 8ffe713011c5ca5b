import type { Timetable } from "@/lib/core/imports/schema/preview"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Zone } from "@/lib/kernel/zoned"
import { roomIdsOf } from "../rooms"
import { sessionPeople } from "../session-people"
import type { NameOf } from "./billed"
import type { Told } from "./by-hand"

/** Of a longer file, the first sessions are drawn. Its rows show all. */
const MOST_DRAWN = 1000

/** The sessions of a file as the preview draws them. `roomTitles`: by id, and for new rooms by key. */
export function timetableOf(
  meetings: readonly Told[],
  roomTitles: ReadonlyMap<string, string>,
  zone: Zone,
  nameOf: NameOf,
): Timetable {
  const sessions = meetings
    .slice(0, MOST_DRAWN)
    .filter(({ from, to }) => from !== null && to !== null)
    .map((meeting, at) => ({
      id: String(at),
      title: meeting.title,
      from: meeting.from ?? 0,
      to: meeting.to ?? 0,
      roomIds: roomIdsOf(meeting),
      people: listed(
        sessionPeople(meeting, nameOf).map(({ name }) => name),
        officeLocale(),
      ),
      track: meeting.track ?? "",
    }))
  const used = new Set(sessions.flatMap(({ roomIds }) => roomIds))
  return { zone, rooms: [...used].map((id) => ({ id, name: roomTitles.get(id) ?? "" })), sessions }
}
