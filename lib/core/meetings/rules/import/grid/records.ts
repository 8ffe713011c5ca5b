import type { FileNote } from "@/lib/kernel/file-note"
import { clauses, listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { isRemark } from "@/lib/kernel/sheets/records"
import { cellName, isBlank, isFormula, saysNone, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { daysInText } from "@/lib/kernel/when/plain"
import { beginsTogether, kindOfTitle } from "../../../schema/kinds"
import { onlyNames } from "../../person-name"
import { isPlace } from "../../places"
import type { SheetContext } from "../by-values"
import type { SheetRecord } from "../schema"
import { timeBeside } from "../time-first"
import { type CellMeeting, meetingsIn } from "./cell-text"
import { type Label, together, whenLabel } from "./labels"
import { type Grid, gridAt, withoutSize } from "./layout"
import { SheetView } from "./sheet-view"
import { halfSlot, type Slot, slotsOf, slotText } from "./slots"

/** A meeting in one cell, with the labels of its row and column. */
type Piece = CellMeeting & {
  row: number
  column: number
  /** Where the text stands: merged cells share one place. */
  source: string
  label: Label
  slot: Slot | null
  people: readonly string[]
  places: readonly string[]
}

/** A row of the grid below its head. */
type Line = { row: number; label: Label }

/** What is written into a cell in which nothing takes place. */
const FREE = /^(?:空闲?|闲置|可用|可预[订约]|未(?:预订|使用|占用)|午休|休息|free|available|vacant)$/i

/** 3月6日（周六）会议安排 above the meetings of that day. */
const TITLE_BEHIND = /(?:会议)?(?:安排|日程)(?:表)?$/

/**
 * A place may stand in a cell of its own, beside its meeting under one heading, or below it in the same line of the grid. False
 * when it belongs to none.
 */
function isPlaceOfOther(pieces: Piece[], text: string, row: number, column: number, label: Label): boolean {
  if (!isPlace(text)) return false
  const same = JSON.stringify(label)
  // Pieces stand in the order of their rows: those further up are not looked at.
  let index = pieces.length - 1
  const isNext = (neighbour: Piece): boolean =>
    (neighbour.row === row && neighbour.column === column - 1) ||
    (neighbour.row === row - 1 && neighbour.column === column)
  while ((pieces[index]?.row ?? -1) >= row - 1 && !isNext(pieces[index] as Piece)) index -= 1
  const other = (pieces[index]?.row ?? -1) >= row - 1 ? pieces[index] : undefined
  if (!other || other.places.length > 0 || JSON.stringify(other.label) !== same) return false
  pieces[index] = { ...other, places: [text] }
  return true
}

class GridReader {
  readonly view: SheetView
  readonly records: SheetRecord[] = []
  readonly pieces: Piece[] = []
  readonly notes: FileNote[] = []
  /** A day in a row of its own. */
  private day: string | undefined
  private carried: (Label | null)[] = []

  constructor(
    readonly table: Table,
    readonly context: SheetContext,
    readonly isSpeaker: (text: string) => boolean,
    readonly read: WhenReader = context.when,
  ) {
    this.view = new SheetView(table, context)
  }

  /** What stands before a row. A blank label is the one above it, unless a higher one has changed. */
  labelOf(row: number, { left }: Grid): Label {
    let changed = false
    this.carried = left.map(({ column, kind }, index) => {
      const text = this.view.text(row, column)
      if (text === "") return changed ? null : (this.carried[index] ?? null)
      changed = true
      if (kind === "when") return this.view.when(row, column) ?? { clock: text }
      if (kind === "place") return { place: withoutSize(text) }
      return /^\d{1,2}$/.test(text) ? null : { [kind]: text }
    })
    const label = together(this.carried)
    return this.day !== undefined && label.day === undefined ? { ...label, day: this.day } : label
  }

  /** A row that is blank or one text: a day for the rows below, a label without meetings, or a remark. */
  isAside(row: number, grid: Grid): boolean {
    const filled = (this.table.rows[row] ?? []).flatMap((cell, column) => (isBlank(cell) ? [] : [column]))
    const [only = 0] = filled
    if (filled.length !== 1) return filled.length === 0
    const text = this.view.text(row, only)
    const kind = grid.left.find(({ column }) => column === only)?.kind
    if (kind === undefined && !isRemark(text)) return false
    const [titled, other] = isRemark(text) ? [] : daysInText(text)
    const label = whenLabel(text.replace(TITLE_BEHIND, ""), this.read) ?? (other ? null : whenLabel(titled, this.read))
    // "12:00-13:30 Lunch" across the whole grid.
    const timed = label === null && kind === "when" && !isRemark(text) ? timeBeside(text, this.read) : null
    if (timed) {
      const cells = { title: timed.rest, time: timed.time, day: together(this.carried).day ?? this.day ?? null }
      this.records.push({ row: row + 1, cell: cellName(row, only), cells })
      return true
    }
    if (label?.day !== undefined) {
      this.day = label.day
      this.carried = []
    } else if (label !== null || (kind !== "when" && !isRemark(text))) this.labelOf(row, grid)
    else this.records.push({ row: row + 1, cells: {}, alone: text })
    return true
  }

  /** The lines below a head, up to the next head. */
  linesOf(grid: Grid): { lines: Line[]; next: Grid | null } {
    const lines: Line[] = []
    const corner = grid.left.map(({ column }) => this.view.text(grid.head, column))
    for (let row = grid.body; row < this.table.rows.length; row++) {
      if (this.isAside(row, grid)) continue
      const texts = grid.left.map(({ column }) => this.view.text(row, column))
      const asHead = texts.every((text, index) => ["", corner[index]].includes(text))
      const next = asHead ? gridAt(this.view, row, grid.isGuessed && texts.some((text) => text !== "")) : null
      // Rooms below the meetings of a line are no head.
      const dated = next && [...next.columns.values()].some(({ day }) => day !== undefined)
      if (next && (dated || texts.some((text) => text !== ""))) return { lines, next }
      lines.push({ row, label: this.labelOf(row, grid) })
    }
    return { lines, next: null }
  }

  readGrid(grid: Grid): Grid | null {
    const { lines, next } = this.linesOf(grid)
    const cells = lines.flatMap(({ row, label }) =>
      [...grid.columns].map(([column, above]) => ({ row, column, label: together([above, label]) })),
    )
    const timed = cells.flatMap(({ label: { clock, half, day } }) => (clock === undefined ? [] : { clock, half, day }))
    const { slotOf, step } = slotsOf(timed, this.read)
    if (step !== null) this.notes.push({ code: "grid_step", data: { sheet: this.table.sheet, minutes: step } })
    for (const { row, column, label } of cells) {
      const { cell, source } = this.view.at(row, column)
      const text = textOf(cell).trim()
      if (text === "" || saysNone(text) || FREE.test(text)) continue
      const { clock, half, day } = label
      const slot = clock === undefined ? null : slotOf({ clock, half, day })
      const place = { row, column, source, label, slot }
      const around = { isPlaced: label.place !== undefined, isSpeaker: this.isSpeaker }
      const own = isFormula(cell) ? [] : meetingsIn(text, this.read, this.context.isRoom, around)
      if (isFormula(cell)) this.records.push({ row: row + 1, cells: { title: cell }, cell: cellName(row, column) })
      if (isPlaceOfOther(this.pieces, text, row, column, label)) continue
      for (const meeting of own)
        this.pieces.push({
          ...meeting,
          ...place,
          ...(meeting.half === "" ? {} : { label: { ...label, half: meeting.half, clock: undefined }, slot: null }),
          people: [label.who ?? "", meeting.scope].filter(Boolean),
          places: [meeting.room || (label.place ?? "")].filter(Boolean),
        })
    }
    return next
  }
}

/** Joins pieces that agree in everything but one thing. `join` returns null when two of them are not one meeting. */
function joined(
  pieces: readonly Piece[],
  keyOf: (piece: Piece) => readonly unknown[],
  join: (first: Piece, other: Piece) => Piece | null,
): Piece[] {
  const all: Piece[] = []
  const known = new Map<string, number>()
  for (const piece of pieces) {
    const key = JSON.stringify(keyOf(piece))
    const index = known.get(key)
    const before = index === undefined ? undefined : all[index]
    const merged = before && join(before, piece)
    if (merged && index !== undefined) all[index] = merged
    else {
      known.set(key, all.length)
      all.push(piece)
    }
  }
  return all
}

const united = (first: readonly string[], other: readonly string[]): string[] => [...new Set([...first, ...other])]
const dayIn = ({ label }: Piece): string => `${label.day ?? ""}|${label.half ?? ""}`

/** A file without merged cells repeats a lunch or a keynote under each room. Two workshops of one name are two. */
function isOneForAll({ title, speaker }: Piece): boolean {
  const kind = kindOfTitle(title, { followsCongressRules: false })
  return speaker !== "" || !beginsTogether(kind)
}

/**
 * One meeting may fill several cells: later times, further rooms, further people. Cells of different people with the same
 * meeting at the same time are one meeting.
 */
function meetingsOf(pieces: readonly Piece[]): Piece[] {
  const longer = joined(
    pieces,
    (piece) => [piece.title, piece.time, piece.note, piece.speaker, piece.label.day, piece.places, piece.people],
    (first, other) => {
      if (first.slot === null || other.slot === null) return null
      if (first.time !== "") return first.source === other.source ? first : null
      return first.slot.to === other.slot.from ? { ...first, slot: { from: first.slot.from, to: other.slot.to } } : null
    },
  )
  const wider = joined(
    longer,
    (piece) => [
      isOneForAll(piece) ? piece.speaker : piece.source,
      piece.title,
      piece.time,
      dayIn(piece),
      piece.slot,
      piece.people,
    ],
    (first, other) => ({ ...first, places: united(first.places, other.places) }),
  )
  return joined(
    wider,
    (piece) => [piece.title, piece.time, dayIn(piece), piece.slot, piece.places],
    (first, other) =>
      first.people.length > 0 && other.people.length > 0
        ? { ...first, people: united(first.people, other.people) }
        : null,
  )
}

/** Where nearly all cells hold names and nothing else, they say who is where. */
function withNames(pieces: readonly Piece[]): readonly Piece[] {
  const named = pieces.filter(({ title }) => onlyNames(title))
  if (named.length * 3 < pieces.length * 2) return pieces
  return pieces.map((piece) =>
    onlyNames(piece.title) ? { ...piece, people: united(piece.people, [piece.title]) } : piece,
  )
}

/**
 * The meetings of a grid as the rows of a list, each with the cell in which it stands. `isSpeaker`: whether a text beside a
 * title names its speakers. The notes say what the labels were taken to mean.
 */
export function readGrid(
  table: Table,
  first: Grid,
  context: SheetContext,
  isSpeaker: (text: string) => boolean,
): { records: SheetRecord[]; notes: FileNote[] } {
  const read = context.when
  const reader = new GridReader(table, context, isSpeaker)
  for (let grid: Grid | null = first; grid; ) grid = reader.readGrid(grid)
  const halves = new Map<string, string>()
  const records = meetingsOf(withNames(reader.pieces)).map((piece): SheetRecord => {
    const { label, slot, row, column } = piece
    const half = label.half ?? label.day
    const whole = piece.time === "" && label.clock === undefined ? halfSlot(half, read) : null
    if (whole) halves.set(slotText(whole), slotText(whole))
    const labelled = slot ? slotText(slot) : (label.clock ?? (whole ? slotText(whole) : null))
    const period = !/\d/.test(piece.time) ? null : (label.half ?? (slot ? (slot.from < 720 ? "上午" : "下午") : null))
    return {
      row: row + 1,
      cell: cellName(row, column),
      cells: {
        title: piece.title,
        day: label.day ?? null,
        time: piece.time || labelled,
        period,
        room: clauses(piece.places, officeLocale()) || null,
        scope: listed(piece.people, officeLocale()) || null,
        chair: piece.chair || null,
        speaker: piece.speaker || null,
        moderator: piece.moderator || null,
        description: piece.description || null,
        note: clauses([label.other, piece.note], "zh-CN") || null,
      },
    }
  })
  const notes = [...reader.notes]
  if (halves.size > 0)
    notes.push({ code: "grid_halves", data: { sheet: table.sheet, times: { list: [...halves.values()].sort() } } })
  if (first.unread.length > 0) notes.push({ code: "columns_unread", data: { columns: { list: first.unread } } })
  const all = [...reader.records, ...records].sort((a, b) => a.row - b.row)
  const blocks = new Map<number, number>()
  return {
    notes,
    records: all.map((record) => {
      const block = blocks.get(record.row) ?? 0
      blocks.set(record.row, block + 1)
      return block === 0 ? record : { ...record, block }
    }),
  }
}
