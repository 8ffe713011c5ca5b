import { isRemark, isTotal, type SheetRecord } from "@/lib/kernel/sheets/records"
import { isBlank, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { MAX_CAPACITY, MAX_MARGIN_MINUTES, roomInput } from "../../schema"
import { type Hours, hoursAreRight, readClock, readHours } from "../hours"
import { layoutsIn, listOf, marginIn, tidy, wholeNumber } from "./cells"
import { splitLocation, venueOfSheet } from "./places"
import type { FileRoom, ImportProblem } from "./types"

/** Before the name of a layout in a mapping: its column has the capacities. */
export const LAYOUT_COLUMN = "layout:"

type Say = (field: string, code: ImportProblem["code"], value: string) => void

/**
 * Reads the rooms of a list. A blank venue means the one above (merged cells). Several rows of one room are its
 * layouts, the first being the usual one; contradictions to the first row are reported and ignored.
 */
export function readRoomRows(
  sheet: string,
  records: readonly SheetRecord[],
): { rooms: FileRoom[]; problems: ImportProblem[] } {
  const problems: ImportProblem[] = []
  const rooms = new Map<string, FileRoom>()
  let venueAbove = ""
  for (const record of records) {
    if (isAside(record)) {
      const value = tidy(Object.values(record.cells).find((cell) => !isBlank(cell)))
      problems.push({ sheet, row: record.row, field: "", code: "remark_line", value: value.slice(0, 60) })
      continue
    }
    if (OUT_OF_USE.test(tidy(record.cells.state))) {
      const value = `${tidy(record.cells.name)} ${tidy(record.cells.state)}`.trim()
      problems.push({ sheet, row: record.row, field: "", code: "out_of_use", value: value.slice(0, 60) })
      venueAbove = tidy(record.cells.venue) || venueAbove
      continue
    }
    const read = readRoomRow(sheet, record, venueAbove)
    problems.push(...read.problems)
    venueAbove = tidy(record.cells.venue) || venueAbove
    if (!read.room) continue
    const key = `${read.room.venue}\n${read.room.name}`
    const first = rooms.get(key)
    if (!first) rooms.set(key, read.room)
    else problems.push(...addLayout(first, read.room))
  }
  return { rooms: [...rooms.values()], problems }
}

const OUT_OF_USE = /停用|停止使用|维修|检修|装修|改造|禁用|不可用|已关闭|报废|disabled|out of (?:use|order|service)/i

/** A remark below the list, or its total. */
function isAside({ cells, alone }: SheetRecord): boolean {
  const first = tidy(Object.values(cells).find((cell) => !isBlank(cell)))
  return (alone !== undefined && isRemark(first)) || isTotal({ cells })
}

function readRoomRow(
  sheet: string,
  { row, cells }: SheetRecord,
  venueAbove: string,
): { room: FileRoom | null; problems: ImportProblem[] } {
  const problems: ImportProblem[] = []
  const say: Say = (field, code, value) => problems.push({ sheet, row, field, code, value: value.slice(0, 60) })
  for (const [field, cell] of Object.entries(cells)) if (isFormula(cell)) say(field, "formula", textOf(cell))
  const text = (field: string): string => (saysNone(tidy(cells[field])) ? "" : tidy(cells[field]))
  const inferred = cells.venue === undefined
  const named = inferred ? venueOfSheet(sheet) : text("venue") || venueAbove
  const { building, rest } = splitLocation(text("location"))
  const venue = (inferred ? named || building : named).slice(0, 200)
  const name = text("name")
  if (venue === "" && !inferred) say("venue", "venue_missing", "")
  if (name === "") say("name", "room_missing", "")
  for (const [field, value, limit] of [
    ["venue", venue, 60],
    ["name", name, 60],
    ["floor", text("floor"), FLOOR_LIMIT],
    ["address", text("address"), 120],
    ["layout", text("layout"), 20],
  ] as const)
    if (value.length > limit) say(field, "too_long", value)
  const room: FileRoom = { venue, name, sheet, row, ...(inferred ? { venueInferred: true } : {}) }
  if (cells.address !== undefined && text("address") !== "") room.address = text("address")
  if (cells.floor !== undefined) room.floor = text("floor")
  const within = building === venue ? rest : text("location")
  const floor = floorWith(text("floor"), within)
  if (within !== "" && floor.length > FLOOR_LIMIT) say("location", "location_unread", text("location"))
  else if (within !== "") room.floor = floor
  if (cells.equipment !== undefined) room.equipment = listOf(text("equipment"))
  if (room.equipment && !roomInput.shape.equipment.safeParse(room.equipment).success)
    say("equipment", "too_long", text("equipment"))
  room.layouts = layoutsOf(
    text,
    Object.keys(cells).filter((key) => key.startsWith(LAYOUT_COLUMN)),
    say,
  )
  for (const field of ["setUpMinutes", "clearAwayMinutes"] as const) {
    const minutes = inRange(marginIn, text(field), field, [0, MAX_MARGIN_MINUTES], "minutes_out_of_range", say)
    if (minutes !== null) room[field] = minutes
  }
  Object.assign(room, hoursIn(text, say))
  return {
    room: problems.every(({ code }) => code === "layout_unread" || code === "location_unread") ? room : null,
    problems,
  }
}

const FLOOR_LIMIT = 20

/** A floor and the place within the building, which may repeat it. */
const floorWith = (floor: string, within: string): string => (within.startsWith(floor) ? within : `${floor} ${within}`)

/** The name of a layout (剧院式 …) is free text. A capacity without one belongs to the usual layout. */
const DEFAULT_LAYOUT = "常用"

/** The capacity in the column of a layout, which may repeat its name: 宴会40桌×10人. */
function capacityIn(text: string): number | null {
  const { layouts, unread } = layoutsIn(text) ?? { layouts: [], unread: [] }
  return wholeNumber(text) ?? (layouts.length === 1 && unread.length === 0 ? (layouts[0]?.capacity ?? null) : null)
}

/** The layouts of a row: one with its capacity, or several in one cell (剧院式300人，课桌式150人). */
function layoutsOf(text: (field: string) => string, columns: readonly string[], say: Say): FileRoom["layouts"] {
  const written = columns.filter((column) => text(column) !== "")
  const known = written.filter((column) => capacityIn(text(column)) !== null)
  const apart = (known.length > 0 ? known : written).flatMap((column) => {
    const capacity = inRange(capacityIn, text(column), "capacity", [0, MAX_CAPACITY], "capacity_out_of_range", say)
    return capacity ? [{ layout: column.slice(LAYOUT_COLUMN.length), capacity }] : []
  })
  if (known.length > 0)
    for (const column of written.filter((heading) => !known.includes(heading)))
      say("capacity", "layout_unread", `${column.slice(LAYOUT_COLUMN.length)} ${text(column)}`)
  if (apart.length > 0) return apart
  for (const field of ["capacity", "layout"] as const) {
    const several = field === "capacity" || text("capacity") === "" ? layoutsIn(text(field)) : null
    if (!several) continue
    for (const part of several.unread) say(field, "layout_unread", part)
    if (several.layouts.every(({ capacity }) => capacity > 0 && capacity <= MAX_CAPACITY)) return several.layouts
    say(field, "capacity_out_of_range", text(field))
    return undefined
  }
  const range = [1, MAX_CAPACITY] as const
  const capacity = inRange(wholeNumber, text("capacity"), "capacity", range, "capacity_out_of_range", say)
  return capacity === null ? undefined : [{ layout: text("layout") || DEFAULT_LAYOUT, capacity }]
}

function inRange(
  read: (text: string) => number | null,
  text: string,
  field: string,
  [least, most]: readonly [number, number],
  outside: ImportProblem["code"],
  say: Say,
): number | null {
  if (text === "") return null
  const number = read(text)
  if (number === null) say(field, "not_a_number", text)
  else if (number < least || number > most) say(field, outside, text)
  else return number
  return null
}

function hoursIn(text: (field: string) => string, say: Say): Partial<Hours> {
  const whole = text("hours")
  const opens = text("opensAt")
  const closes = text("closesAt")
  if (whole === "" && opens === "" && closes === "") return {}
  const opensAt = readClock(opens || "0:00")
  const closesAt = readClock(closes || "24:00")
  const apart = opensAt === null || closesAt === null ? null : { opensAt, closesAt }
  const hours = whole === "" ? apart : readHours(whole)
  const written = whole || `${opens}-${closes}`
  if (!hours) say("hours", "hours_unreadable", written)
  else if (!hoursAreRight(hours)) say("hours", "hours_wrong", written)
  else return hours
  return {}
}

/** Adds the layout of a further row of a known room. Its other cells must be equal or blank. */
function addLayout(first: FileRoom, next: FileRoom): ImportProblem[] {
  const problems: ImportProblem[] = []
  const say: Say = (field, code, value) => problems.push({ sheet: next.sheet, row: next.row, field, code, value })
  for (const layout of next.layouts ?? []) {
    const known = first.layouts?.find((setup) => setup.layout === layout.layout)
    if (known && known.capacity !== layout.capacity) say("layout", "layout_twice", layout.layout)
    else if (!known) first.layouts = [...(first.layouts ?? []), layout]
  }
  for (const field of ["floor", "setUpMinutes", "clearAwayMinutes", "opensAt", "closesAt", "address"] as const) {
    const known = first[field]
    const value = next[field]
    if (value === undefined || value === "" || value === known) continue
    if (known === undefined || known === "") Object.assign(first, { [field]: value })
    else say(field, "differs_from_above", String(value))
  }
  first.equipment =
    first.equipment || next.equipment
      ? [...new Set([...(first.equipment ?? []), ...(next.equipment ?? [])])]
      : undefined
  return problems
}
