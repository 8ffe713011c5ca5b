import { type ImportInput, type Planned, planImport, readImportTables } from "@/lib/core/imports/queries/plan"
import type { Ask, Judged } from "@/lib/core/imports/rules/judge"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { leaderOrderFor, loadGoneIds } from "@/lib/core/rank/queries/leaders"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { type Book, readBook } from "../rules/book-entries"
import { type BookRow, hasUnitHeadings, PHONE_BOOK } from "../rules/book-list"
import { type BookSituation, type BookWrites, planPhoneBook } from "../rules/book-plan"
import { PHONE_LIST } from "../rules/import-lists"
import { directorySituation } from "./import-situation"
import { officeDay } from "./today"
import { unitsFor } from "./units"

async function loadBookSituation(tx: Tx, actor: Actor, { entries, unitRows }: Book): Promise<BookSituation> {
  const situation = await directorySituation(tx, actor, entries)
  const now = clock.now()
  const order = await leaderOrderFor(actor, now, tx)
  const knownIds = situation.officePeople.map(({ id }) => id)
  const ordered = await tx.unit.findMany({ where: { position: { not: null } }, orderBy: { position: "asc" } })
  return {
    ...situation,
    storedUnits: new Map((unitRows.length > 0 ? await unitsFor(actor, tx) : []).map((unit) => [unit.name, unit])),
    unitOrder: ordered.map(({ name }) => name),
    leaders: {
      state: order?.state ?? "proposed",
      leaders: order?.leaders ?? [],
      mayConfirm: order?.mayConfirm ?? false,
      goneIds: await loadGoneIds(await officeDay(now, tx), knownIds, tx),
    },
  }
}

/** Compares a phone list with the directory as stored in `tx`. Refusals: not_allowed, and as `planImport`. */
export async function plannedPeople(tx: Tx, actor: Actor, input: ImportInput): Promise<Outcome<Planned<BookWrites>>> {
  if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
  const tables = await readImportTables(input)
  if (!tables.ok) return tables
  async function judge(rows: readonly BookRow[], ask: Ask): Promise<Judged<BookWrites>> {
    const book = readBook(rows)
    return planPhoneBook(book, await loadBookSituation(tx, actor, book), ask)
  }
  const context = { groups: [], hasGroups: false }
  return tables.value.some(hasUnitHeadings)
    ? planImport(tx, { context, list: PHONE_BOOK, judge }, input, tables.value)
    : planImport(tx, { context, list: PHONE_LIST, judge: (rows, ask) => judge(rows, ask) }, input, tables.value)
}

/** What importing a phone list would do. Refuses as `plannedPeople`. */
export async function previewPeople(actor: Actor, input: ImportInput): Promise<Outcome<Preview>> {
  const planned = await plannedPeople(db(), actor, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** `previewPeople` for the way to the browser. */
export const encodedPeoplePreview = async (...input: Parameters<typeof previewPeople>) =>
  encodeOutcome(await previewPeople(...input))
