import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import type { FileNote } from "@/lib/kernel/file-note"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview, SheetInfo } from "@/lib/kernel/sheets/import"
import { aside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import type { ReadRefusal, SpreadsheetFile } from "@/lib/platform/xlsx"
import { planDigest } from "../rules/import/digest"
import { notesOfPeople } from "../rules/import/notes"
import { type ImportPlan, namesIn, planImport } from "../rules/import/plan"
import { chosenSheets, guessSheets } from "../rules/import/sheets"
import { situationOf } from "./situation"

export type PeoplePreview = ImportPreview & {
  newGroups: { name: string; shortName: string; rows: number }[]
  missing: { id: string; label: string }[]
  renumbered: number
  /** How many change delegation in a published event, and how many of them have a seat at a meeting to come. */
  regrouped: { count: number; seated: number }
}
export type PreviewRefusal = ReadRefusal | { readonly code: "no_such_event" } | { readonly code: "not_allowed" }

export type PlannedImport = { sheets: SheetInfo[]; notes: FileNote[]; plan: ImportPlan; digest: string }

/** Compares the file with the event as stored in `tx`. Callers check permissions. */
export async function plannedImport(
  tx: Tx,
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
  unattended = false,
): Promise<Outcome<PlannedImport, ReadRefusal>> {
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const sheets = choices ? chosenSheets(read.value, choices.sheets) : guessSheets(read.value)
  const situation = await situationOf(actor, eventId, namesIn(read.value, sheets), tx)
  const plan = planImport(read.value, sheets, choices?.resolutions ?? {}, { ...situation, unattended })
  const notes = notesOfPeople(read.value, sheets)
  return accept({ sheets, notes, plan, digest: planDigest(plan) })
}

async function regroupedBy({ update }: ImportPlan, event: EventHead): Promise<PeoplePreview["regrouped"]> {
  const ids = update
    .filter(({ changes }) => changes.some(({ field }) => field === "groupName"))
    .map(({ person }) => person.id)
  const isFollowed =
    ids.length > 0 &&
    !isSmallMeeting(event) &&
    (await db().planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) > 0
  if (!isFollowed) return { count: 0, seated: 0 }
  const seated = await db().seatAssignment.groupBy({
    by: ["participationId"],
    where: { participationId: { in: ids }, plan: { meeting: { cancelledAt: null, endsAt: { gt: clock.now() } } } },
  })
  return { count: ids.length, seated: seated.length }
}

/**
 * Previews an import without writing or keeping anything. `choices` null = everything as detected. Refusals: those of
 * the file, no_such_event, not_allowed.
 */
export async function previewImport(
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
): Promise<Outcome<PeoplePreview, PreviewRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "people")) return refuse({ code: "not_allowed" })
  const planned = await plannedImport(db(), actor, eventId, file, choices)
  if (!planned.ok) return planned
  const { sheets, notes, plan, digest } = planned.value
  return accept({
    sheets,
    notes,
    digest,
    rows: plan.rows,
    newGroups: plan.newGroups.map(({ name, shortName, rows }) => ({ name, shortName, rows })),
    missing: plan.missing.map((p) => ({
      id: p.id,
      label: [p.name, p.groupName || p.unit].filter(Boolean).join(" · "),
    })),
    renumbered: plan.renumber.length,
    regrouped: await regroupedBy(plan, access.event),
  })
}

/** previewImport for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewImport>) =>
  encodeOutcome(await previewImport(...input))
