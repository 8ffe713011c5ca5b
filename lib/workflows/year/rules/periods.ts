import { dayAfter, weekdayOf } from "@/lib/kernel/when/days"
import { monthsAfter } from "@/lib/kernel/when/period"
import { SPANS, type Span, type StandingLine } from "../schema"

/** ISO days, both included. */
export type Period = { readonly span: Span; readonly from: string; readonly until: string }

const MONTHS = { year: 12, quarter: 3, month: 1 } as const

export const yearOfDay = (day: string): number => Number(day.slice(0, 4))
export const monthOfDay = (day: string): number => Number(day.slice(5, 7))
export const dayIn = (year: number, month = 1, date = 1): string =>
  `${year}-${String(month).padStart(2, "0")}-${String(date).padStart(2, "0")}`

/** The period of a span that holds a day. Weeks run from Monday, and are cut at the ends of the year. */
export function periodAround(span: Span, day: string, days = 1): Period {
  if (span === "day") return { span, from: day, until: dayAfter(day, days - 1) }
  const year = yearOfDay(day)
  if (span === "week") {
    const monday = dayAfter(day, -((weekdayOf(day) + 6) % 7))
    const sunday = dayAfter(monday, 6)
    return {
      span,
      from: yearOfDay(monday) < year ? dayIn(year) : monday,
      until: yearOfDay(sunday) > year ? dayIn(year, 12, 31) : sunday,
    }
  }
  const month = monthOfDay(day)
  const from = dayIn(year, month - ((month - 1) % MONTHS[span]))
  return { span, from, until: dayAfter(monthsAfter(from, MONTHS[span]), -1) }
}

/** The periods one level down that touch this one. */
export function partsOf({ span, from, until }: Period): Period[] {
  const finer = SPANS[SPANS.indexOf(span) + 1]
  const parts: Period[] = []
  for (let day = from; finer && day <= until; day = dayAfter(periodAround(finer, day).until, 1))
    parts.push(periodAround(finer, day))
  return parts
}

type Placed = Pick<StandingLine, "span" | "shownDay" | "days" | "from">

export const periodOfLine = ({ span, shownDay, days }: Omit<Placed, "from">): Period =>
  periodAround(span, shownDay, days)

const depthOf = ({ span }: { readonly span: Span }): number => SPANS.indexOf(span)

/** The lines of a period's own level and below that touch it, the broadest first and then by time. */
export function linesWithin<Line extends Placed>(period: Period, lines: readonly Line[]): Line[] {
  const isInside = (line: Line): boolean => {
    const { from, until } = periodOfLine(line)
    return depthOf(line) >= depthOf(period) && from <= period.until && until >= period.from
  }
  const orderOf = (line: Line): string =>
    `${periodOfLine(line).from} ${depthOf(line)} ${line.span === "day" ? line.from : ""}`
  return lines.filter(isInside).sort((a, b) => orderOf(a).localeCompare(orderOf(b)))
}

export type Branch<Line> = { readonly period: Period; readonly own: Line[]; readonly parts: Branch<Line>[] }

/** The tree below a period, down to the span `leaves`. Every line stands in it once: at its own level, or in the leaf where it begins. */
export function treeOf<Line extends Placed>(period: Period, lines: readonly Line[], leaves: Span): Branch<Line> {
  const inside = linesWithin(period, lines)
  if (period.span === leaves) return { period, own: inside, parts: [] }
  let left = inside.filter(({ span }) => span !== period.span)
  const parts = partsOf(period).map((part) => {
    const taken = linesWithin(part, left)
    left = left.filter((line) => !taken.includes(line))
    return treeOf(part, taken, leaves)
  })
  return { period, own: inside.filter(({ span }) => span === period.span), parts }
}
