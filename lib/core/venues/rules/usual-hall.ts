import { isInChina } from "@/lib/kernel/office-profile"
import type { HallDescription, HallRow, HallSection, RoomLayout } from "../schema"
import { MAX_SEATS } from "./check/limits"
import { defaultHallNames } from "./default-names"

type Furnished = Pick<HallSection, "rows" | "layout" | "numbering">

const IN_ORDER = { scheme: "left-to-right" } as const
/** More people than this do not sit around one arrangement of tables. */
const MOST_AROUND = 200
const MOST_AT_ONE_TABLE = 24
const ROSTRUM_SEATS = 5
const ROUND_TABLES = /圆桌|圆形|宴会|round|banquet|cabaret|dinner|dining/i

const sides = (labels: readonly string[], seats: readonly number[]): HallRow[] =>
  labels.map((label, index) => ({ label, blocks: [seats[index] ?? 0] }))

/** The nearest odd number, so that the chair sits exactly in the middle of the head side. */
const odd = (seats: number): number => 2 * Math.floor(seats / 2) + 1

function hollowSquare(capacity: number): Furnished {
  const head = odd(capacity * 0.3)
  const side = Math.max(1, Math.ceil((capacity - 2 * head) / 2))
  const rows = sides(defaultHallNames().sides.square, [head, side, capacity - head - 2 * side, side])
  return { rows, layout: { kind: "square" }, numbering: IN_ORDER }
}

function horseshoe(capacity: number): Furnished {
  const head = odd(capacity / 4)
  const left = Math.ceil((capacity - head) / 2)
  const rows = sides(defaultHallNames().sides.u, [left, head, capacity - head - left])
  return { rows, layout: { kind: "u" }, numbering: IN_ORDER }
}

function longTable(capacity: number): Furnished {
  const head = Math.ceil(capacity / 2)
  return {
    rows: sides(defaultHallNames().sides.long, [head, capacity - head]),
    layout: { kind: "long" },
    numbering: IN_ORDER,
  }
}

/** Full rows or tables of `length` seats, and one with the rest. */
const filled = (capacity: number, length: number): HallRow[] =>
  Array.from({ length: Math.ceil(capacity / length) }, (_, index) => ({
    label: String(index + 1),
    blocks: [Math.min(length, capacity - index * length)],
  }))

/** "Rounds of 8", "8 per table", "8-tops", 每桌8人, 8人桌. */
const TABLE_SIZE = /(?:(?:rounds?|tables?) (?:of|for) |每桌\s*)(\d+)|\b(\d{1,3}) ?(?:per table|-?tops?\b|人[一/圆]?桌)/i

/** The chairs at each round table: as the name of the layout says, or else 10. A small room has one table. */
export function usualTableSize({ layout, capacity }: RoomLayout): number {
  const match = TABLE_SIZE.exec(layout.normalize("NFKC"))
  const named = Number(match?.[1] ?? match?.[2])
  const usual = capacity <= MOST_AT_ONE_TABLE ? capacity : 10
  return named >= 2 && named <= MOST_AT_ONE_TABLE && capacity <= named * MOST_AROUND ? named : usual
}

/** Round tables for a room's capacity. */
export function roundTables({ layout, capacity }: RoomLayout): Furnished {
  const size = usualTableSize({ layout, capacity })
  const tables = filled(Math.min(capacity, size * MOST_AROUND), size)
  const rows = tables.map((table, index) => (index === 0 ? { ...table, main: true } : table))
  return { rows, layout: { kind: "round", columns: Math.ceil(Math.sqrt(rows.length)) }, numbering: IN_ORDER }
}

function inRows(capacity: number, withDesks: boolean): Furnished {
  const rows = filled(capacity, 2 * Math.ceil(Math.sqrt(capacity * 1.5) / 2))
  const numbering = isInChina() ? ({ scheme: "center-out", oddSide: "left" } as const) : IN_ORDER
  return { rows, numbering, ...(withDesks ? { layout: { kind: "classroom", perTable: 2 } as const } : {}) }
}

/** Null for a layout in which people face a rostrum. A small room whose layout says nothing has a long table. */
function aroundTables({ layout, capacity }: RoomLayout): Furnished | null {
  const name = layout.normalize("NFKC").toLowerCase()
  if (ROUND_TABLES.test(name) && capacity <= 10 * MOST_AROUND) return roundTables({ layout, capacity })
  if (capacity > MOST_AROUND || /剧院|影院|课桌|教室|鱼骨|报告|theat|class|school|lecture|auditorium/.test(name))
    return null
  if (capacity >= 8 && /回|口字|围|square/.test(name)) return hollowSquare(capacity)
  if (capacity >= 5 && /^u|马蹄|沙发|会见|horseshoe/.test(name)) return horseshoe(capacity)
  return capacity >= 2 && (capacity <= 40 || /长|董事|椭圆|board|long/.test(name)) ? longTable(capacity) : null
}

/** The seats of a room that nobody has drawn, from the name and capacity of its usual layout: 回形 for 24. `floor` names the section. */
export function usualHall(
  name: string,
  floor: string,
  { layout, capacity: asked }: RoomLayout,
  atTopTable = 0,
): HallDescription {
  const stageSeats = Math.max(ROSTRUM_SEATS, atTopTable)
  const capacity = Math.min(asked, MAX_SEATS - stageSeats)
  const around = aroundTables({ layout, capacity })
  if (around) return { name, sections: [{ name: floor, ...around }] }
  return {
    name,
    stage: { name: defaultHallNames().stage, rows: [{ label: "1", blocks: [stageSeats] }] },
    sections: [{ name: floor, ...inRows(capacity, /课桌|教室|鱼骨|class|school/i.test(layout)) }],
  }
}

/** The layout for a meal: the room's own with round tables, or else round tables for its usual capacity. */
export const diningLayout = (layouts: readonly RoomLayout[]): RoomLayout | undefined =>
  layouts.find(({ layout }) => ROUND_TABLES.test(layout)) ?? (layouts[0] && { ...layouts[0], layout: "banquet" })

/** Whether people stand in this layout. */
export const isStandingLayout = ({ layout }: RoomLayout): boolean =>
  /酒会|站立|standing|reception|cocktail/i.test(layout)
