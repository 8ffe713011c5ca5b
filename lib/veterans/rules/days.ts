import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { workingDayAfter } from "@/lib/kernel/when/period"
import { type Round, WISH_DAYS } from "../schema/round"

/** "08:30" → 510. */
export const minutesOf = (time: string): number => Number(time.slice(0, -3)) * 60 + Number(time.slice(-2))

/** The present, as an ISO day and the minutes since its midnight. */
export type Present = { readonly today: string; readonly minute: number }

/** The days on which stops can still be planned. A today whose hours have begun is used only when the round has no other day. */
export function daysToPlan(round: Round, { today, minute }: Present, works: (day: string) => boolean): string[] {
  const coming = Array.from({ length: daysBetween(round.fromDay, round.untilDay) + 1 }, (_, count) =>
    dayAfter(round.fromDay, count),
  ).filter((day) => day >= today)
  const working = round.everyDay ? coming : coming.filter(works)
  const whole = working.filter((day) => day > today || minute < round.startMinute)
  return whole.length > 0 ? whole : working
}

type Dated = { readonly day: string; readonly result: string; readonly visitedOn: string }

/** The day on which somebody was visited, or else that for which they are planned. */
export const realDayOf = ({ day, result, visitedOn }: Dated): string => (result === "visited" && visitedOn) || day

/** The day of a visit that the office reports without one: the planned day, unless that is still to come or nobody was met on it. */
export const likelyDayOf = (stop: Dated, today: string): string =>
  stop.result === "notMet" || realDayOf(stop) === "" || realDayOf(stop) > today ? today : realDayOf(stop)

/** The day on which a wish is usually due: `WISH_DAYS` on, or the next working day. */
export const wishDueDay = (today: string, works: (day: string) => boolean): string =>
  workingDayAfter(dayAfter(today, WISH_DAYS - 1), 1, works)
