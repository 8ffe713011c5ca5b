import { seatTurn } from "@/lib/core/venues/rules/seat-turn"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { paperSheet } from "@/lib/kernel/paper-size"
import type { DocumentInput, PaperSize } from "../../schema"
import { ems, POINTS_PER_MM } from "../fit"
import type { NameArea } from "./names"

/** furniture: margins with the title. legend: text size in points and line height in millimetres. */
const LARGE = { furniture: 44, legend: 9.5, line: 5.6 }
const PAGES: Record<PaperSize, typeof LARGE> = {
  a1: LARGE,
  a2: LARGE,
  a3: LARGE,
  a4: { furniture: 36, legend: 7.5, line: 4.6 },
}
const SIDE_MARGINS = 24
/** Margins of a sheet to be glued, including its title line. */
const TILE_FURNITURE = 39
export const OVERLAP = 10
/** The lowest height of a seat relative to its width. A seat without a unit is never higher than wide. */
const FLATTEST = 0.58
/** The greatest height of a seat that also names a unit, relative to its width. */
const TALLEST = 1.4
/** The parts of a seat for the name: beside the strip, above the number. */
const STRIP = 0.9
const NAME_PART = 0.74
/** The smallest readable name, in points. */
export const READABLE = 4.5
/** Smaller numbers are not printed. */
const SMALLEST_LABEL = 2.4

/**
 * columns × rows sheets with a drawing area of `sheetWidth` × `sheetHeight` millimetres. x, y: millimetres per seat
 * unit.
 */
export type ChartScale = {
  flipped: boolean
  x: number
  y: number
  sheetWidth: number
  sheetHeight: number
  columns: number
  rows: number
}

type Size = Pick<HallGeometry, "width" | "height"> &
  Partial<Pick<HallGeometry, "seats" | "tables" | "fixtures" | "zones">>

const hasTurnedShapes = ({ tables = [], fixtures = [], zones = [] }: Size): boolean =>
  [...tables, ...fixtures, ...zones].some(({ angle }) => angle)

/** Round tables and bent rows must keep their shape, so both directions use the same scale. */
const isRound = ({ seats = [], tables = [] }: Size): boolean =>
  tables.length > 0 || seats.some((seat) => (seat.angle ?? 0) !== 0)

/** Seats with units take the room in both directions, so desks and long tables may lose their proportions. */
const canStretch = ({ seats = [], tables = [] }: Size): boolean =>
  tables.every(({ shape }) => shape !== "round") && seats.every((seat) => seatTurn(seat) === 0)

/** The height in millimetres of a legend with these texts at this width. */
function legendHeight(texts: readonly string[], paper: PaperSize, width: number): number {
  const { legend, line } = PAGES[paper]
  let lines = 1
  let at = 0
  for (const text of texts) {
    const wide = 13.5 + (ems(text) * legend) / POINTS_PER_MM
    if (at > 0 && at + wide > width) [lines, at] = [lines + 1, 0]
    at += wide
  }
  return lines * line + 2
}

/**
 * The scale of a chart: millimetres per seat unit, the orientation with the larger seats, and the number of sheets (at
 * most as requested). `legend`: the texts below the drawing. `byUnit`: every seat names a unit.
 */
export function chartScale(
  geometry: Size,
  paper: PaperSize,
  tiling: DocumentInput["tiles"] = "1x1",
  legend: readonly string[] = [],
  byUnit = false,
): ChartScale {
  const { furniture } = PAGES[paper]
  const { long, short } = paperSheet(paper)
  const [columns = 1, rows = 1] = tiling.split("x").map(Number)
  const glued = columns * rows > 1
  const stretches = byUnit && canStretch(geometry) && !hasTurnedShapes(geometry)
  const laid = (flipped: boolean): ChartScale => {
    const [width, height] = flipped ? [long, short] : [short, long]
    const sheetWidth = width - SIDE_MARGINS
    const sheetHeight = height - (glued ? TILE_FURNITURE : furniture + legendHeight(legend, paper, sheetWidth))
    const room = { w: columns * sheetWidth - (columns - 1) * OVERLAP, h: rows * sheetHeight - (rows - 1) * OVERLAP }
    const widest = room.w / geometry.width
    const y = Math.min(room.h / geometry.height, widest * (stretches ? TALLEST : 1))
    const x = (isRound(geometry) || hasTurnedShapes(geometry)) && !stretches ? y : Math.min(widest, y / FLATTEST)
    const sheets = (length: number, sheet: number): number =>
      Math.max(1, Math.ceil((length - OVERLAP - 0.01) / (sheet - OVERLAP)))
    return {
      flipped,
      x,
      y,
      sheetWidth,
      sheetHeight,
      columns: glued ? sheets(geometry.width * x, sheetWidth) : 1,
      rows: glued ? sheets(geometry.height * y, sheetHeight) : 1,
    }
  }
  const lying = laid(true)
  const standing = laid(false)
  // Height beyond a seat's width does not help a word to fit.
  const useful = ({ x, y }: ChartScale): number => x * Math.min(x, y)
  return useful(lying) >= useful(standing) ? lying : standing
}

/**
 * Width and height of a seat in millimetres: in a straight row, in a bent one, or of the given size in seat units (at a
 * table).
 */
export function seatSize(
  scale: Pick<ChartScale, "x" | "y">,
  at: "row" | "bend" | { w: number; h: number },
): { w: number; h: number } {
  const { w, h } = at === "row" ? { w: 0.94, h: 0.88 } : at === "bend" ? { w: 0.9, h: 0.74 } : at
  return { w: scale.x * w, h: scale.y * h }
}

/** The size in points of a seat's number, always smaller than the name; 0 = too small to print. */
export function labelSize({ w, h }: { w: number; h: number }): number {
  const size = Math.min(h * 0.2, w * 0.17) * POINTS_PER_MM
  return size >= SMALLEST_LABEL ? size : 0
}

/** The area of a seat for the name: beside the strip of the delegation, above the number. */
export const nameArea = ({ w, h }: { w: number; h: number }): NameArea => ({
  width: w * STRIP * 0.96,
  height: (labelSize({ w, h }) > 0 ? h * NAME_PART : h) * 0.94,
})
