import { shortDay, spanLabel } from "@/lib/kernel/zoned"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { ScheduleDocument } from "../schema"
import { type Paper, peopleById, placeWords } from "./paper"

/** So many meetings at one time under one heading are one line, with their rooms in a table of their own. */
const PARALLEL = 3

/** The meetings under a heading that are at the same time (各代表团审议), as one meeting and its parts. */
export type Parallel = { heading: SnapshotMeeting; meetings: readonly SnapshotMeeting[] }

/** Divides the meetings below a heading into parallel ones and all others. */
export function parallelOf(heading: SnapshotMeeting, below: readonly SnapshotMeeting[]): Parallel[] {
  const times = new Map<string, SnapshotMeeting[]>()
  for (const meeting of below) {
    if (meeting.startsAt === null || meeting.cancelled || meeting.agenda.length > 0 || meeting.note !== "") continue
    const key = `${meeting.startsAt} ${meeting.endsAt}`
    times.set(key, [...(times.get(key) ?? []), meeting])
  }
  return [...times.values()]
    .filter((meetings) => meetings.length >= PARALLEL)
    .map((meetings) => ({ heading, meetings }))
}

/** The tables of rooms below the schedule. Parallel meetings with the same rooms share one. */
export function roomTables(paper: Paper, parallels: readonly Parallel[]): ScheduleDocument["rooms"] {
  const { plan, locale } = paper
  const tables = new Map<string, { titles: string[]; rows: ScheduleDocument["rooms"][number]["rows"] }>()
  for (const { heading, meetings } of parallels) {
    const rows = meetings.map((meeting) => ({
      who: whoMeets(paper, meeting),
      place: placeWords(paper, meeting.roomId),
    }))
    const first = meetings[0]
    const from = new Date(first?.startsAt ?? 0)
    const to = new Date(first?.endsAt ?? 0)
    const { zone } = plan.event
    const title = `${shortDay(from, zone, locale)} ${spanLabel(from, to, zone, locale)} ${heading.title}`
    const key = JSON.stringify(rows)
    const known = tables.get(key)
    if (known) known.titles.push(title)
    else tables.set(key, { titles: [title], rows })
  }
  return [...tables.values()]
}

/** The delegation when all who attend are of one, otherwise the title of the meeting. */
function whoMeets(paper: Paper, { attend, title }: SnapshotMeeting): string {
  const people = peopleById(paper)
  const groups = new Set(attend.map((id) => people.get(id)?.groupName ?? ""))
  const [only = ""] = groups
  return groups.size === 1 && only !== "" ? only : title
}
