import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { MeetingPlan } from "../../schema"
import type { FieldChange, ScheduleEntry, ScheduleProblem } from "./schema"

type Matched = { entry: ScheduleEntry; meetingId: string | null; changes: readonly FieldChange[] }

/** What `keepClosed` would refuse the whole file for. */
const KEPT: readonly string[] = ["title", "kind", "time", "room", "people", "chair"]

/**
 * An error for each row that would change a closed meeting. A row that matches no meeting means the closed one with its title on
 * its day, unless the file has another row for that one, or their codes differ.
 */
export function closedRows(
  items: readonly Matched[],
  existing: readonly MeetingPlan[],
  zone: Zone,
): { meetingId: string; problem: ScheduleProblem }[] {
  const closed = existing.filter((meeting) => meeting.closed)
  const unmatched = closed.filter(({ id }) => items.every(({ meetingId }) => meetingId !== id))
  const day = (from: number | null): string => (from === null ? "" : dayOf(fromMinutes(from), zone))
  const isMeant = (entry: ScheduleEntry, { title, from, code }: MeetingPlan): boolean =>
    title === entry.title && day(from) === day(entry.from) && (code === "" || entry.code === "")
  return items.flatMap(({ entry, meetingId, changes }) => {
    const meeting =
      meetingId === null
        ? unmatched.find((candidate) => isMeant(entry, candidate))
        : closed.find(({ id }) => id === meetingId && changes.some(({ field }) => KEPT.includes(field)))
    if (!meeting) return []
    const { sheet, row, block, part, cell } = entry
    const error = { field: null, code: "meeting_closed", severity: "error", data: { title: meeting.title } } as const
    return { meetingId: meeting.id, problem: { sheet, row, block, part, cell, ...error } }
  })
}
