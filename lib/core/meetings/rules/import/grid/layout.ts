import { firstHeader } from "@/lib/core/imports/rules/header"
import { Vocabulary } from "@/lib/core/imports/rules/headings"
import { type Cell, isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { onlyNames } from "../../person-name"
import { isPlace } from "../../places"
import { mayBeRoom, type SheetContext } from "../by-values"
import { SCHEDULE_COLUMNS } from "../fields"
import { kindOfLabels, type Label, type LabelKind, namesPeople, together } from "./labels"
import { hasShapeOfGrid } from "./shape"
import { LOOKED_AT, SheetView } from "./sheet-view"

/** Where a grid has its labels. Rows and columns from 0. */
export type Grid = {
  head: number
  /** The first row below the labels of the columns. */
  body: number
  /** The columns that label the rows. */
  left: readonly { column: number; kind: LabelKind }[]
  columns: ReadonlyMap<number, Label>
  /** Columns beside the grid, such as 备注. */
  unread: readonly string[]
  /** No word says that its columns are rooms: only its shape does, or the user. */
  isGuessed: boolean
}

/** How many fit into a room. */
const SIZE = /[（(](?:可?容?纳)?\s*\d+\s*(?:人|座|席)位?[)）]\s*$/
/** 第一会议室（30人） → 第一会议室. */
export const withoutSize = (room: string): string => room.replace(SIZE, "").trimEnd()

const SEARCHED_ROWS = 15
const MOST_HEADS = 3

const HEADINGS = new Vocabulary({ columns: SCHEDULE_COLUMNS, main: "title" })
/** 内容 may be a title and a note: the first field counts. */
const fieldNamed = (cell: Cell | undefined): string | undefined => HEADINGS.fieldsOf(textOf(cell))[0]
const isNamedRoom = (text: string): boolean =>
  isPlace(text) && HEADINGS.meaningOf({ column: 0, upper: "", lower: text }).known.length === 0
const ASIDE = new Set(["agenda", "note", "description", "dress", "state", "code", "weekday", "chair"])

/** The cells of the first row that has any, and whether they are days or times. */
function firstCells(view: SheetView, body: number, axis: readonly number[]): { when: boolean }[] {
  for (let row = body; row < Math.min(body + LOOKED_AT, view.rows.length); row++) {
    const filled = axis.filter((column) => view.text(row, column) !== "")
    if (filled.length > 0) return filled.map((column) => ({ when: view.when(row, column) !== null }))
  }
  return []
}

/** Days, weekdays or times stand above the columns. */
function underTimes(view: SheetView, head: number): Grid | null {
  const labelled = view.columnsWith((column) => view.when(head, column) !== null)
  const [start = -1] = labelled
  if (new Set(labelled.map((column) => view.text(head, column))).size < 2 || start > 4) return null
  const others = view.columnsWith(
    (column) => column > start && !labelled.includes(column) && view.text(head, column) !== "",
  )
  if (others.length * 2 > labelled.length) return null
  const left = Array.from({ length: start }, (_, column) => column)
  const body = endOfHead(view, head, left)
  const axis = view.columnsWith((column) => column >= start && !others.includes(column))
  // Days and times below days and times are the columns of a list without a header.
  const areTimes = (cells: { when: boolean }[]): boolean => cells.filter(({ when }) => when).length * 2 >= cells.length
  if (areTimes(firstCells(view, body, axis)) || (start === 0 && areTimes(firstCells(view, body, labelled)))) return null
  return gridOf(view, { head, body, left, axis, others })
}

/** The columns of a grid hold the same sort of thing. A column of only places or names beside others belongs to a list. */
function holdsFields(view: SheetView, head: number, axis: readonly number[]): boolean {
  if (axis.every((column) => isPlace(view.text(head, column)))) return false
  const rows = view.rows.slice(head + 1, head + 1 + LOOKED_AT)
  const columns = axis
    .map((column) => rows.map((row) => textOf(row[column]).trim()).filter(Boolean))
    .filter((texts) => texts.length > 1)
  const isOnlyPlace = (text: string): boolean => isPlace(text) && !/[\n(（,，@]|\p{sc=Han}\s/u.test(text)
  return [isOnlyPlace, onlyNames].some(
    (test) => columns.some((texts) => texts.every(test)) && columns.some((texts) => !texts.some(test)),
  )
}

/** Rooms or people stand above the columns, and days or times before the rows. */
function besideTimes(view: SheetView, head: number, isChosen: boolean): Grid | null {
  const left: number[] = []
  for (let column = 0; column < view.width && column < 5; column++) {
    const { filled, when, numbers } = view.below(column, head + 1)
    const ordinal = filled > 0 && numbers === filled && fieldNamed(view.at(head, column).cell) === "code"
    if (filled > 0 && when * 3 < filled * 2 && !ordinal) break
    left.push(column)
  }
  const isWhen = (column: number): boolean => view.below(column, head + 1).when > 0
  while (left.length > 0 && !isWhen(left.at(-1) ?? 0)) left.pop()
  // A row that begins with its time is a meeting.
  if (left.length === 0 || left.some((column) => view.when(head, column)?.clock)) return null
  const named = view.columnsWith((column) => !left.includes(column) && view.text(head, column) !== "")
  const isKnownRoom = (column: number): boolean => view.context.isRoom(view.text(head, column))
  // "Main Hall" beside other rooms is a room, and no heading of a column of rooms.
  const places = named.filter((column) => isKnownRoom(column) || isPlace(view.text(head, column)))
  const fieldAt = (column: number): string | undefined =>
    isKnownRoom(column) || isNamedRoom(view.text(head, column)) ? undefined : fieldNamed(view.at(head, column).cell)
  const others = named.filter((column) => ASIDE.has(fieldAt(column) ?? ""))
  const axis = named.filter((column) => !others.includes(column))
  const texts = axis.map((column) => view.text(head, column))
  const edges = { head, body: endOfHead(view, head, left), left, axis, others }
  if (isChosen && axis.length > 0) return gridOf(view, { ...edges, areRooms: true })
  if (new Set(texts).size < 2 && !(axis.length === 1 && axis.every(isKnownRoom))) return null
  const fields = axis.map(fieldAt).filter((field) => field !== undefined)
  // One of several rooms may be called Workshop or Hall.
  const isAmongRooms =
    fields.length === 1 &&
    places.length >= 2 &&
    !/\p{sc=Han}|title/iu.test(texts.join()) &&
    ["title", "room"].includes(fields[0] ?? "")
  if (fields.length > 0 && !isAmongRooms) return null
  const kind = kindOfLabels(texts, cornerOf(view, edges), view.context)
  if (kind === "place" && axis.some(isKnownRoom)) return gridOf(view, edges)
  // Sala Verde is written like the name of a person.
  const mayBeRooms = kind === "who" && !namesPeople(texts, cornerOf(view, edges), view.context)
  if ((kind === "other" || mayBeRooms) && hasShapeOfGrid(view, head, left, axis))
    return gridOf(view, { ...edges, areRooms: true })
  return kind === "other" || holdsFields(view, head, axis) ? null : gridOf(view, edges)
}

/** Further rows of labels follow as long as nothing but labels stands in them. */
function endOfHead(view: SheetView, head: number, left: readonly number[]): number {
  const corner = new Set(["", ...left.map((column) => view.text(head, column))])
  let row = head + 1
  for (; row < head + MOST_HEADS; row++) {
    const own = left.every((column) => corner.has(view.text(row, column)) || fieldNamed(view.at(row, column).cell))
    const labels = view.columnsWith((column) => !left.includes(column) && view.text(row, column) !== "")
    const texts = labels.map((column) => view.text(row, column))
    const days = labels.every((column) => view.when(row, column) !== null)
    const rooms =
      left.length > 0 && new Set(texts).size < texts.length && kindOfLabels(texts, "", view.context) === "place"
    if (!own || labels.length < 2 || !(days || rooms)) break
  }
  return row
}

/** Where the labels were found, before they are read. */
type Edges = {
  head: number
  body: number
  left: readonly number[]
  axis: readonly number[]
  others: readonly number[]
  areRooms?: true
}

const cornerOf = (view: SheetView, { head, left }: Pick<Edges, "head" | "left">): string =>
  left.map((column) => view.text(head, column)).join(" ")

/** The labels above a column. A blank cell belongs to the label at its left. */
function labelOf(view: SheetView, column: number, edges: Edges): Label {
  const { head, body, axis } = edges
  const levels: (Label | null)[] = []
  for (let row = head; row < body; row++) {
    const own = axis.findLast((label) => label <= column && view.text(row, label) !== "")
    if (own === undefined) continue
    const texts = axis.flatMap((label) => view.text(row, label) || [])
    const kind = edges.areRooms && row === head ? "place" : kindOfLabels(texts, cornerOf(view, edges), view.context)
    const text = view.text(row, own)
    levels.push(view.when(row, own) ?? (kind === "place" ? { place: withoutSize(text) } : { [kind]: text }))
  }
  return together(levels)
}

/** What a column before the rows says of them. */
function kindOf(view: SheetView, column: number, { head, body, left, axis }: Edges): LabelKind {
  const { filled, when, numbers } = view.below(column, body)
  if (filled > 0 && when * 2 >= filled) return "when"
  if (numbers === filled) return "other"
  const texts: string[] = []
  for (let row = body; row < Math.min(body + LOOKED_AT, view.rows.length); row++)
    if (view.text(row, column) !== "" && !view.when(row, column)) texts.push(view.text(row, column))
  const corner = view.text(head, column)
  const kind = kindOfLabels(texts, corner, view.context)
  // Where clock times run across, the rooms run down.
  const isUnderClocks = column === left.at(-1) && axis.every((other) => view.when(body - 1, other)?.clock)
  const isUntold = kind === "other" || (kind === "who" && !namesPeople(texts, corner, view.context))
  return isUnderClocks && isUntold && texts.every(mayBeRoom) ? "place" : kind
}

/** Null for a table of numbers or ticks, which holds no meetings. */
function gridOf(view: SheetView, edges: Edges): Grid | null {
  const { head, body, left, axis, others } = edges
  const cells = view.rows.slice(body, body + LOOKED_AT).flatMap((row) => axis.map((column) => row[column]))
  const filled = cells.filter((cell) => !isBlank(cell))
  // 301 beside a name is where somebody is.
  const people = left.some((column) => kindOf(view, column, edges) === "who")
  const counted = filled.filter((cell) => (people ? /^[\d.,%]{1,2}$/ : /^[\d.,%]+$/).test(textOf(cell).trim()))
  if (counted.length * 2 > filled.length) return null
  if (filled.every((cell) => /^[\s√✓✔×○●-]*$/.test(textOf(cell)))) return null
  return {
    head,
    body,
    left: left.map((column) => ({ column, kind: kindOf(view, column, edges) })),
    columns: new Map(axis.map((column) => [column, labelOf(view, column, edges)])),
    isGuessed: edges.areRooms === true,
    unread: others.map((column) => view.text(head, column)),
  }
}

/** The grid whose labels begin in this row; null when none does. With `isChosen`, any columns beside the times are rooms. */
export const gridAt = (view: SheetView, head: number, isChosen = false): Grid | null =>
  underTimes(view, head) ?? besideTimes(view, head, isChosen)

/**
 * The first grid of a sheet: days, times, rooms or people above the columns and before the rows, and the meetings in the cells.
 * Null for a list, which has a column for the names of its meetings.
 */
export function findGrid(table: Table, context: SheetContext): Grid | null {
  const view = new SheetView(table, context)
  const list = firstHeader(table.rows, HEADINGS)
  const title = list.headings.find(({ lower }) => fieldNamed(lower) === "title")?.column
  const named = title !== undefined
  const titleRow = table.rows.findIndex((row, at) => at >= list.first && named && fieldNamed(row[title]) === "title")
  const last = named ? titleRow : Math.min(SEARCHED_ROWS, table.rows.length) - 1
  for (let head = 0; head <= last; head++) {
    const grid = gridAt(view, head)
    if (!grid) continue
    // 会议 where rows and columns meet is no column of titles; below 上午 and 下午 it is one.
    const isList = named && (titleRow > grid.head || (grid.columns.has(title) && !grid.columns.get(title)?.place))
    return isList ? null : grid
  }
  return null
}

/** The grid that a sheet is if the user says so: the first row of several labels beside or above times. */
export function chosenGrid(table: Table, context: SheetContext): Grid | null {
  const view = new SheetView(table, context)
  for (let head = 0; head < Math.min(SEARCHED_ROWS, table.rows.length); head++) {
    const grid = gridAt(view, head, true)
    if (grid) return grid
  }
  return null
}
