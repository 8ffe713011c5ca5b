import { z } from "zod"
import type { FileNote } from "@/lib/kernel/file-note"
import type { Interval } from "@/lib/kernel/interval"
import type { PlainValue } from "@/lib/kernel/sentence"

/**
 * Shared by all imports (people, venues, schedule): the preview shown before anything is written, and the user's
 * choices. The browser keeps the file and sends it again with the choices; the server stores nothing in between.
 */
export type Severity = "error" | "warning" | "note"
/**
 * `field` null: the problem concerns the whole row. The text is the message `import.problems.<code>` with `data` as
 * arguments.
 */
export type CellProblem = {
  field: string | null
  code: string
  severity: Severity
  data?: Readonly<Record<string, PlainValue>>
}
export type FieldChange = { field: string; from: string; to: string }
/** A field entered by hand since the last import, here → file. It stays unless the file's value is `taken`. */
export type HandChange = FieldChange & { readonly taken: boolean }
/** `skipped`: a row that is nothing of the kind imported, e.g. a remark below the list. */
export type RowStatus = "create" | "update" | "unchanged" | "error" | "skipped"
export type Candidate = { id: string; label: string }

/** What a row was read as: its times, and the room and people that were recognised, as words. */
export type ReadRow = { times: readonly Interval[]; room: string; people: string }

/**
 * One row of the file. `sheet` is the index of its sheet, `row` the row number shown in the spreadsheet, `block` its part
 * where a sheet has the same columns side by side. Blank cells are left out.
 */
export type PreviewRow = {
  sheet: number
  row: number
  block?: number
  /** From 1 for the further entries of a row that has several. */
  part?: number
  /** Its cell (C5), where each cell is an entry. */
  cell?: string
  status: RowStatus
  cells: Readonly<Record<string, string>>
  problems: readonly CellProblem[]
  changes: readonly FieldChange[]
  /** What was entered by hand since the last import and differs from the file. */
  byHand?: readonly HandChange[]
  /**
   * Cells that are stored differently from how they are written, e.g. without spaces in a name or with half-width
   * digits.
   */
  readAs?: Readonly<Record<string, string>>
  /** For rows that are meetings. Worded in the zone of the event. */
  read?: ReadRow
  /** Possible matches when the row is ambiguous. The user picks one of them or "new". */
  candidates?: readonly Candidate[]
  /** The candidate that is taken unless the user picks another. */
  proposed?: string
}

/** The user's choices for one sheet. `kind` says what its rows are (a category of people, "rooms", …). */
const sheetChoice = z.object({
  index: z.number().int().min(0).max(100),
  include: z.boolean(),
  kind: z.string().max(40),
  /** 0 = first row of the sheet; -1 = none found. */
  headerRow: z.number().int().min(-1).max(20_000),
  mapping: z.record(z.string().max(40), z.number().int().min(0).max(500)),
})
export type SheetChoice = z.output<typeof sheetChoice>

export const importChoices = z.object({
  sheets: z.array(sheetChoice).max(100),
  /** `rowKey` → id of the chosen candidate, or "new". */
  resolutions: z.record(z.string().max(40), z.string().max(64)).default({}),
})
export type ImportChoices = z.output<typeof importChoices>

type RowPlace = Pick<PreviewRow, "sheet" | "row" | "block" | "part">

/** The key of a row in `resolutions`. */
export const rowKey = (row: RowPlace): string =>
  `${row.sheet}:${row.row}${row.block ? `:${row.block}` : ""}${row.part ? `.${row.part}` : ""}`

/** The choice in `resolutions` that the file's value counts (FROM_FILE) for a field entered by hand; without a field: for all. */
export const takeKey = (row?: RowPlace, field = ""): string => (row ? `take:${rowKey(row)}:${field}` : "take:all")
export const isTakeKey = (key: string): boolean => key.startsWith("take:")
export const [FROM_FILE, FROM_HERE] = ["file", "here"] as const

/** Whether the file's value counts for a field entered by hand: as said for the field, else as said for all. */
export const isTaken = (resolutions: Readonly<Record<string, string>>, row: RowPlace, field: string): boolean =>
  (resolutions[takeKey(row, field)] ?? resolutions[takeKey()]) === FROM_FILE

/** A sheet with its first rows as text, so that the user can choose the header and the columns. */
export type SheetInfo = SheetChoice & {
  name: string
  rowCount: number
  hidden: boolean
  head: readonly (readonly string[])[]
  unmapped: readonly { column: number; header: string }[]
}

export type ImportPreview = {
  /** What was assumed about the file, or left out of it. */
  notes?: readonly FileNote[]
  /** The zone in which the times of `read` are worded. */
  zone?: string
  sheets: readonly SheetInfo[]
  rows: readonly PreviewRow[]
  /**
   * Digest of everything that would be written. The confirmation sends it back, so that only what was previewed is
   * written.
   */
  digest: string
}

/** The fields that the preview shows: those with a column, and whatever was read from a sheet without a header. */
export function fieldsShown({ sheets, rows }: Pick<ImportPreview, "sheets" | "rows">): Set<string> {
  const included = sheets.filter(({ include }) => include)
  const headless = new Set(
    included.flatMap(({ index, headerRow, head }) => (headerRow < 0 && head.length > 0 ? [index] : [])),
  )
  return new Set([
    ...included.flatMap(({ mapping }) => Object.keys(mapping)),
    ...rows.flatMap(({ sheet, cells }) => (headless.has(sheet) ? Object.keys(cells) : [])),
  ])
}

export const HEAD_ROWS = 15
const HEAD_COLUMNS = 60

/** The first rows of a sheet as short texts. */
export const headOf = (rows: readonly (readonly unknown[])[], text: (cell: unknown) => string): string[][] =>
  rows.slice(0, HEAD_ROWS).map((row) => row.slice(0, HEAD_COLUMNS).map((cell) => text(cell).slice(0, 40)))

export const hasErrors = (problems: readonly CellProblem[]): boolean =>
  problems.some((problem) => problem.severity === "error")
