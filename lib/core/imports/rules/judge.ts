import type { FileNote } from "@/lib/kernel/file-note"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Table } from "@/lib/kernel/sheets/sheet"
import type { Columns, List, ValuesOf } from "../schema/list"
import type { Doubt, Preview, Timetable } from "../schema/preview"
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

/** Asks which reading of a file is right, if several are plausible. Until the answer, the sheets are those of the likeliest. */
export function settleEncoding(tables: readonly Table[], doubts: Doubts): readonly Table[] {
  const readings = tables[0]?.readings
  if (!readings) return tables
  const options = readings.map(({ encoding, sample }) => ({
    id: encoding,
    label: `${sample} (${encoding.toUpperCase()})`,
  }))
  // A command may read two files, and each needs its own answer.
  const key = `encoding:${fingerprint(options.map(({ label }) => label).join())}`
  const answer = doubts.ask({ key, code: "encoding", options, lasting: [] })
  return tables.map((table) => table.readings?.find(({ encoding }) => encoding === answer)?.table ?? table)
}

/** What a file would do, for a page and for a command alike. Refuses as `readList`. */
export async function judgeFile<Context, Declared extends Columns<Context>, Writes>(
  { list, context, judge }: Importer<Context, Declared, Writes>,
  file: { readonly name: string; readonly tables: readonly Table[] },
  doubts: Doubts,
): Promise<Outcome<{ writes: Writes; preview: Omit<Preview, "digest"> }>> {
  const read = readList(list, { ...file, tables: settleEncoding(file.tables, doubts) }, context, doubts)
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
