import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { participantsOf } from "@/lib/core/people/queries/participants"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview, SheetInfo } from "@/lib/kernel/sheets/import"
import { foundSheets } from "@/lib/kernel/sheets/import-sheets"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import type { ReadRefusal, SpreadsheetFile } from "@/lib/platform/xlsx"
import { HISTORY_NEEDED, HISTORY_SPECS, sessionOfSheet } from "../rules/rotation/import/fields"
import { type HistoryImportPlan, historyDigest, planHistoryImport } from "../rules/rotation/import/plan"
import { historyOf } from "./history"

export type HistoryReadRefusal =
  | ReadRefusal
  | { readonly code: "term_missing" }
  | { readonly code: "no_earlier_session" }
export type HistoryPreviewRefusal =
  | HistoryReadRefusal
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }

export type PlannedHistory = { sheets: SheetInfo[]; plan: HistoryImportPlan; digest: string }

/** Compares the file with the data in `tx`. Callers check permissions. */
export async function plannedHistory(
  tx: Tx,
  event: EventHead,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
): Promise<Outcome<PlannedHistory, HistoryReadRefusal>> {
  const { term, sessionOfTerm } = event.settings
  if (term === "") return refuse({ code: "term_missing" })
  if (sessionOfTerm === 1) return refuse({ code: "no_earlier_session" })
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const last = String(sessionOfTerm - 1)
  const sheets = foundSheets(
    read.value,
    choices?.sheets ?? null,
    HISTORY_SPECS,
    HISTORY_NEEDED,
    (table, headerRow) => sessionOfSheet(table, headerRow) || last,
  )
  const participants = await participantsOf(event.id, tx)
  const history = await historyOf(event, { tx })
  const situation = { participants, history, session: sessionOfTerm }
  const plan = planHistoryImport(read.value, sheets, choices?.resolutions ?? {}, situation)
  return accept({ sheets, plan, digest: historyDigest(plan) })
}

/**
 * Previews the import of seats from earlier sessions. Writes and keeps nothing. Refusals: those of the file,
 * no_such_event, not_allowed, term_missing, no_earlier_session.
 */
export async function previewHistory(
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
): Promise<Outcome<ImportPreview, HistoryPreviewRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "seating")) return refuse({ code: "not_allowed" })
  const planned = await plannedHistory(db(), access.event, file, choices)
  if (!planned.ok) return planned
  const { sheets, plan, digest } = planned.value
  return accept({ sheets, rows: plan.rows, digest })
}

/** previewHistory for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewHistory>) =>
  encodeOutcome(await previewHistory(...input))
