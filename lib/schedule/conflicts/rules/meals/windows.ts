import { DEFAULT_MEALS, type MealTime } from "@/lib/core/events/schema"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import type { ConflictPlan } from "../../schema"
import { dayNumber, instantOn } from "../clock-days"
import type { Slot } from "../prepare"
import type { MealWindow } from "./meal-gap"

/**
 * How a slot affects a meal: takes its time, is the meal, or neither (registration lasts all day, and people drop in).
 */
export type MealRole = 0 | 1 | 2
export const BUSY = 0
export const MEAL = 1
const NEITHER = 2
const ROLES = { takesTime: BUSY, isMeal: MEAL, dropIn: NEITHER } as const
export const mealRole = (meeting: { readonly kind: string } | null): MealRole =>
  meeting ? ROLES[kindRules(meeting.kind).meal] : BUSY

/** The meals people of this plan must be able to take; the usual ones if none are set. */
export const mealsOf = ({ settings }: Pick<ConflictPlan, "settings">): readonly MealTime[] =>
  settings?.meals ?? DEFAULT_MEALS

/** The meals of every local day with a meeting, by start. */
export function mealWindows(plan: ConflictPlan, slots: readonly Slot[]): MealWindow[] {
  if (mealsOf(plan).length === 0) return []
  const days = new Set<number>()
  for (const { meeting, from, to } of slots)
    if (meeting) for (let day = dayNumber(from, plan.zone); day <= dayNumber(to - 1, plan.zone); day += 1) days.add(day)
  return [...days].flatMap((day) => mealsOn(plan, day)).sort((x, y) => x.from - y.from || x.to - y.to)
}

/** The meals of one local day (days since 1970-01-01). */
export const mealsOn = (plan: Pick<ConflictPlan, "settings" | "zone">, day: number): MealWindow[] =>
  mealsOf(plan).map(({ name, from, to, minutes: needed }) => ({
    name,
    from: instantOn(day, from, plan.zone),
    to: instantOn(day, to, plan.zone),
    needed,
  }))
