import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { dayNumber } from "./clock-days"
import { SESSION_HOURS } from "./finder/input"
import type { Prepared, Slot } from "./prepare"
import { wallMinutes } from "./wall-clock"

/**
 * From the first session of each day to the end of its last, at an event with open sessions; else none. Meals, breaks, desks and
 * sessions at night do not count.
 */
export const programmeHours = oncePer(({ plan, slots }: Prepared): readonly Interval[] => {
  if (!plan.settings?.hasOpenSessions) return []
  const counts = ({ meeting, from, to }: Slot): boolean => {
    const start = wallMinutes(from, plan.zone) % DAY
    const isByDay = overlaps({ from: start, to: start + to - from }, SESSION_HOURS)
    return meeting !== null && kindRules(meeting.kind).meal === "takesTime" && isByDay
  }
  const days = groupedBy(slots.filter(counts), ({ from }) => dayNumber(from, plan.zone))
  return Array.from(days.values(), (sessions) => ({
    from: Math.min(...sessions.map(({ from }) => from)),
    to: Math.max(...sessions.map(({ to }) => to)),
  }))
})

/** Whether a period lies within the hours of the programme. Any does where there are none. */
export function isWithinProgramme(from: number, to: number, prepared: Prepared): boolean {
  const days = programmeHours(prepared)
  return days.length === 0 || days.some((hours) => hours.from <= from && to <= hours.to)
}
