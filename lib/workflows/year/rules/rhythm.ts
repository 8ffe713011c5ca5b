import type { BodyKind } from "@/lib/core/directory/schema/body"
import { limitSettings } from "@/lib/core/events/schema/limits"
import { dayAfter } from "@/lib/kernel/when/days"
import { festivalDay } from "@/lib/kernel/when/festivals"
import { MONTHS_APART, type Rhythm } from "../schema"
import { dayIn, monthOfDay, yearOfDay } from "./periods"

/** A standing committee meets every two months at least (地方组织法, art. 51). The others follow custom. */
const USUAL: Partial<Record<BodyKind, Rhythm>> = {
  standing: { everyMonths: 2, firstMonth: 2, date: 15, noticeDays: limitSettings.parse({}).noticeDays },
  chairpersons: { everyMonths: 1, firstMonth: 1, date: 5, noticeDays: 0 },
  committee: { everyMonths: 3, firstMonth: 3, date: 20, noticeDays: 0 },
}
const UNPLANNED: Rhythm = { everyMonths: 0, firstMonth: 1, date: 15, noticeDays: 0 }
const MONTH_MS = 30.44 * 86_400_000
/** Fewer meetings show no rhythm. */
const ENOUGH = 3

const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0

/** The rhythm that the days of a body's meetings show, oldest first, or else the usual one of its kind. */
export function rhythmOf(kind: BodyKind, days: readonly string[]): Rhythm {
  const usual = USUAL[kind] ?? UNPLANNED
  if (days.length < ENOUGH) return usual
  const gap = median(days.slice(1).map((day, at) => (Date.parse(day) - Date.parse(days[at] ?? day)) / MONTH_MS))
  const [nearest = 1] = MONTHS_APART.filter((months) => months > 0).sort(
    (a, b) => Math.abs(a - gap) - Math.abs(b - gap),
  )
  const everyMonths = kind === "standing" ? Math.min(nearest, 2) : nearest
  const firstMonth = median(days.map((day) => ((monthOfDay(day) - 1) % everyMonths) + 1))
  return { ...usual, everyMonths, firstMonth, date: Math.min(28, median(days.map((day) => Number(day.slice(8))))) }
}

export const monthsOf = ({ everyMonths, firstMonth }: Rhythm): number[] =>
  everyMonths === 0
    ? []
    : Array.from({ length: Math.floor((12 - firstMonth) / everyMonths) + 1 }, (_, at) => firstMonth + at * everyMonths)

/** The first and the last day of each long holiday, counted from its festival, as the yearly notices usually set them. */
const USUAL_BREAKS = [
  ["春节", -1, 6],
  ["劳动节", 0, 4],
  ["国庆节", 0, 6],
] as const

/** Whether a day is likely to be off once the notice of its year is out, although the law may not give it. */
export const isUsualBreak = (day: string): boolean =>
  USUAL_BREAKS.some(([name, first, last]) => {
    const festival = festivalDay(name, yearOfDay(day))
    return festival ? dayAfter(festival, first) <= day && day <= dayAfter(festival, last) : false
  })

/** The first day from `wanted` on that fits, within its month; or else the last one before it. `wanted` itself when none does. */
export function fittingDay(wanted: string, fits: (day: string) => boolean): string {
  const first = dayIn(Number(wanted.slice(0, 4)), monthOfDay(wanted))
  const month = Array.from({ length: 31 }, (_, at) => dayAfter(first, at)).filter(
    (day) => monthOfDay(day) === monthOfDay(wanted),
  )
  const later = month.filter((day) => day >= wanted)
  return [...later, ...month.filter((day) => day < wanted).reverse()].find(fits) ?? wanted
}
