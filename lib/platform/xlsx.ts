import { encodingNamed } from "@/lib/kernel/decoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { storable } from "@/lib/kernel/storable"
import { Allowance, MAX_FILE_BYTES, type ReadRefusal, Unreadable, unreadable } from "./xlsx/limits"
import { storableTable } from "./xlsx/storable-table"
import { readText } from "./xlsx/text"
import { readWorkbook, relationsOf } from "./xlsx/workbook"
import { readWorksheet } from "./xlsx/worksheet"
import { openZip, type Zip } from "./xlsx/zip"

export type { ReadRefusal } from "./xlsx/limits"
export { type SheetToWrite, writeWorkbook } from "./xlsx/write"
export type SpreadsheetFile = { name: string; bytes: Uint8Array }

const startsWith = (bytes: Uint8Array, ...first: number[]): boolean =>
  first.every((byte, index) => bytes[index] === byte)
const isZip = (bytes: Uint8Array): boolean => startsWith(bytes, 0x50, 0x4b)
const isCompoundFile = (bytes: Uint8Array): boolean => startsWith(bytes, 0xd0, 0xcf, 0x11, 0xe0)
/** The records of an old workbook without a compound file around them, as small export libraries write them. */
const isBareWorkbook = (bytes: Uint8Array): boolean =>
  [0, 2, 4, 8].some((version) => startsWith(bytes, 0x09, version)) && (bytes[2] ?? 0) <= 0x10 && bytes[3] === 0

const isWord = (zip: Zip): boolean => [...zip.names].some((part) => /^word\/document\d*\.xml$/.test(part))

type ReadOptions = {
  /** A sheet of an .xlsx with too many rows or columns comes empty, with its refusal, so that the others can be read. */
  readonly passBigSheets?: boolean
  /** What the user has named as the encoding of a text file. An unknown name has no effect. */
  readonly encoding?: string | undefined
}

function sheetsOfWorkbook(zip: Zip, { passBigSheets }: ReadOptions): Table[] {
  const book = readWorkbook(zip)
  const allowance = new Allowance()
  const parts = new Set<string>()
  return book.sheets.map(({ name, path, hidden }) => {
    // Each sheet has a part of its own.
    if (parts.has(path)) return unreadable({ code: "file_broken" })
    parts.add(path)
    const xml = zip.read(path)
    if (xml === null) return unreadable({ code: "file_broken" })
    try {
      const links = relationsOf(zip, path)
      return {
        ...readWorksheet(xml, name, book, allowance, (id) => links.get(id)?.target),
        ...(hidden ? { hidden } : {}),
      }
    } catch (error) {
      const isBig = error instanceof Unreadable && ["too_many_rows", "too_many_columns"].includes(error.refusal.code)
      if (!isBig || !passBigSheets) throw error
      return { sheet: name, rows: [], refusal: error.refusal }
    }
  })
}

/** The libraries for Word and for old workbooks are loaded by the first file that needs them. */
async function tablesOf({ name, bytes }: SpreadsheetFile, options: ReadOptions): Promise<Table[]> {
  if (bytes.byteLength === 0) return unreadable({ code: "file_empty" })
  if (bytes.byteLength > MAX_FILE_BYTES) return unreadable({ code: "file_too_big", limitMb: MAX_FILE_BYTES / 1048576 })
  if (isCompoundFile(bytes)) return (await import("./xlsx/compound-file")).readCompoundFile(bytes)
  if (isBareWorkbook(bytes)) return (await import("./xlsx/old-workbook")).readOldWorkbook(bytes)
  const title = name.replace(/^.*[\\/]/, "").replace(/\.\w+$/, "")
  if (!isZip(bytes)) return readText(bytes, title, encodingNamed(options.encoding))
  const zip = openZip(bytes)
  return isWord(zip) ? (await import("./xlsx/word")).readWord(zip, title) : sheetsOfWorkbook(zip, options)
}

/**
 * The one reader of every import: a workbook of Excel or WPS of any age, the tables of a .docx or of a web page, separated
 * values, or pasted text. Returns one table per sheet with plain cells (lib/kernel/sheets/sheet.ts). The content tells the format;
 * the name only titles a sheet that has none. A file that cannot be read completely within xlsx/limits.ts is refused.
 */
export async function readTables(
  file: SpreadsheetFile,
  options: ReadOptions = {},
): Promise<Outcome<Table[], ReadRefusal>> {
  try {
    const tables = (await tablesOf(file, options)).map(storableTable)
    return tables.some((table) => table.rows.length > 0 || table.refusal)
      ? accept(tables)
      : refuse({ code: "file_empty" })
  } catch (error) {
    if (error instanceof Unreadable) return refuse(error.refusal)
    throw error
  }
}

/** The paragraphs of a Word document (.docx) and of its table cells, in their order. Any other file is refused as `file_not_a_document`. */
export async function readDocumentLines({ bytes }: SpreadsheetFile): Promise<Outcome<string[]>> {
  try {
    if (bytes.byteLength === 0) return refuse({ code: "file_empty" })
    if (bytes.byteLength > MAX_FILE_BYTES) return refuse({ code: "file_too_big", limitMb: MAX_FILE_BYTES / 1048576 })
    const zip = isZip(bytes) ? openZip(bytes) : null
    if (!zip || !isWord(zip)) return refuse({ code: "file_not_a_document" })
    const lines = (await (await import("./xlsx/word")).readWordLines(zip)).map(storable)
    return lines.length > 0 ? accept(lines) : refuse({ code: "file_empty" })
  } catch (error) {
    if (error instanceof Unreadable) return refuse(error.refusal)
    throw error
  }
}

/** The same files as lines of text, with tabs between cells and without blank lines. A Word file keeps the paragraphs around its tables. */
export async function readLines(file: SpreadsheetFile): Promise<Outcome<string[], ReadRefusal>> {
  const tables = await readTables(file)
  if (!tables.ok) return tables
  const zip = isZip(file.bytes) ? openZip(file.bytes) : null
  const rows =
    zip && isWord(zip)
      ? await (await import("./xlsx/word")).readWordRows(zip)
      : tables.value.flatMap(({ rows: cells, lines }) =>
          lines && !/\.csv$/i.test(file.name) ? lines.map((line) => [line]) : cells.map((row) => row.map(textOf)),
        )
  const oneLine = (cell: string): string => storable(cell).replace(/[\r\n]+/g, " ")
  return accept(rows.map((cells) => cells.map(oneLine).join("\t").trimEnd()).filter((line) => line !== ""))
}
