import type { FileNote } from "@/lib/kernel/file-note"
import type { Cell } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { leadingDatePart } from "@/lib/kernel/when/date-order"
import { nearestDay, openDays, realDay, weekdayOf } from "@/lib/kernel/when/days"
import { plainWhen } from "@/lib/kernel/when/plain"
import type { DayPart, Role } from "@/lib/kernel/when/tokens"
import type { Written } from "@/lib/kernel/when/written"

/** What is known from outside the file: the days of the event, or the year somebody gave, and today. */
export type GivenDays = { startsOn: string | null; endsOn: string | null; year?: number | null; today?: string | null }

/** How the days and times of one file are to be understood. */
export type DaySense = {
  near: string | null
  first: "month" | "date" | null
  /** The file writes 14:30 somewhere. */
  wholeDay: boolean
}

type Cells = Readonly<Record<string, Cell>>
const COLUMNS: readonly (readonly [field: string, role: Role])[] = [
  ["day", "day"],
  ["toDay", "day"],
  ["time", "clock"],
  ["period", "clock"],
  ["from", "clock"],
  ["to", "clock"],
]

type Dated = { part: DayPart; weekday: number | null }
const datesIn = ({ days, spans }: Written): Dated[] => [
  ...days,
  ...spans.flatMap(({ from, to }) =>
    [from.day, to?.day ?? null].flatMap((part) => (part ? [{ part, weekday: null }] : [])),
  ),
]

const within = (day: string | null, { startsOn, endsOn }: GivenDays): boolean =>
  day !== null && startsOn !== null && day >= startsOn && day <= (endsOn ?? startsOn)

/** 25 in 25/3/2026 shows how the file writes its days; so does the only reading that lies in the event. */
function firstNumber(dates: readonly Dated[], given: GivenDays): DaySense["first"] {
  const votes = dates.flatMap(({ part, weekday }) => {
    if (part.kind !== "open" || part.first === part.second) return []
    const { month, date } = openDays(part)
    const fits = (day: string | null): boolean =>
      day !== null &&
      (weekday === null || weekdayOf(day) === weekday) &&
      (given.startsOn === null || within(day, given))
    return fits(month) === fits(date) ? [] : [fits(month) ? ("month" as const) : ("date" as const)]
  })
  const [vote] = votes
  return vote !== undefined && votes.every((other) => other === vote) ? vote : null
}

/** The order of the office's country, unless a day of the file exists only in the other order. */
function customaryOrder(dates: readonly Dated[]): DaySense["first"] {
  const usual = leadingDatePart()
  return usual && dates.every(({ part }) => part.kind !== "open" || openDays(part)[usual] !== null) ? usual : null
}

/** The year in which all weekdays are right, as near to today as possible. */
function yearByWeekdays(dates: readonly Dated[], today: string): string | null {
  const withWeekday = dates.flatMap(({ part, weekday }) =>
    part.kind === "short" && weekday !== null ? [{ part, weekday }] : [],
  )
  if (withWeekday.length === 0) return null
  const year = Number(today.slice(0, 4))
  const right = [0, 1, -1, 2, -2, 3, -3].find((more) =>
    withWeekday.every(({ part, weekday }) => {
      const day = realDay(year + more, part.month, part.date)
      return day !== null && weekdayOf(day) === weekday
    }),
  )
  const [first] = withWeekday
  return right === undefined || !first ? null : realDay(year + right, first.part.month, first.part.date)
}

const middleOf = (year: number): string => `${year}-07-01`

/** Where the year of "3月5日" comes from, surest first. Null when nothing tells it. */
function yearOf(dates: readonly Dated[], titles: string, given: GivenDays): { near: string; from: string } | null {
  if (given.year) return { near: middleOf(given.year), from: "given" }
  if (given.startsOn) return { near: given.startsOn, from: "event" }
  for (const { part } of dates) {
    const day = part.kind === "full" ? realDay(part.year, part.month, part.date) : null
    if (day) return { near: day, from: "file" }
  }
  const titled = /(?:^|\D)(20\d{2})(?!\d)/.exec(plainWhen(titles.slice(0, 180)))
  if (titled) return { near: middleOf(Number(titled[1])), from: "title" }
  if (!given.today) return null
  const byWeekdays = yearByWeekdays(dates, given.today)
  if (byWeekdays) return { near: byWeekdays, from: "weekdays" }
  const first = dates.find(({ part }) => part.kind === "short")?.part
  const near = first?.kind === "short" ? nearestDay(first.month, first.date, given.today) : null
  return near === null ? null : { near, from: "today" }
}

/**
 * Looks through all days and times of a file before any of them is read: what the file leaves out in one row it often says
 * in another. `titles`: its name, the names of its sheets and the lines above the header. The notes say what was assumed.
 */
export function senseOf(
  rows: readonly Cells[],
  titles: string,
  given: GivenDays,
  read: WhenReader,
  askOrder?: () => DaySense["first"],
): { sense: DaySense; notes: FileNote[] } {
  const written = rows.flatMap((cells) => COLUMNS.flatMap(([field, role]) => read(cells[field], role) ?? []))
  const dates = written.flatMap(datesIn)
  const year = yearOf(dates, titles, given)
  const first = firstNumber(dates, given) ?? customaryOrder(dates)
  const hours = written.flatMap(({ spans }) => spans.flatMap(({ from, to }) => [from, to]))
  const notes: FileNote[] = []
  const count = dates.filter(({ part }) => part.kind === "short").length
  if (year && count > 0 && year.from !== "given")
    notes.push({ code: "year_assumed", data: { year: year.near.slice(0, 4), count, source: year.from } })
  const isOpen = dates.some(
    ({ part }) => part.kind === "open" && part.first !== part.second && Math.max(part.first, part.second) <= 12,
  )
  if (first && isOpen) notes.push({ code: "date_order", data: { first } })
  return {
    sense: {
      near: year?.near ?? null,
      first: first ?? (isOpen ? (askOrder?.() ?? null) : null),
      wholeDay: hours.some((time) => time !== null && time.hour > 12),
    },
    notes,
  }
}
