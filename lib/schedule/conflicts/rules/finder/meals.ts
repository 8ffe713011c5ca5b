import type { MealTime } from "@/lib/core/events/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import { longestGap, type MealWindow } from "../meals/meal-gap"
import { BUSY, MEAL, mealsOf } from "../meals/windows"
import type { Prepared } from "../prepare"
import type { PeopleClass } from "./people-times"

/** True when this group has a meal of the plan in this period. */
const eatsIn = ({ from, to, meal }: PeopleClass, start: number, end: number): boolean =>
  meal.some((what, i) => what === MEAL && (from[i] as number) < end && (to[i] as number) > start)

/**
 * The meal whose middle falls into the meeting, when the plan does not schedule that meal for everybody. It can still
 * be taken before or after. `wall`: local minutes of `from`.
 */
export function mealCrossed(
  classes: readonly PeopleClass[],
  { plan }: Prepared,
  from: number,
  to: number,
  wall: number,
): MealTime | null {
  const minute = wall - Math.floor(wall / DAY) * DAY
  const midnight = from - minute
  for (const meal of mealsOf(plan)) {
    const start = (meal.from + meal.to - meal.minutes) / 2
    if (minute >= start + meal.minutes || minute + to - from <= start) continue
    if (
      classes.length > 0 &&
      classes.every((peopleClass) => eatsIn(peopleClass, midnight + meal.from, midnight + meal.to))
    )
      continue
    return meal
  }
  return null
}

/**
 * The meal that required people can take now, but no longer if [from, to) is taken as well; null = none. People with a
 * scheduled meal have it then. People who already lack the time do not count. `wall`: local minutes of `from`.
 */
export function mealTaken(
  classes: readonly PeopleClass[],
  { plan }: Prepared,
  from: number,
  to: number,
  wall: number,
): MealTime | null {
  const midnight = from - (wall - Math.floor(wall / DAY) * DAY)
  for (const meal of mealsOf(plan))
    for (let day = midnight; day < to; day += DAY) {
      const window = { name: meal.name, from: day + meal.from, to: day + meal.to, needed: meal.minutes }
      if (to <= window.from || from >= window.to) continue
      if (classes.some((peopleClass) => peopleClass.required > 0 && takenFrom(peopleClass, window, from, to)))
        return meal
    }
  return null
}

/** The people of the group who have time for the meal now, but not if [from, to) is taken as well. */
function takenFrom(peopleClass: PeopleClass, window: MealWindow, from: number, to: number): boolean {
  const busy: number[] = []
  for (let i = 0; i < peopleClass.from.length; i += 1) {
    if ((peopleClass.from[i] as number) >= window.to || (peopleClass.to[i] as number) <= window.from) continue
    if (peopleClass.meal[i] === MEAL) return false
    if (peopleClass.meal[i] === BUSY) busy.push(i)
  }
  if (longestGap(window, busy, busy.length, peopleClass.from, peopleClass.to).left < window.needed) return false
  const place = busy.filter((i) => (peopleClass.from[i] as number) <= from).length
  const starts = Int32Array.from(busy, (i) => peopleClass.from[i] as number)
  const ends = Int32Array.from(busy, (i) => peopleClass.to[i] as number)
  const all = Array.from({ length: busy.length + 1 }, (_, i) => i)
  const begin = withAt(starts, place, from)
  const end = withAt(ends, place, to)
  return longestGap(window, all, all.length, begin, end).left < window.needed
}

const withAt = (times: Int32Array, place: number, time: number): Int32Array =>
  Int32Array.of(...times.subarray(0, place), time, ...times.subarray(place))
