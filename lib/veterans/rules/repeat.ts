import { dayAfter, daysBetween, realDay } from "@/lib/kernel/when/days"
import { lunarDay } from "@/lib/kernel/when/festivals"
import type { Repeat, Round } from "../schema/round"

type Recurring = Pick<Round, "repeat" | "title" | "fromDay" | "untilDay">

const MONTHS: Partial<Record<Repeat, number>> = { month: 1, quarter: 3, year: 12 }
const LUNAR: Partial<Record<Repeat, readonly [month: number, date: number]>> = {
  spring: [1, 1],
  dragon: [5, 5],
  moon: [8, 15],
  ninth: [9, 9],
}
const isYearly = (repeat: Repeat): boolean => repeat === "year" || repeat in LUNAR
const yearOf = (day: string): number => Number(day.slice(0, 4))

/** The same date so many months later, or the last of a shorter month. */
function monthsLater(day: string, months: number): string | null {
  const count = yearOf(day) * 12 + Number(day.slice(5, 7)) - 1 + months
  const dates = [0, 1, 2, 3].map((less) =>
    realDay(Math.floor(count / 12), (count % 12) + 1, Number(day.slice(8)) - less),
  )
  return dates.find((date) => date !== null) ?? null
}

/** The day that lies as far from next year's festival as this one does from the nearest. */
function nextFestival(day: string, [month, date]: readonly [number, number]): string | null {
  const [nearest] = [-1, 0, 1]
    .flatMap((more) => lunarDay(yearOf(day) + more, month, date) ?? [])
    .sort((a, b) => Math.abs(daysBetween(a, day)) - Math.abs(daysBetween(b, day)))
  const next = nearest && lunarDay(yearOf(nearest) + 1, month, date)
  return nearest && next ? dayAfter(next, daysBetween(nearest, day)) : null
}

const QUARTERS = "一二三四"

/** Counts on the year, the quarter or the month that a title names. */
function nextTitle({ title, repeat, fromDay }: Recurring, nextDay: string): string {
  let years = isYearly(repeat) ? 1 : yearOf(nextDay) - yearOf(fromDay)
  const counted = (number: number, most: number): number => {
    years = number === most ? 1 : 0
    return (number % most) + 1
  }
  const inYear =
    repeat === "quarter"
      ? title
          .replace(/[一二三四](?=季度)/u, (word) => QUARTERS.charAt(counted(QUARTERS.indexOf(word) + 1, 4) - 1))
          .replace(
            /\bQ([1-4])\b|([1-4])(?=季度)/u,
            (_, latin, plain) => `${latin ? "Q" : ""}${counted(Number(latin ?? plain), 4)}`,
          )
      : repeat === "month"
        ? title.replace(/(?:1[0-2]|[1-9])(?=月)/u, (number) => String(counted(Number(number), 12)))
        : title
  return inYear.replace(/\b20\d\d\b/, (year) => String(Number(year) + years))
}

function following(round: Recurring): Recurring | null {
  const { repeat, fromDay, untilDay } = round
  const months = MONTHS[repeat]
  const lunar = LUNAR[repeat]
  const weekly = repeat === "week" ? dayAfter(fromDay, 7) : null
  const next = months ? monthsLater(fromDay, months) : lunar ? nextFestival(fromDay, lunar) : weekly
  if (next === null) return null
  return {
    repeat,
    title: nextTitle(round, next),
    fromDay: next,
    untilDay: dayAfter(next, daysBetween(fromDay, untilDay)),
  }
}

/** A round is brought forward by at most so many days, which the longest holiday needs. */
const MOST_DAYS_EARLIER = 14

/** The same round as little earlier as it takes to begin and end on working days. */
function onWorkingDays(round: Recurring, today: string, works: (day: string) => boolean): Recurring {
  const spans = Array.from({ length: MOST_DAYS_EARLIER + 1 }, (_, less) => ({
    fromDay: dayAfter(round.fromDay, -less),
    untilDay: dayAfter(round.untilDay, -less),
  }))
  return { ...round, ...spans.find(({ fromDay, untilDay }) => fromDay >= today && works(fromDay) && works(untilDay)) }
}

/**
 * The round that follows this one and is not over yet. Null when it does not recur. A yearly one avoids days off, unless it is made on
 * them too. The others keep their weekday or date, which every later round would lose with them.
 */
export function nextRound(
  round: Recurring & Pick<Round, "everyDay">,
  today: string,
  works: (day: string) => boolean,
): Recurring | null {
  let next = following(round)
  while (next && next.untilDay < today) next = following(next)
  return next && isYearly(round.repeat) && !round.everyDay ? onWorkingDays(next, today, works) : next
}

/** The day on which the next round is made, so that there is time to prepare it. */
export const madeOn = ({ repeat, fromDay }: Recurring): string =>
  dayAfter(fromDay, repeat === "week" ? -3 : repeat === "month" ? -10 : -30)
