import type { EventHead } from "@/lib/core/events/schema"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { overlaps, uncovered } from "@/lib/kernel/interval"
import { dayNumber } from "../clock-days"
import type { MealWindow } from "./meal-gap"
import { BUSY, MEAL, mealRole, mealsOn } from "./windows"

/** Meals for which the meetings of a day break off and then go on, and which are not in the schedule. */
export function unplannedMeals(meetings: readonly MeetingPlan[], { zone, settings }: EventHead): MealWindow[] {
  const meals = scheduledOf(meetings).filter((meeting) => mealRole(meeting) === MEAL)
  const sittings = scheduledOf(meetings).filter((meeting) => mealRole(meeting) === BUSY)
  return [...groupedBy(sittings, ({ from }) => dayNumber(from, zone))].flatMap(([day, ofDay]) => {
    const breaks = uncovered({ from: ofDay[0]?.from ?? 0, to: Math.max(...ofDay.map(({ to }) => to)) }, ofDay)
    return mealsOn({ zone, settings: { meals: settings.meals } }, day).filter(
      (window) =>
        breaks.some(({ from, to }) => Math.min(to, window.to) - Math.max(from, window.from) >= window.needed) &&
        !meals.some((meal) => overlaps(meal, window)),
    )
  })
}
