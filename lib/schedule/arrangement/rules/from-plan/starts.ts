import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { Zone } from "@/lib/kernel/zoned"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import type { ArrangeWishes, PlanGrid } from "../../schema/wishes"
import { span } from "./grid"
import { overMeal } from "./meals"

/** New times are on quarter hours. A meeting that only changes its room keeps its minute. */
const TIDY = 15

type Input = { length: number; minutes: number; days: readonly string[] }

/**
 * Returns a function for the possible starts of a meeting in a room: on an allowed day, within working hours, with the
 * room free throughout, without overlapping a meal, on the quarter hour. Equal lists are shared to save memory.
 */
export function startsIn(
  grid: PlanGrid,
  wishes: Pick<ArrangeWishes, "days" | "dayFrom" | "dayTo">,
  meals: readonly Interval[],
  free: readonly Uint8Array[],
  zone: Zone,
): (input: Input, room: number) => readonly number[] {
  const known = new Map<string, number[]>()
  const work = ({ length, minutes, days }: Input, room: number): number[] => {
    const bare = free[room] as Uint8Array
    const starts: number[] = []
    for (const day of grid.days) {
      if (!days.includes(day.iso)) continue
      const last = Math.min(atClock(day.from, wishes.dayTo, zone), day.to) - minutes
      for (let at = atClock(day.from, wishes.dayFrom, zone); at <= last; at += TIDY) {
        const { start } = span(grid, at, at + 1)
        let open = true
        for (let grain = start; open && grain < start + length; grain += 1) open = bare[grain] === 1
        if (open && !overMeal(meals, { from: at, to: at + minutes })) starts.push(start)
      }
    }
    return starts
  }
  return (input, room) => {
    const key = `${input.length} ${input.minutes} ${room} ${input.days.join()}`
    const before = known.get(key)
    if (before) return before
    const starts = work(input, room)
    known.set(key, starts)
    return starts
  }
}

/** The allowed days of a meeting: those wanted, limited by its own. */
export const daysOf = (meeting: MeetingPlan, wishes: Pick<ArrangeWishes, "days">): string[] => {
  const own = meeting.allowedDays ?? []
  return wishes.days.filter((day) => own.length === 0 || own.includes(day))
}

/** Inserts a grain into a sorted list. */
export const withStart = (starts: readonly number[], start: number): readonly number[] =>
  starts.includes(start) ? starts : [...starts, start].sort((a, b) => a - b)
