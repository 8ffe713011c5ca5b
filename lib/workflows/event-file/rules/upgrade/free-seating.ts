import { proposeFreeSeating } from "@/lib/core/meetings/rules/propose"
import type { AnyRows } from "@/lib/kernel/tables/table"
import type { EventFile } from "../../schema/file"

const minutesOf = (instant: string | null): number | null => (instant === null ? null : Date.parse(instant) / 60_000)

/** Files of releases up to 0.5 do not say which sessions have free seating. They get what the database's upgrade gives. */
export function withFreeSeating(file: EventFile, written: AnyRows): EventFile {
  const seated = new Set(file.tables.SeatingPlan.map(({ meetingId }) => meetingId))
  const Meeting = file.tables.Meeting.map((meeting, at) => {
    if ("freeSeating" in (written.Meeting?.[at] ?? {}) || seated.has(meeting.id)) return meeting
    const session = { ...meeting, from: minutesOf(meeting.startsAt), to: minutesOf(meeting.endsAt) }
    return { ...meeting, freeSeating: proposeFreeSeating(session) }
  })
  return { ...file, tables: { ...file.tables, Meeting } }
}
