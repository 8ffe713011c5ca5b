import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { MeetingPlan } from "../../schema"
import type { ScheduleEntry } from "./schema"

/**
 * The entries that may be a meeting of the plan at another time: the file lacks an open meeting of one of its days, and has a new one of the same
 * title. Several of one title are paired in the order of their times, if they are as many on both sides.
 */
export function perhapsMoved(
  entries: readonly ScheduleEntry[],
  existing: readonly MeetingPlan[],
  sameAs: (entry: ScheduleEntry) => MeetingPlan | undefined,
  zone: Zone,
): Map<ScheduleEntry, MeetingPlan> {
  if (existing.length === 0) return new Map()
  const dayAt = (from: number | null): string => (from === null ? "" : dayOf(fromMinutes(from), zone))
  const byTitle = <Each extends { title: string; from: number | null }>(all: readonly Each[]): Map<string, Each[]> =>
    groupedBy(
      all.filter(({ from }) => from !== null).sort((a, b) => (a.from ?? 0) - (b.from ?? 0)),
      ({ title }) => title,
    )
  const found = new Set(entries.map(sameAs))
  const days = new Set(entries.map(({ from }) => dayAt(from)))
  const missing = byTitle(
    existing.filter((meeting) => !meeting.closed && !found.has(meeting) && days.has(dayAt(meeting.from))),
  )
  return new Map(
    [...byTitle(entries.filter((entry) => entry.row > 0 && !sameAs(entry)))].flatMap(([title, added]) => {
      const old = missing.get(title) ?? []
      return old.length === added.length ? added.map((entry, at) => [entry, old[at] as MeetingPlan] as const) : []
    }),
  )
}
