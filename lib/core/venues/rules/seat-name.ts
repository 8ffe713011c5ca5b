import type { HallDoor, HallGeometry, Seat } from "../schema"
import type { SeatName } from "../schema/seat-name"
import { AISLE } from "./row-places"

/** The name of a seat on paper and phones. The first section is not mentioned. */
export const seatName = (seat: Seat): SeatName => ({
  section: seat.area === "0" ? "" : seat.sectionName,
  row: seat.rowLabel,
  label: seat.label,
  ...(atRoundTable(seat) ? { at: "table" } : {}),
})

/** The word that the messages put behind the label of a row or table. */
const UNIT = { row: /(?<=.)排$/u, table: /(?<=.)桌$/u }

/**
 * The arguments of messages that name a seat: {section}, {row}, {label}, and {at} to choose between 排 and 桌. A table
 * labelled 1号桌 is not called 1号桌桌.
 */
export const seatValues = ({ section, row, label, at = "row" }: SeatName): Required<SeatName> => ({
  section,
  row: row.replace(UNIT[at], ""),
  label,
  at,
})

/** True when the seat is at a numbered table, round or long, and is called 3 桌 5 座. The id of the table equals that of the row. */
export const atRoundTable = ({ id, table }: Pick<Seat, "id" | "table">): boolean =>
  table !== undefined && id.startsWith(`${table}/`)

const HALL_SIDES = ["left", "centerLeft", "center", "centerRight", "right"] as const
type HallSide = (typeof HALL_SIDES)[number]

/** The door to use (null: unknown, or a seat on the stage) and the side when facing the stage. */
export type SeatWay = { door: string | null; side: HallSide }

/** Metres between seats and between rows, to compare distances along both. */
const SEAT_WIDTH = 0.55
const ROW_DEPTH = 0.95

export const leadsTo = (door: Pick<HallDoor, "area">, area: string): boolean => door.area === "" || door.area === area

/** The door of the seat's section from which the walk is shortest; null when the section has none. */
export function nearestDoor(seat: Seat, geometry: HallGeometry): HallDoor | null {
  let nearest: { door: HallDoor; walk: number } | null = null
  for (const door of geometry.doors) {
    if (!leadsTo(door, seat.area)) continue
    const walk = Math.abs(door.x - seat.x) * SEAT_WIDTH + Math.abs(door.y - seat.y) * ROW_DEPTH
    if (!nearest || walk < nearest.walk) nearest = { door, walk }
  }
  return nearest?.door ?? null
}

/** The way to a seat: the nearest door of its section, and the side of the hall. */
export const wayTo = (seat: Seat, geometry: HallGeometry): SeatWay => ({
  door: nearestDoor(seat, geometry)?.name ?? null,
  side: sideOf(seat, geometry),
})

function sideOf(seat: Seat, geometry: HallGeometry): HallSide {
  const row = geometry.seats.filter((other) => other.area === seat.area && other.rowIndex === seat.rowIndex)
  // All guests of a round table look for the same table.
  const table = atRoundTable(seat) ? geometry.tables.find(({ id }) => id === seat.table) : undefined
  const offset = (table ?? seat).x - geometry.axis
  if (Math.abs(offset) < 0.25) return "center"
  const inMiddle = table ? Math.abs(offset) <= geometry.width / 4 : middlePart(row, seat, geometry.axis)
  if (offset < 0) return inMiddle ? "centerLeft" : "left"
  return inMiddle ? "centerRight" : "right"
}

/** True in the block across the middle line, or if the row has none, in the middle half of the row. */
function middlePart(row: readonly Seat[], seat: Seat, axis: number): boolean {
  const blocks = new Set(row.map((other) => other.block))
  const own = row.filter((other) => other.block === seat.block)
  const across = own.some((other) => other.x < axis) && own.some((other) => other.x > axis)
  if (blocks.size > 2) return across
  const reach = row.reduce((far, other) => Math.max(far, Math.abs(other.x - axis)), AISLE)
  return Math.abs(seat.x - axis) <= reach / 2
}
