import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { spellingOf } from "@/lib/core/people/rules/name-order"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { type DocumentInput, PAPER_SIZES, type PaperSize } from "../../schema"
import type { PosterDocument, PosterEntry, SheetFit } from "../../schema/dinner"
import { ems, isSetAsLatin, type NameLines, nameLines, POINTS_PER_MM } from "../fit"
import { areMostlyLatin } from "../latin-names"
import { orderForIndex } from "../name-index"
import { type Paper, peopleById } from "../paper"
import { type Dinner, findDinner, guestHead, isBareNumber, sheetOf, withHonorific } from "./dinner"

/** Points. Guests read a poster standing, so a list that would be smaller takes more sheets. */
const READABLE = 10
/** The largest type, in points for each millimetre of the sheet's width. */
const LARGEST = 0.062
const MOST_COLUMNS = 10
/** In ems. */
const LINE = 1.5
const HEADING = 2.7
const GUTTER = 2.4
const LEADER = 1.2
/** The size of a table's name beside that of a guest's (templates/poster.typ). */
const TABLE_NAME = 0.8
/** The share of the entries that may take more than one line. */
const WRAPPED = 0.1
/** The title's height as a share of the sheet's width. */
const TITLE_PART = 0.15

/** In ems: `tableWidth` is with the table's name, and `leastWidth` without, unless it is the main table. */
type Listed = Omit<PosterEntry, "lines"> & {
  head: string
  ways: readonly NameLines[]
  tableWidth: number
  leastWidth: number
}
type Column = PosterDocument["pages"][number][number][number][]

function listGuests(paper: Paper, { tables }: Dinner, order: DocumentInput["order"]): Listed[] {
  const guests = new Map(tables.flatMap((table) => table.guests.map(({ id, name }) => [id, { name, table }] as const)))
  const seated = [...peopleById(paper).values()].filter(({ id }) => guests.has(id))
  // An organisation's unnamed places at one table are one entry. The comma files it under its first word.
  const entries = groupedBy(seated, (person) =>
    isPlaceholder(person) ? `${guests.get(person.id)?.table.id} ${person.name}` : person.id,
  )
  const filed = [...entries.values()]
    .flatMap((people) => people.slice(0, 1))
    .map((person) => (isPlaceholder(person) ? { ...person, name: person.name.replace(/,? /, ", ") } : person))
  const units = new Map(seated.filter(isPlaceholder).map(({ id, name }) => [id, name]))
  const { sorted, titleOf } = orderForIndex(paper, filed, order)
  const isAlphabetical = areMostlyLatin(paper.plan.people, paper.assembly)
  const isOther = (person: Participant): boolean =>
    isAlphabetical && !isSetAsLatin(spellingOf(person, paper.plan.event.settings), paper.assembly)
  const headOf = (person: Participant): string => (isOther(person) ? paper.t("dinner.otherNames") : titleOf(person))
  const listed = sorted
    .toSorted((a, b) => Number(isOther(a)) - Number(isOther(b)))
    .flatMap((person) => {
      const guest = guests.get(person.id)
      if (!guest) return []
      const { label, main, name: tableName = "" } = guest.table
      const table = isBareNumber(label) ? paper.t("dinner.number", { label }) : label
      const numberWidth = LEADER + ems(table, "serif")
      const unit = units.get(person.id)
      const name = unit ? paper.t("dinner.guestsOf", { unit }) : withHonorific(paper, person.id, guest.name)
      const ways = nameLines(name, "serif", "ordinary")
      const tableWidth = numberWidth + (tableName ? ems(tableName, "serif") * TABLE_NAME + 0.5 : 0)
      return [{ head: headOf(person), ways, table, tableName, tableWidth, leastWidth: main ? tableWidth : numberWidth }]
    })
  return [...groupedBy(listed, ({ head }) => head).values()].flat()
}

/**
 * The fewest lines in a column of this many ems. The name of any table but the main one is left out where it would cost a
 * line. The template makes a word smaller that is wider than the column.
 */
function wrap({ ways, table, tableName, tableWidth, leastWidth }: Listed, width: number): PosterEntry {
  const fitting = ways.filter((way) => way.width <= width)
  const choices = (fitting.length > 0 ? fitting : ways.slice(-1)).map(({ lines, width: widest }): PosterEntry => {
    const free = width - (lines.length === 1 ? widest : ems(lines.at(-1) ?? "", "serif"))
    if (leastWidth > free) return { lines: [...lines, ""], table, tableName }
    return { lines, table, tableName: tableWidth <= free ? tableName : "" }
  })
  const costOf = ({ lines }: PosterEntry): number => lines.length + (lines.at(-1) === "" ? 0.5 : 0)
  return choices.reduce((best, entry) => (costOf(entry) < costOf(best) ? entry : best))
}

/** Fills columns of this height in ems. A letter is never the last line of a column. */
function fillColumns(listed: readonly Listed[], width: number, height: number): Column[] {
  const columns: Column[] = [[]]
  let used = 0
  const wrapped = listed.map((guest) => ({ guest, own: wrap(guest, width) }))
  // All guests of a table are shown alike.
  const unnamed = new Set(wrapped.flatMap(({ own }) => (own.tableName === "" ? own.table : [])))
  wrapped.forEach(({ guest, own }, at) => {
    const entry = unnamed.has(own.table) ? { ...own, tableName: "" } : own
    const heads = guest.head === listed[at - 1]?.head ? [] : [{ head: guest.head }]
    const needed = heads.length * HEADING + entry.lines.length * LINE
    if (used > 0 && used + needed > height) {
      columns.push([])
      used = 0
    }
    columns.at(-1)?.push(...heads, entry)
    used += needed
  })
  return columns
}

/** The last value from `from` towards `to` that passes the test, to a thousandth of the way. `from` counts as passing. */
function furthest(from: number, to: number, passes: (value: number) => boolean): number {
  let good = from
  for (let step = (to - from) / 2; Math.abs(step) > Math.abs(to - from) / 1000; step /= 2)
    if (passes(good + step)) good += step
  return good
}

/** The fewest sheets that hold readable type, and the number of columns that gives the largest type on them. */
function layOut(listed: readonly Listed[], size: PaperSize) {
  const sheet = sheetOf(size)
  const titleHeight = sheet.width * TITLE_PART
  const inEms = (length: number, points: number): number => (length * POINTS_PER_MM) / points
  const widthOf = (columns: number, points: number): number =>
    (inEms(sheet.width - 3 * sheet.margin, points) - (columns - 1) * GUTTER) / columns
  const heightOf = (points: number): number => inEms(sheet.height - 2.5 * sheet.margin - titleHeight, points)
  const widths = listed.map(({ ways, tableWidth }) => (ways[0]?.width ?? 0) + tableWidth).sort((a, b) => b - a)
  const usualWidth = widths[Math.floor(widths.length * WRAPPED)] ?? 0
  const countSheets = (columns: number, points: number): number =>
    columns > 1 && widthOf(columns, points) < usualWidth
      ? Number.POSITIVE_INFINITY
      : Math.ceil(fillColumns(listed, widthOf(columns, points), heightOf(points)).length / columns)
  const counts = Array.from({ length: MOST_COLUMNS }, (_, at) => at + 1)
  const sheets = Math.min(...counts.map((count) => countSheets(count, READABLE)))
  const { columns, points } = counts
    .filter((count) => countSheets(count, READABLE) === sheets)
    .map((count) => {
      const largest = furthest(READABLE, sheet.width * LARGEST, (larger) => countSheets(count, larger) <= sheets)
      return { columns: count, points: Math.floor(largest * 10) / 10 }
    })
    .reduce((best, way) => (way.points > best.points ? way : best))
  const fill = (height: number): Column[] => fillColumns(listed, widthOf(columns, points), height)
  const balanced = fill(furthest(heightOf(points), 0, (height) => fill(height).length <= sheets * columns))
  const em = points / POINTS_PER_MM
  return {
    sheet,
    titleHeight,
    size: points,
    layout: { width: widthOf(columns, points) * em, gutter: GUTTER * em, line: LINE * em, heading: HEADING * em },
    pages: Array.from({ length: Math.ceil(balanced.length / columns) }, (_, page) =>
      balanced.slice(page * columns, (page + 1) * columns),
    ),
  }
}

/** How the poster comes out on each size of paper, the smallest first. */
export function posterFits(paper: Paper, dinner: Dinner): SheetFit[] {
  const listed = listGuests(paper, dinner, "strokes")
  return PAPER_SIZES.map((size) => {
    const { size: points, pages } = layOut(listed, size)
    return { size, points, sheets: pages.length, readable: true }
  })
}

/** The guests of a dinner from A to Z, each with their table. Null for any other meeting, and if nobody is seated. */
export function posterDocument(
  paper: Paper,
  meetingId: string,
  { size, order }: Pick<DocumentInput, "size" | "order">,
): PosterDocument | null {
  const dinner = findDinner(paper, meetingId)
  const listed = dinner ? listGuests(paper, dinner, order) : []
  if (!dinner || listed.length === 0) return null
  return {
    head: guestHead(paper, dinner.meeting, "poster"),
    invitation: paper.t("dinner.findYourTable"),
    ...layOut(listed, size),
  }
}
