import { type Complain, readName, readSex } from "@/lib/core/people/rules/import/cells"
import { type Cell, isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import { type WhenReader, whenReader } from "@/lib/kernel/sheets/time-cells"
import { type DayInput, dayAfter, openDays, realDay } from "@/lib/kernel/when/days"
import type { Written } from "@/lib/kernel/when/written"
import { MOST_NIGHTS, type Nights, type Sex } from "../../schema"
import { arrivalIn, arrivalOf, isInTheNight } from "../arrival"
import { nightCount } from "../nights"
import { bedsIn, complain, countIn, type Line, placeIn, remark, stepFreeIn, textIn, tickIn } from "./cells"

/** A guest as a file has them. What the file does not say is null or "". */
export type ReadGuest = ReturnType<typeof placeIn> & {
  readonly line: Line
  readonly name: string
  readonly sex: Sex | null
  readonly group: string
  readonly nights: Nights | null
  readonly single: boolean | null
  readonly stepFree: boolean | null
  readonly beds: number | null
}

/** How days are read that lack their year or month, or are written as 3/5/2027. */
type Calendar = { readonly when: WhenReader; readonly near: string; readonly first: DayInput["first"] }

/** Without `near`, the file's first full day counts, and else `today`. Days without any month are those of one January. */
function calendarOf(lines: readonly Line[], today: string, near?: string): Calendar {
  const when = whenReader()
  const parts = lines
    .flatMap(({ cells }) => [cells.arrives, cells.arrivesAt, cells.leaves])
    .flatMap((cell) => when(cell, "day")?.days ?? [])
    .map(({ part }) => part)
  const open = parts.filter((part) => part.kind === "open").map(openDays)
  const telling = open.find(({ month, date }) => !month !== !date)
  const full = parts.find((part) => part.kind === "full")
  const short = parts.find((part) => part.kind === "short")
  const year = Number(today.slice(0, 4))
  const own = full ? realDay(full.year, full.month, full.date) : short && realDay(year, short.month, short.date)
  return { when, near: near ?? own ?? `${year}-01-11`, first: telling ? (telling.month ? "month" : "date") : null }
}

function dayIn(line: Line, field: string, { when, near, first }: Calendar) {
  const value = textIn(line, field)
  const written: Written | null = when(line.cells[field], "day")
  const day = written ? arrivalOf(written, near, first) : field === "leaves" ? null : arrivalIn(value, near)
  const isOpen = written?.days[0]?.part.kind === "open" && first === null
  return day ?? complain(line, field, isOpen ? "day_ambiguous" : "day_unreadable", { value })
}

function nightsIn(line: Line, calendar: Calendar): Nights | null {
  const has = (field: string): boolean => textIn(line, field) !== ""
  const field = has("arrives") ? "arrives" : "arrivesAt"
  if (!has(field)) return has("leaves") ? complain(line, "arrives", "stay_days_missing") : null
  const arrival = dayIn(line, field, calendar)
  if (!arrival) return null
  const clock = field === "arrives" && has("arrivesAt") ? calendar.when(line.cells.arrivesAt, "clock") : null
  const arrivesOn = clock && isInTheNight(clock) ? dayAfter(arrival.day, -1) : arrival.firstNight
  const count = has("leaves") ? null : countIn(textIn(line, "nights"), "[晚夜天宿]")
  if (!has("leaves") && count === null) return complain(line, "leaves", "stay_days_missing")
  const leavesOn =
    count === null ? dayIn(line, "leaves", { ...calendar, near: arrival.day })?.day : dayAfter(arrival.day, count)
  if (!leavesOn) return null
  const days = { from: arrival.day, to: leavesOn }
  if (leavesOn < arrival.day) return complain(line, "leaves", "stay_ends_first", days)
  if (leavesOn === arrivesOn) return complain(line, "leaves", "stay_without_night", days)
  if (nightCount({ arrivesOn, leavesOn }) > MOST_NIGHTS)
    return complain(line, "leaves", "stay_too_long", { ...days, most: MOST_NIGHTS })
  if (arrivesOn !== arrival.day) remark(line, field, "night_before", { day: arrival.day, night: arrivesOn })
  return { arrivesOn, leavesOn }
}

/** Names are parted by marks, and by spaces between whole Chinese names. Marks in brackets belong to a remark. */
const namesIn = (text: string): string[] =>
  text
    .slice(0, 400)
    .split(/[、，,；;/\n](?![^（(]*[）)])|(?<=\p{Script=Han}{2}|[）)])\s+(?=\p{Script=Han}{2})/u)
    .filter((name) => name.trim() !== "")

/** A row of a room may name all who sleep in it. Each of them gets a line. */
function oneEach(line: Line): Line[] {
  const { name, mate, room } = line.cells
  if (!("room" in line.cells)) return [line]
  const names = [name, mate].flatMap((cell = null): Cell[] =>
    typeof cell === "string" ? namesIn(cell) : isBlank(cell) ? [] : [cell],
  )
  const known = names.filter((written) => !/^\s*(?:[-—/无空]|空房|备用|机动)\s*$/u.test(textOf(written)))
  if (known.length === 0) return isBlank(room) ? [line] : []
  return known.map((written, part) => ({
    ...line,
    ...(part > 0 && { part }),
    cells: { ...line.cells, name: written, mate: null },
    problems: [],
  }))
}

/** The guests of these rows, also those whose `line` has errors. `near`: a day of the event, if there is one. */
export function readGuests(lines: readonly Line[], today: string, near?: string): ReadGuest[] {
  const calendar = calendarOf(lines, today, near)
  return lines.flatMap(oneEach).map((line) => {
    const tell: Complain = (field, code, severity, data) => void line.problems.push({ field, code, severity, data })
    const { name, sex } = readName(line.cells.name, tell)
    const kind = "room" in line.cells ? "" : textIn(line, "kind")
    return {
      ...placeIn(line),
      line,
      name,
      sex: readSex(textIn(line, "sex").replace(/(?<=[男女])[士生]$/u, ""), tell) ?? sex,
      group: textIn(line, "group"),
      nights: nightsIn(line, calendar),
      single:
        tickIn(
          line,
          "single",
          /^(?:需要?)?(?:单[间住人]|单人间|single)$/iu,
          /^(?:[标双]人?间|标准间|合住|拼房|twin|shared)$/iu,
        ) ??
        (/单[间住人]|single/iu.test(kind) || null),
      stepFree: stepFreeIn(line),
      beds: "room" in line.cells ? bedsIn(line) : null,
    }
  })
}
