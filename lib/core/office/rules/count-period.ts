import { dayAfter, isWeekend } from "@/lib/kernel/when/days"
import { dayAfterPeriod, periodAt, workingDayAfter } from "@/lib/kernel/when/period"
import { plainWhen } from "@/lib/kernel/when/plain"
import type { OwnDays } from "../schema"
import { type Counted, type CountStep, type DayPeriod, dayPeriod } from "../schema/period"
import { provisionalYears, type WorkingDay, workingDay, worksBy } from "./working-day"

/** The holidays and the worked weekend days from `first` to `last`. A holiday of several days is one step. */
function unusualDays(first: string, last: string, kindOf: (day: string) => WorkingDay): CountStep[] {
  const steps: CountStep[] = []
  for (let day = first; day <= last; day = dayAfter(day, 1)) {
    const { works, reason, name } = kindOf(day)
    const before = steps[steps.length - 1]
    if (works && isWeekend(day)) steps.push({ step: "worked", day })
    else if (works || reason === "weekend") continue
    else if (before?.step === "holiday" && before.name === name && before.day === dayAfter(day, -1))
      steps[steps.length - 1] = { ...before, day }
    else steps.push({ step: "holiday", from: day, day, name })
  }
  return steps
}

/**
 * The last day of a period that starts on the ISO day `from`, after 民法典 art. 201 to 203: the starting day is left out, months end on
 * the same date or else on the month's last day, and an end on a day off moves to the next working day.
 * `works` is given where more days are worked than the calendar says, such as those of a session.
 */
export function countPeriod(from: string, period: DayPeriod, ownDays: OwnDays = {}, works = worksBy(ownDays)): Counted {
  const { amount, unit } = period
  const kindOf = (day: string): WorkingDay => ({ ...workingDay(day, ownDays), works: works(day) })
  const first = dayAfter(from, 1)
  const end = dayAfterPeriod(from, period, works)
  const due = works(end) ? end : workingDayAfter(end, 1, works)
  const years = provisionalYears(unit === "workingDays" ? first : end, due, ownDays)
  const steps: CountStep[] = [{ step: "start", from, day: first }]
  if (unit === "workingDays") steps.push(...unusualDays(first, end, kindOf))
  steps.push({ step: unit === "months" && end.slice(8) !== from.slice(8) ? "lastOfMonth" : unit, amount, day: end })
  if (due !== end) steps.push({ step: "moved", from: end, day: due, name: kindOf(end).name })
  if (years.length > 0) steps.push({ step: "provisional", years })
  return { due, provisional: years.length > 0, steps }
}

const SHORT_UNITS: Readonly<Record<string, DayPeriod["unit"]>> = { d: "days", wd: "workingDays", m: "months" }

/** A period as it is typed: 15wd, 10d, 3m, 15个工作日, 三个月内. Null for anything else, and for one that is too long. */
export function readPeriod(written: string): DayPeriod | null {
  const text = plainWhen(written).trim().toLowerCase()
  const [, amount, short = ""] = /^(\d{1,4}) ?(wd|d|m)$/.exec(text) ?? []
  const found = amount ? null : periodAt(text, 0)
  const whole = found && /^(?:[之以]?内)?$/.test(text.slice(found.end)) ? found.period : null
  return dayPeriod.safeParse(amount ? { amount: Number(amount), unit: SHORT_UNITS[short] } : whole).data ?? null
}
