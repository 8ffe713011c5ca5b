import type { HallGeometry, HallNumbering, HallRow, Seat } from "../../schema"
import type { HallLayout, PlacedFixture, SeatMark } from "../../schema/hall-parts"
import { blockWidths } from "../row-places"
import { arrange } from "./arrange"
import type { Arrangement } from "./arrangement"
import { fixtureSize } from "./fixtures"
import { straightRows } from "./rows"
import { seatRow, votesOf } from "./seat-row"
import { rowId, rowSlots } from "./slots"

/** The stage or a section, with everything needed to place it. */
export type LayoutPart = {
  /** The first part of its seat ids. */
  id: string
  /** Seat.area */
  area: string
  name: string
  floor?: number
  rows: readonly HallRow[]
  layout?: HallLayout
  numbering: HallNumbering
  marks?: Readonly<Record<string, SeatMark>>
  votes?: boolean
  blocked?: readonly string[]
  accessible?: readonly string[]
  fixtures?: readonly PlacedFixture[]
}

/** The seats and fixtures of one part, in their final position. */
export type PlacedPart = {
  seats: Seat[]
  tables: HallGeometry["tables"][number][]
  fixtures: HallGeometry["fixtures"][number][]
  rowMarks: HallGeometry["rowMarks"][number][]
  /** The y of each row. */
  rowY: number[]
  /** The lower edge of the part. */
  bottom: number
}

/** Places one part below `top`, shifted to the right by `shift`. */
export function placePart(part: LayoutPart, top: number, shift: number): PlacedPart {
  const { area, id } = part
  const widths = blockWidths(part.rows)
  const rows = part.rows.map((row, index) => ({
    id: rowId(row, index),
    label: row.label,
    main: row.main === true,
    gap: row.gap ?? 0,
    table: row.table,
    slots: rowSlots(row, index, widths.get(row.blocks.length) ?? [], part.marks),
  }))
  const placed: Arrangement = area === "stage" ? straightRows(rows, true) : arrange(rows, part.layout)
  const blocked = new Set(part.blocked)
  const accessible = new Set(part.accessible)
  const seats: Seat[] = []
  const rowY: number[] = []
  let lowest = placed.height
  part.rows.forEach((row, rowIndex) => {
    const spots = placed.spots[rowIndex] ?? []
    const slots = rows[rowIndex]?.slots ?? []
    const before = seats.length
    const found = seatRow({ label: row.label, slots, spots }, part.numbering, { open: placed.open, before })
    rowY.push(top + (found[0]?.spot.y ?? spots[0]?.y ?? 0.5))
    found.forEach(({ slot, spot, label, block, aisle }, seatIndex) => {
      if (slot.free) lowest = Math.max(lowest, spot.y + 0.5)
      const key = `${row.label}-${label}`
      seats.push({
        id: `${id}/${slot.local}`,
        area,
        sectionName: part.name,
        rowIndex,
        rowLabel: row.label,
        seatIndex,
        label,
        x: spot.x + shift,
        y: spot.y + top,
        blocked: slot.mark.blocked ?? blocked.has(key),
        accessible: slot.mark.accessible ?? accessible.has(key),
        block,
        aisle,
        ...(spot.table === undefined ? {} : { table: `${id}/${spot.table}` }),
        ...(spot.angle === undefined ? {} : { angle: spot.angle }),
        ...votesOf(slot.mark.votes, row.votes, part.votes),
        ...(part.floor === undefined ? {} : { floor: part.floor }),
      })
    })
  })
  return {
    seats,
    rowY,
    bottom: top + lowest,
    rowMarks: placed.rowMarks.map(({ row, x, y }) => ({
      area,
      label: part.rows[row]?.label ?? "",
      x: x + shift,
      y: y + top,
    })),
    tables: placed.tables.map((table) => ({
      ...table,
      id: `${id}/${table.id}`,
      area,
      x: table.x + shift,
      y: table.y + top,
    })),
    fixtures: (part.fixtures ?? []).map((fixture) => ({
      kind: fixture.kind,
      name: fixture.name,
      area,
      x: fixture.x + shift,
      y: fixture.y + top,
      ...fixtureSize(fixture),
    })),
  }
}
