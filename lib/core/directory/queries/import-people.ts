import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Judged } from "@/lib/core/imports/rules/judge"
import type { Preview } from "@/lib/core/imports/schema/preview"
import type { PersonRow } from "@/lib/core/people/rules/import/columns"
import { entriesOf } from "@/lib/core/people/rules/import/entry"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { PHONE_LIST } from "../rules/import-lists"
import { type DirectoryWrite, planPhoneList } from "../rules/import-plan"
import { directorySituation } from "./import-situation"

/** Compares a phone list with the directory as stored in `tx`. Refusals: not_allowed, and as `planImport`. */
export async function plannedPeople(
  tx: Tx,
  actor: Actor,
  input: ImportInput,
): Promise<Outcome<Planned<DirectoryWrite[]>>> {
  if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
  async function judge(rows: readonly PersonRow[]): Promise<Judged<DirectoryWrite[]>> {
    const entries = entriesOf(rows, { category: "DEPUTY" })
    return planPhoneList(entries, await directorySituation(tx, actor, entries))
  }
  return planImport(tx, { list: PHONE_LIST, context: { groups: [], hasGroups: false }, judge }, input)
}

/** What importing a phone list would do. Refuses as `plannedPeople`. */
export async function previewPeople(actor: Actor, input: ImportInput): Promise<Outcome<Preview>> {
  const planned = await plannedPeople(db(), actor, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** `previewPeople` for the way to the browser. */
export const encodedPeoplePreview = async (...input: Parameters<typeof previewPeople>) =>
  encodeOutcome(await previewPeople(...input))
