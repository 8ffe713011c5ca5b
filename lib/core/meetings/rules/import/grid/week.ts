import { enumerated } from "@/lib/kernel/listed"
import { textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { dayAfter, daysOf, weekdayOf } from "@/lib/kernel/when/days"
import { daysInText, plainWhen } from "@/lib/kernel/when/plain"
import type { DaySense, GivenDays } from "../day-sense"
import type { SheetRecord } from "../schema"

const WEEK = 7

const weekdayOnly = ({ cells }: SheetRecord, read: WhenReader): number | null => {
  const written = read(cells.day, "day")
  return written && written.days.length === 0 ? written.weekday : null
}

/**
 * The first day of the week that a grid without dates shows: as its title tells (3月2日—3月6日, 3.2-3.6), else the week of the
 * event or the present one. Null when the grid has dates.
 */
export function weekOf(
  { records, titles }: { records: readonly SheetRecord[]; titles: readonly string[] },
  given: GivenDays,
  sense: DaySense,
  read: WhenReader,
): string | null {
  if (!records.some((record) => weekdayOnly(record, read) !== null)) return null
  const texts = titles.flatMap((title) => [
    enumerated(daysInText(title)),
    ...Array.from(title.matchAll(/[（(]([^()（）]{3,40})[)）]/g), ([, inside = ""]) => inside),
  ])
  const days = texts.flatMap((text) => {
    const written = text === "" ? null : read(text, "day")
    const found = written && written.days.length > 0 ? daysOf(written.days, { ...sense, last: null }) : null
    return found && "days" in found ? found.days : []
  })
  const [first, ...others] = [...days].sort()
  if (first && (others.at(-1) ?? first) < dayAfter(first, WEEK)) return first
  const { startsOn, today } = given
  return startsOn ?? (today ? dayAfter(today, -((weekdayOf(today) + 6) % WEEK)) : null)
}

/** The only month that the titles of a grid name: 3月份会议安排. */
export function monthOf(titles: readonly string[]): string | null {
  const months = new Set(titles.flatMap((title) => plainWhen(title.slice(0, 180)).match(/\d{1,2}月/g) ?? []))
  const [only, ...others] = months
  return only && others.length === 0 ? only : null
}

/** 星期三 as its day in the week that begins on `week`, 2日 as a day of the month. */
export function datedIn(week: string | null, month: string | null, record: SheetRecord, read: WhenReader): SheetRecord {
  const weekday = week ? weekdayOnly(record, read) : null
  if (week && weekday !== null) {
    const day = dayAfter(week, (weekday - weekdayOf(week) + WEEK) % WEEK)
    return { ...record, cells: { ...record.cells, day } }
  }
  const text = textOf(record.cells.day)
  const isDate = month !== null && !text.includes("月") && /^\d{1,2}\s*[日号]/.test(text)
  return isDate ? { ...record, cells: { ...record.cells, day: month + text } } : record
}
