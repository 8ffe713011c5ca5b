import { type Cursor, sticky } from "./cursor"
import type { Period } from "./period"

const NUMBERS = "one two three four five six seven eight nine ten eleven twelve".split(" ")
const UNITS: Readonly<Record<string, Period>> = {
  "working day": { amount: 1, unit: "workingDays" },
  "business day": { amount: 1, unit: "workingDays" },
  minute: { amount: 1, unit: "minutes" },
  min: { amount: 1, unit: "minutes" },
  hour: { amount: 60, unit: "minutes" },
  day: { amount: 1, unit: "days" },
  week: { amount: 7, unit: "days" },
  month: { amount: 1, unit: "months" },
}

/** "2 days", "a week", "three working days", as a pattern. */
export const ENGLISH_PERIOD = `(\\d{1,3}|an?|the(?= (?:day|week) (?:before|after))|${NUMBERS.join("|")}) (${Object.keys(UNITS).join("|")})s?\\b`
const PERIOD = sticky(ENGLISH_PERIOD)
const HALF_HOUR = sticky("half an hour")

export function englishPeriodAt(cursor: Cursor): Period | null {
  if (cursor.take(HALF_HOUR)) return { amount: 30, unit: "minutes" }
  const [, number = "", word = ""] = cursor.take(PERIOD) ?? []
  const period = UNITS[word.toLowerCase()]
  const count = /\d/.test(number) ? Number(number) : NUMBERS.indexOf(number.toLowerCase()) + 1 || 1
  return period ? { ...period, amount: period.amount * count } : null
}
