import { type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Judged } from "@/lib/core/imports/rules/judge"
import type { Answers, Preview } from "@/lib/core/imports/schema/preview"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { readDocumentLines, type SpreadsheetFile } from "@/lib/platform/xlsx"
import {
  DOCUMENTS,
  type DocumentRow,
  type NewDocument,
  planDocuments,
  type ReadDocument,
  tableOfDocuments,
} from "../rules/documents"
import { itemOfLines, type ReadItem } from "../rules/from-document"
import { ITEM_LIMITS } from "../schema/item"
import { deputiesOf } from "./deputies"
import { atDesk, suggestionSettingsOf } from "./desk"
import { HANDED_IN } from "./filters"
import { intakeOf, readItems } from "./items"

/** `name`: under this the files are listed among past imports. */
export type DocumentsInput = {
  readonly intakeId: string
  readonly name: string
  readonly files: readonly SpreadsheetFile[]
  readonly answers: Answers
}

async function itemOfFile(file: SpreadsheetFile): Promise<Outcome<ReadItem>> {
  const lines = await readDocumentLines(file)
  if (!lines.ok) return lines
  const length = lines.value.reduce((sum, line) => sum + line.length, 0)
  if (length > 2 * ITEM_LIMITS.text)
    return refuse({ code: "suggestion_file_too_long", length, most: 2 * ITEM_LIMITS.text })
  return accept(itemOfLines(lines.value))
}

/** What a Word file says, for the form. Nothing is stored. Refusals: not_allowed, and those of the reader of files. */
export const readItemFile = async (actor: Actor, file: SpreadsheetFile): Promise<Outcome<ReadItem>> =>
  (await atDesk(actor)) ? itemOfFile(file) : refuse({ code: "not_allowed" })

/** What each file says. It may take seconds, so it comes before any transaction. Refuses not_allowed. */
export async function readDocuments(actor: Actor, files: readonly SpreadsheetFile[]): Promise<Outcome<ReadDocument[]>> {
  if (!(await atDesk(actor))) return refuse({ code: "not_allowed" })
  const documents: ReadDocument[] = []
  for (const file of files) documents.push({ name: file.name, item: await itemOfFile(file) })
  return accept(documents)
}

/** Compares documents with the items as stored in `tx`. The caller has checked the right. Refuses no_such_intake. */
export async function plannedDocuments(
  tx: Tx,
  { intakeId, name, answers }: DocumentsInput,
  documents: readonly ReadDocument[],
  now: Date,
): Promise<Outcome<Planned<NewDocument[]>>> {
  const row = await tx.suggestionIntake.findUnique({ where: { id: intakeId } })
  if (!row) return refuse({ code: "no_such_intake" })
  const intake = intakeOf(row)
  const atHand = { intake: { year: intake.year }, OR: [HANDED_IN, { state: "draft", enteredBy: { not: "" } }] }
  const judge = async (rows: readonly DocumentRow[]): Promise<Judged<NewDocument[]>> =>
    planDocuments(rows, documents, {
      intake,
      deputies: await deputiesOf(tx, intake, now),
      items: await readItems(tx, atHand),
      numbered: await tx.suggestion.findMany({
        where: { intakeId, number: { not: "" } },
        select: { kind: true, number: true, title: true },
      }),
      longestText: (await suggestionSettingsOf(tx)).longestText,
    })
  const file = { name, bytes: new Uint8Array() }
  const tables = [tableOfDocuments(documents)]
  const planned = await planImport(tx, { list: DOCUMENTS, context: null, judge }, { file, answers }, tables)
  // The user has sent no sheet, and so has none to choose.
  return planned.ok ? accept({ ...planned.value, preview: { ...planned.value.preview, sheets: [] } }) : planned
}

/** What importing Word files would do. Refuses as `readDocuments` and `plannedDocuments`. */
export async function previewDocuments(actor: Actor, input: DocumentsInput, now: Date): Promise<Outcome<Preview>> {
  const documents = await readDocuments(actor, input.files)
  const planned = documents.ok ? await plannedDocuments(db(), input, documents.value, now) : documents
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewDocuments for the way to the browser. */
export const encodedDocumentsPreview = async (...input: Parameters<typeof previewDocuments>) =>
  encodeOutcome(await previewDocuments(...input))
