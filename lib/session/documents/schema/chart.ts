import type { DocumentHead, PaperSize } from "../schema"

export const PATTERNS = ["plain", "hatch", "dots", "cross", "bars", "back", "open", "check", "posts"] as const
type Pattern = (typeof PATTERNS)[number]

/** The look of a delegation's or zone's seats: a colour, and a pattern for black-and-white printing. */
export type SeatLookOnPaper = {
  fill: string
  line: string
  ink: string
  pattern: Pattern
  label: string
  abbreviation: string
  count: string
}

/** In millimetres from the top left corner of the drawing. */
type Box = { x: number; y: number; w: number; h: number }

export type ChartSeat = Box & {
  label: string
  /** Long names have several lines. `plain`: one line of nothing but Chinese characters. */
  name: string
  plain: boolean
  /** Size of the name in points, and how far it is condensed (1 = not). */
  size: number
  narrow: number
  /** The name is hard to read at this size, so the guest list repeats it. */
  isSmall?: boolean
  /** What tells namesakes apart, below the name, with its size in points. */
  addition?: { text: string; size: number }
  /** In a meeting called by unit: the whole unit below the name, in one line or several, with its size in points. */
  unit?: { text: string; size: number }
  /** Index into `looks`; -1 = empty. */
  look: number
  /** Degrees clockwise. */
  turn: number
  blocked: boolean
  accessible: boolean
}

/** One sheet of the drawing: its position, and the indexes of its seats. */
export type ChartTile = Box & { column: number; row: number; seats: readonly number[]; title: string }

export type SeatChartDocument = {
  head: DocumentHead
  paper: PaperSize
  flipped: boolean
  width: number
  height: number
  /** Size of the seat's number in points; 0 = not printed. */
  labelSize: number
  stage: (Box & { name: string }) | null
  lectern: (Box & { name: string }) | null
  doors: readonly { x: number; y: number; name: string; align: "left" | "right" | "center" }[]
  rowMarks: readonly { x: number; y: number; label: string }[]
  sectionMarks: readonly { x: number; y: number; name: string }[]
  tables: readonly (Box & { turn: number; round: boolean; main: boolean; label: string; size: number })[]
  fixtures: readonly (Box & { turn: number; kind: string; name: string; size: number })[]
  zones: readonly (Box & { turn: number; kind: "stage" | "area"; name: string; size: number })[]
  seats: readonly ChartSeat[]
  /** Full names by table or row, printed after the plan. Empty unless a name or a unit is too small to read. */
  guests: readonly (readonly { seat: string; name: string }[])[]
  looks: readonly SeatLookOnPaper[]
  /** Text of the legend; "" when the hall has no such seat. */
  accessible: string
  blocked: string
  /** Names the parts of the hall that are left out because nobody sits there. */
  notDrawn: string
  /** One tile: everything on one page. Several: sheets to be glued, with `overlap` millimetres shared by neighbours. */
  tiles: readonly ChartTile[]
  columns: number
  rows: number
  overlap: number
  howToGlue: string
}
