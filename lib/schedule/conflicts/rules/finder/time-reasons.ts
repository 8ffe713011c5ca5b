import { DAY } from "@/lib/kernel/day-minutes"
import { isUnrestricted } from "../day-off"
import { isWithinProgramme } from "../programme-hours"
import type { Finder } from "./finder"
import { mealCrossed, mealTaken } from "./meals"
import type { Moment } from "./moment"
import type { TimeReason } from "./reasons"

/** Usual working hours. Times outside them are marked. */
const CORE = { from: 8 * 60, to: 18 * 60 }

/** True when the local minutes lie within the proposed hours. */
function insideHours(finder: Finder, wallFrom: number, wallTo: number): boolean {
  const { from, to } = finder.ask.hours
  const midnight = Math.floor(wallFrom / DAY) * DAY
  return wallFrom - midnight >= from && wallTo - midnight <= to
}

/** Roster numbers of the required people who are busy in [from, to). */
function busyPeople({ classes }: Finder, from: number, to: number): number[] {
  const found: number[] = []
  for (const { from: starts, to: ends, related, people, required } of classes)
    for (let i = 0; i < starts.length; i += 1)
      if (related[i] === 0 && (starts[i] as number) < to && (ends[i] as number) > from) {
        // Required people come first in each group.
        for (let n = 0; n < required; n += 1) found.push(people[n] as number)
        break
      }
  return found.sort((a, b) => a - b)
}

/** The drawbacks of a time, whatever the room, gravest first. Empty = everybody can be there. */
export function timeReasons(finder: Finder, moment: Moment): TimeReason[] {
  const { ask, bounds, prepared } = finder
  const { from, to, wallFrom, wallTo } = moment
  const found: TimeReason[] = []
  const anywhere = moment.at(-1)
  if (anywhere.busyRequired > 0) {
    const slot = prepared.slots[anywhere.cause]
    const title = slot?.meeting?.title ?? slot?.outsideTitle ?? ""
    const roster = busyPeople(finder, from, to)
    const age = slot?.asOf === undefined ? {} : { asOf: slot.asOf }
    found.push({ code: "required_busy", people: anywhere.busyRequired, title, ...age, roster })
  }
  const bound = bounds(from, to)
  if (bound) found.push(bound)
  found.push(...finder.audience(from, to))
  if (!insideHours(finder, wallFrom, wallTo)) found.push({ code: "outside_hours" })
  const { day, works, name } = moment.calendar(wallFrom)
  if (ask.allowedDays.length > 0 && !ask.allowedDays.includes(day)) found.push({ code: "other_day" })
  const meal = ask.meal ? null : mealTaken(finder.classes, prepared, from, to, wallFrom)
  if (meal) found.push({ code: "meal", name: meal.name })
  const crossed = ask.meal || meal ? null : mealCrossed(finder.classes, prepared, from, to, wallFrom)
  if (crossed) found.push({ code: "meal_moved", name: crossed.name })
  if (anywhere.busyOptional > 0) found.push({ code: "optional_busy", people: anywhere.busyOptional })
  const isNewTime = ask.meetingId !== null && from !== ask.now?.from
  if (isNewTime && !ask.meal && !isWithinProgramme(from, to, prepared)) found.push({ code: "off_programme" })
  if (isUnrestricted(day, prepared.plan)) return found
  const minute = wallFrom % DAY
  if (minute < CORE.from || minute + to - from > CORE.to) found.push({ code: "off_hours" })
  if (!works) found.push({ code: "day_off", day, name })
  return found
}

/** Drawbacks that still allow the time. */
const MILD: readonly TimeReason["code"][] = [
  "optional_busy",
  "day_off",
  "needs_approval",
  "meal_moved",
  "off_hours",
  "off_programme",
]
export const isMild = (reason: TimeReason): boolean => MILD.includes(reason.code)
export const isPossible = (reasons: readonly TimeReason[]): boolean => reasons.every(isMild)
