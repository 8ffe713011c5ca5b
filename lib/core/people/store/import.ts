import { writeAudit } from "@/lib/core/audit/store"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices } from "@/lib/kernel/sheets/import"
import { inTransaction } from "@/lib/platform/db"
import type { ReadRefusal, SpreadsheetFile } from "@/lib/platform/xlsx"
import { plannedImport } from "../queries/import-preview"
import type { ImportPlan } from "../rules/import/plan"
import { watchGroups } from "./regrouped"
import { writeImport } from "./write-import"

export type ImportDone = {
  created: number
  updated: number
  unchanged: number
  errors: number
  groups: number
  renumbered: number
  /** Fields entered by hand that stay although the file differs. */
  handKept: number
}
export type ImportRefusal =
  | ReadRefusal
  | DraftRefusal
  | { readonly code: "import_changed_meanwhile" }
  | { readonly code: "nothing_to_import" }

export type ConfirmImport = {
  eventId: string
  file: SpreadsheetFile
  choices: ImportChoices | null
  /** The digest of the preview; null = do not compare (demo, command line). */
  digest: string | null
}

const doneOf = (plan: ImportPlan): ImportDone => ({
  created: plan.create.length,
  updated: plan.update.length,
  unchanged: plan.unchanged,
  errors: plan.errors,
  groups: plan.newGroups.length,
  renumbered: plan.renumber.length,
  handKept: plan.handKept,
})

/**
 * Imports what the preview showed. The file is read and compared again inside the transaction; refuses
 * `import_changed_meanwhile` when the result differs from the preview. Rows with errors are left out; everything else
 * is written together or not at all. Other refusals: those of the file, no_such_event, not_allowed, nothing_to_import.
 */
export const confirmImport = (actor: Actor, input: ConfirmImport): Promise<Outcome<ImportDone, ImportRefusal>> =>
  inTransaction<Outcome<ImportDone, ImportRefusal>>(async (tx) => {
    const opened = await openDraft(tx, actor, input.eventId, "people")
    if (!opened.ok) return opened
    const planned = await plannedImport(tx, actor, input.eventId, input.file, input.choices, input.digest === null)
    if (!planned.ok) return planned
    const { plan, digest } = planned.value
    if (input.digest !== null && input.digest !== digest) return refuse({ code: "import_changed_meanwhile" })
    const done = doneOf(plan)
    if (done.created + done.updated + done.renumbered === 0) {
      return refuse({ code: "nothing_to_import" })
    }
    if (done.updated > 0) await watchGroups(tx, actor, input.eventId)
    await writeImport(tx, actor, input.eventId, plan)
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "people.import",
      subject: { kind: "event", id: input.eventId, title: input.file.name.slice(0, 200) },
      after: { ...done, newGroups: plan.newGroups.map(({ name }) => name) },
    })
    return accept(done)
  })

/**
 * Imports a file without a preview, for the demo and the command line: everything as detected, all rows without errors.
 */
export const importRosterFile = (actor: Actor, eventId: string, bytes: Uint8Array, name: string) =>
  confirmImport(actor, { eventId, file: { name, bytes }, choices: null, digest: null })
