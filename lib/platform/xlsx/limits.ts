import type { Refusal } from "@/lib/kernel/outcome"

export const MAX_FILE_BYTES = 10 * 1024 * 1024
export const MAX_UNPACKED_BYTES = 50 * 1024 * 1024
/** The text of a Word document with its markup. The library that reads it needs about eighty times as much memory. */
export const MAX_WORD_BYTES = 4 * 1024 * 1024
/** The work for each tag of a web page grows with the tags that are open. */
export const MAX_HTML_DEPTH = 200
/** Files that are imported at once, by themselves or in zips. Together they keep the limits of one file. */
export const MAX_BATCH_FILES = 200
export const MAX_SHEETS = 20
export const MAX_ROWS = 20_000
export const MAX_COLUMNS = 200
export const MAX_CELL_CHARACTERS = 32_767

/** In all sheets together. */
export const MAX_CELLS = 1_000_000

/** Why a file could not be read. Each code has its sentence in refusals.json. */
export type ReadRefusal = Refusal<
  | "file_too_big"
  | "file_unpacks_too_big"
  | "file_encrypted"
  | "file_old_document"
  | "document_too_long"
  | "file_not_a_spreadsheet"
  | "file_broken"
  | "file_empty"
  | "too_many_sheets"
  | "too_many_rows"
  | "too_many_columns"
  | "too_many_cells"
  | "cell_too_long"
>

/** Thrown inside the reader; `readTables` turns it into a refusal. */
export class Unreadable extends Error {
  constructor(readonly refusal: ReadRefusal) {
    super(refusal.code)
  }
}

export const unreadable = (refusal: ReadRefusal): never => {
  throw new Unreadable(refusal)
}

export function checkPlace(sheet: string, row: number, column: number): void {
  if (row > MAX_ROWS) unreadable({ code: "too_many_rows", sheet, row, limit: MAX_ROWS })
  if (column > MAX_COLUMNS) unreadable({ code: "too_many_columns", sheet, row, limit: MAX_COLUMNS })
}

export function checkText(sheet: string, row: number, text: string): string {
  if (text.length > MAX_CELL_CHARACTERS) unreadable({ code: "cell_too_long", sheet, row, limit: MAX_CELL_CHARACTERS })
  return text
}

/**
 * What the sheets of one file hold together. A workbook keeps each text once and may name it in a million cells: it
 * counts in each of them.
 */
export class Allowance {
  #cells = 0
  #characters = 0

  take(cells: number, characters = 0): void {
    this.#cells += cells
    this.#characters += characters
    if (this.#cells > MAX_CELLS) unreadable({ code: "too_many_cells", limit: MAX_CELLS })
    if (this.#characters > MAX_UNPACKED_BYTES)
      unreadable({ code: "file_unpacks_too_big", limitMb: MAX_UNPACKED_BYTES / 1048576 })
  }
}
