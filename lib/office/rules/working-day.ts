import chineseDays from "chinese-days"
import { Recent } from "@/lib/kernel/recent"

export type WorkingDay = {
  works: boolean
  /** Why the day is off; "" on a working day. `own`: set by the office. */
  reason: "" | "holiday" | "weekend" | "own"
  /** The name of the holiday (国庆节), or "". */
  name: string
}

const WORKS: WorkingDay = { works: true, reason: "", name: "" }
const WEEKEND: WorkingDay = { works: false, reason: "weekend", name: "" }

/**
 * Holidays with fixed dates by the 全国年节及纪念日放假办法 (2025). Used for years whose 调休 has not been announced
 * yet.
 */
const FIXED: Readonly<Record<string, string>> = {
  "01-01": "元旦",
  "05-01": "劳动节",
  "05-02": "劳动节",
  "10-01": "国庆节",
  "10-02": "国庆节",
  "10-03": "国庆节",
}

const known = new Map<string, WorkingDay>()

const announced = new Recent<boolean>(50)

/** Whether the calendar has the holidays and 调休 of a year. */
export const holidaysAnnounced = (year: number): boolean =>
  announced.get(`${year}`) ??
  announced.set(`${year}`, chineseDays.getDayDetail(new Date(year, 9, 1, 12)).name.includes(","))

/** The calendar describes holidays and make-up working days as "National Day,国庆节,3", other days by their weekday. */
function byCalendar(day: string): WorkingDay {
  const [year = 0, month = 1, date = 1] = day.split("-").map(Number)
  // Noon in the machine's own zone: the calendar reads local fields, and a plain ISO day would shift by one west of
  // Greenwich.
  const { work, name } = chineseDays.getDayDetail(new Date(year, month - 1, date, 12))
  const [, holiday = ""] = name.split(",")
  if (holiday !== "") return work ? WORKS : { works: false, reason: "holiday", name: holiday }
  const fixed = FIXED[day.slice(5)]
  if (fixed !== undefined && !holidaysAnnounced(year)) return { works: false, reason: "holiday", name: fixed }
  return work ? WORKS : WEEKEND
}

/**
 * Whether the office works on this ISO day. The office's own choice (`ownDays`: ISO day → works) comes first, then the
 * calendar of public holidays and 调休. For years not announced yet, weekends and fixed holidays are off.
 */
export function workingDay(day: string, ownDays: Readonly<Record<string, boolean>> = {}): WorkingDay {
  const own = ownDays[day]
  if (own !== undefined) return own ? WORKS : { works: false, reason: "own", name: "" }
  const found = known.get(day) ?? byCalendar(day)
  known.set(day, found)
  return found
}
