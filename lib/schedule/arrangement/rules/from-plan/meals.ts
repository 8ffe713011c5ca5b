import { type Interval, overlaps } from "@/lib/kernel/interval"
import { dayNumber } from "@/lib/schedule/conflicts/rules/clock-days"
import { BUSY, MEAL, type MealRole, mealRole, mealsOn } from "@/lib/schedule/conflicts/rules/meals/windows"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { PlanGrid } from "../../schema/wishes"

const STEP = 15

/**
 * Reserves a period per day for each meal, within its hours and as long as needed. New meetings avoid it. Chosen where
 * it overlaps least with the current plan, then nearest to the middle of the hours. Not needed on days with a scheduled
 * meal.
 */
export function mealStretches(plan: ConflictPlan, grid: PlanGrid): Interval[] {
  const inRole = (role: MealRole): Interval[] =>
    plan.meetings.flatMap((meeting) =>
      meeting.cancelled || meeting.from === null || meeting.to === null || mealRole(meeting) !== role
        ? []
        : [{ from: meeting.from, to: meeting.to }],
    )
  const busy = inRole(BUSY)
  const eating = inRole(MEAL)
  return grid.days.flatMap((day) =>
    mealsOn(plan, dayNumber(day.from, plan.zone)).flatMap((meal) => {
      if (eating.some((mealTime) => overlaps(mealTime, meal))) return []
      const middle = (meal.from + meal.to - meal.needed) / 2
      let best: { stretch: Interval; cost: number; off: number } | null = null
      for (let from = meal.from; from + meal.needed <= meal.to; from += STEP) {
        const stretch = { from, to: from + meal.needed }
        const cost = busy.filter((interval) => overlaps(interval, stretch)).length
        const off = Math.abs(from - middle)
        if (!best || cost < best.cost || (cost === best.cost && off < best.off)) best = { stretch, cost, off }
      }
      return best ? [best.stretch] : []
    }),
  )
}

/** True when the meeting overlaps a reserved meal. */
export const overMeal = (meals: readonly Interval[], slot: Interval): boolean =>
  meals.some((meal) => overlaps(meal, slot))
