import type { FileNote } from "@/lib/kernel/file-note"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Table } from "@/lib/kernel/sheets/sheet"
import type { Columns, List, ValuesOf } from "../schema/list"
import { type Doubt, KEYS, type Preview, type Timetable } from "../schema/preview"
import type { Doubts } from "./doubts"
import { readList } from "./read-list"
import type { ImportRow } from "./row"

/**
 * `writes`: plain values, which the noun saves. `notes`: what the user should know before, such as what will be missed later. `others`:
 * how many records change that have no row. `removed`: how many of those are taken off the list.
 */
export type Judged<Writes> = {
  readonly writes: Writes
  readonly notes: readonly FileNote[]
  readonly others?: number
  readonly removed?: number
  readonly timetable?: Timetable
}

/** Puts a doubt about the whole file. Undefined while it is open. */
export type Ask = (doubt: Doubt) => string | undefined

/** A list with what it knows of the office at this moment. Its noun has checked the right. */
export type Importer<Context, Declared extends Columns<Context>, Writes> = {
  readonly list: List<Context, Declared>
  readonly context: Context
  /** Finds each row's record, and settles every row that is not stopped. `gone`: as `readList` gives them. */
  judge(
    rows: readonly ImportRow<ValuesOf<Declared>>[],
    ask: Ask,
    gone: readonly ImportRow<ValuesOf<Declared>>[],
  ): Promise<Judged<Writes>> | Judged<Writes>
}

/** States the encoding of a text file and offers the others. Whoever reads the file passes the answer to `readTables`. */
function stateEncoding(tables: readonly Table[], doubts: Doubts): void {
  const decoding = tables[0]?.decoding
  if (!decoding) return
  const options = decoding.samples.map(({ encoding, text }) => ({
    id: encoding,
    label: `${text} (${encoding.toUpperCase()})`,
  }))
  doubts.ask({ key: KEYS.encoding, code: "encoding", options, assumed: decoding.encoding, lasting: [] })
}

/** What a file would do, for a page and for a command alike. Refuses as `readList`. */
export async function judgeFile<Context, Declared extends Columns<Context>, Writes>(
  { list, context, judge }: Importer<Context, Declared, Writes>,
  file: { readonly name: string; readonly tables: readonly Table[] },
  doubts: Doubts,
): Promise<Outcome<{ writes: Writes; preview: Omit<Preview, "digest"> }>> {
  stateEncoding(file.tables, doubts)
  const read = readList(list, file, context, doubts)
  if (!read.ok) return read
  const {
    writes,
    notes,
    others = 0,
    removed,
    timetable,
  } = await judge(read.value.records, (doubt) => doubts.ask(doubt), read.value.gone)
  return accept({ writes, preview: { ...read.value.preview(notes), others, removed, ...(timetable && { timetable }) } })
}
