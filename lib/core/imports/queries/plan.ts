import { createHash } from "node:crypto"
import type { FileNote } from "@/lib/kernel/file-note"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import type { Tx } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { Doubts } from "../rules/doubts"
import { readList } from "../rules/read-list"
import type { ImportRow } from "../rules/row"
import type { Columns, List, ValuesOf } from "../schema/list"
import type { Answers, Preview } from "../schema/preview"

export type ImportInput = { readonly file: SpreadsheetFile; readonly answers: Answers }

/** `writes`: plain values, which the noun saves. `notes`: what the user should know before, such as what will be missed later. */
type Judged<Writes> = { readonly writes: Writes; readonly notes: readonly FileNote[] }

/** A list with what it knows of the office at this moment. Its noun has checked the right. */
export type Importer<Context, Declared extends Columns<Context>, Writes> = {
  readonly list: List<Context, Declared>
  readonly context: Context
  /** Finds each row's record, and settles every row that is not stopped. */
  judge(rows: readonly ImportRow<ValuesOf<Declared>>[]): Promise<Judged<Writes>>
}

/** `lasting`: the answers to remember, and with null those to forget. */
export type Planned<Writes> = {
  readonly list: Pick<List<never>, "name" | "action">
  readonly preview: Preview
  readonly writes: Writes
  readonly lasting: ReadonlyMap<string, string | null>
}

/** What importing a file would do to the records as `tx` has them. Refusals: those of the file, too_many_records. */
export async function planImport<Context, Declared extends Columns<Context>, Writes>(
  tx: Tx,
  { list, context, judge }: Importer<Context, Declared, Writes>,
  { file, answers }: ImportInput,
): Promise<Outcome<Planned<Writes>>> {
  const tables = await aside("readTables", file, { passBigSheets: true })
  if (!tables.ok) return tables
  const earlier = await tx.importAnswer.findMany({ where: { list: list.name } })
  const doubts = new Doubts(answers, new Map(earlier.map(({ question, answer }) => [question, answer])))
  const read = readList(list, { name: file.name, tables: tables.value }, context, doubts)
  if (!read.ok) return read
  const { writes, notes } = await judge(read.value.records)
  const digest = createHash("sha256").update(JSON.stringify(writes)).digest("hex")
  return accept({ list, preview: { ...read.value.preview(notes), digest }, writes, lasting: doubts.lasting() })
}
