import { clockText } from "@/lib/kernel/day-minutes"
import type { MealTime } from "../schema"

/** "11:30" → minutes after midnight; NaN when it is not a time. */
export function minutesOf(clock: string): number {
  const [, hours, minutes] = /^(\d{1,2}):(\d{2})$/.exec(clock) ?? []
  return Number(hours) * 60 + Number(minutes)
}

/** "午餐 11:30–14:30 60": a meal as shown in the audit log. */
export const mealWords = ({ name, from, to, minutes }: MealTime): string =>
  `${name} ${clockText(from)}–${clockText(to)} ${minutes}`
