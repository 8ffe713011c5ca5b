import { createHash } from "node:crypto"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { aside } from "@/lib/platform/aside"
import type { Tx } from "@/lib/platform/db"
import type { ReadRefusal, SpreadsheetFile } from "@/lib/platform/xlsx"
import { Doubts } from "../rules/doubts"
import { type Importer, judgeFile } from "../rules/judge"
import type { Columns, List } from "../schema/list"
import { type Answers, KEYS, type Preview } from "../schema/preview"

export type ImportInput = { readonly file: SpreadsheetFile; readonly answers: Answers }

/** `lasting`: the answers to remember, and with null those to forget. */
export type Planned<Writes> = {
  readonly list: Pick<List<never>, "name" | "action">
  /** Where several records have such a list each, the id under which its past imports are found instead of its name. */
  readonly owner?: string
  readonly preview: Preview
  readonly writes: Writes
  readonly lasting: ReadonlyMap<string, string | null>
}

/** The sheets of a file, in the encoding that the user has chosen, if any. */
export const readImportTables = ({ file, answers }: ImportInput): Promise<Outcome<Table[], ReadRefusal>> =>
  aside("readTables", file, { passBigSheets: true, encoding: answers[KEYS.encoding] })

/** What importing a file would do to the records as `tx` has them. `opened`: its sheets, if it is no spreadsheet. Refusals: those of the file, too_many_records. */
export async function planImport<Context, Declared extends Columns<Context>, Writes>(
  tx: Tx,
  importer: Importer<Context, Declared, Writes>,
  { file, answers }: ImportInput,
  opened?: readonly Table[],
): Promise<Outcome<Planned<Writes>>> {
  const { list } = importer
  const tables = opened ? accept(opened) : await readImportTables({ file, answers })
  if (!tables.ok) return tables
  const earlier = await tx.importAnswer.findMany({ where: { list: list.name } })
  const doubts = new Doubts(answers, new Map(earlier.map(({ question, answer }) => [question, answer])))
  const read = await judgeFile(importer, { name: file.name, tables: tables.value }, doubts)
  if (!read.ok) return read
  const { writes, preview } = read.value
  const digest = createHash("sha256").update(JSON.stringify(writes)).digest("hex")
  return accept({ list, preview: { ...preview, digest }, writes, lasting: doubts.lasting() })
}
