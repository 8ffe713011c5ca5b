import { createHash, randomUUID } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { FROM_FILE, type ImportChoices, type ImportPreview, takeKey } from "@/lib/kernel/sheets/import"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import type { ReadRefusal, SpreadsheetFile } from "@/lib/platform/xlsx"
import { importedBefore } from "../queries/imported"
import { kindNamesWith } from "../queries/kind-names"
import { type KnownPlan, readPlan } from "../queries/known-plan"
import { WITHOUT_END } from "../rules/import/fields"
import { planImport, type ScheduleImport } from "../rules/import/plan-import"
import { previewRows } from "../rules/import/preview-rows"
import { readScheduleTables, scheduleSheets } from "../rules/import/read-tables"
import type { MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { openMeetings } from "./open"
import { asDate, scopeRows } from "./write"

export type SchedulePreview = ImportPreview & {
  counts: ScheduleImport["counts"]
  /** Headings created for parents without a row of their own. */
  headings: { code: string; title: string }[]
  /** Titles of existing meetings that are missing in the file. They stay as they are. */
  notInFile: string[]
}
export type ImportRefusal =
  | MeetingRefusal
  | ReadRefusal
  | { readonly code: "schedule_not_found" }
  | { readonly code: "too_many_meetings"; readonly limit: number }
  | { readonly code: "import_changed_meanwhile" }

/** Rows of a list, or cells of a grid. More are no plan of an event, and no preview that anybody could read. */
export const MOST_ROWS = 10_000

type Planned = { plan: ScheduleImport; preview: SchedulePreview }

async function plannedImport(
  tx: Tx,
  { event, meetings: existing, ...known }: KnownPlan,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
): Promise<Outcome<Planned, ImportRefusal>> {
  const tables = await aside("readTables", file)
  if (!tables.ok) return tables
  const sheets = scheduleSheets(tables.value, choices?.sheets ?? null)
  if (choices === null && !sheets.some((sheet) => sheet.include)) return refuse({ code: "schedule_not_found" })
  const rooms = await known.rooms()
  const roster = await known.roster()
  const kindNames = kindNamesWith((await officeSettingsOf(tx)).kindNames)
  const { zone, startsOn, endsOn } = event
  const knownCodes = existing.flatMap((meeting) => (meeting.code === "" ? [] : meeting.code))
  const context = {
    zone,
    startsOn,
    endsOn,
    rooms,
    roster,
    knownCodes,
    kindNames,
    kindByTitle: true,
    fileName: file.name,
  }
  const minutes = Number(choices?.resolutions[WITHOUT_END] ?? 0) || null
  const read = readScheduleTables(tables.value, sheets, { ...context, minutes })
  if (read.rows.length > MOST_ROWS) return refuse({ code: "too_many_meetings", limit: MOST_ROWS })
  const imported = await importedBefore(tx, event.id)
  const plan = planImport(read, existing, rooms, zone, { imported, resolutions: choices?.resolutions ?? {} })
  const digest = createHash("sha256")
    .update(JSON.stringify([plan.items, plan.problems]))
    .digest("hex")
  const { counts, notInFile } = plan
  const made = plan.items.filter(({ entry, action }) => entry.row === 0 && action === "create")
  const headings = made.map(({ entry: { code, title } }) => ({ code, title }))
  const rows = previewRows(read, plan, rooms)
  return accept({ plan, preview: { sheets, rows, notes: read.notes, zone, digest, counts, headings, notInFile } })
}

/**
 * Previews the import of a schedule (.xlsx, .csv) without writing anything: sheets and columns as detected (`choices`
 * null) or as chosen, and every row with what would happen to it and its problems. Refusals: those of the file,
 * schedule_not_found, no_such_event, not_allowed.
 */
export async function previewSchedule(
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null = null,
): Promise<Outcome<SchedulePreview, ImportRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "meetings")) return refuse({ code: "not_allowed" })
  const planned = await plannedImport(db(), await readPlan(access.event), file, choices)
  return planned.ok ? accept(planned.value.preview) : planned
}

type Written = { created: number; updated: number; unchanged: number }

async function writeItems(tx: Tx, eventId: string, preview: ScheduleImport): Promise<Written> {
  const existing = await tx.meeting.findMany({ where: { eventId }, select: { id: true, code: true, position: true } })
  const ids = new Map(existing.filter(({ code }) => code !== "").map(({ code, id }) => [code, id]))
  const positions = new Map(existing.map(({ id, position }) => [id, position]))
  const changing = preview.counts.create + preview.counts.update > 0
  const made = preview.items.map((item) => ({ ...item, id: item.meetingId ?? randomUUID() }))
  for (const { entry, id } of made) if (entry.code !== "") ids.set(entry.code, id)
  const create = made.filter((item) => item.action === "create")
  const rows = made.map(({ entry, id, said: imported }, position) => {
    const { code, title, kind, roomId, layout, scopeText, chairText, note, dress } = entry
    const when = { startsAt: asDate(entry.from), endsAt: asDate(entry.to) }
    return {
      id,
      eventId,
      code,
      title,
      kind,
      ...when,
      roomId,
      layout,
      scopeText,
      chairText,
      note,
      dress,
      position,
      imported,
    }
  })
  await tx.meeting.createMany({ data: rows.filter((_, i) => made[i]?.action === "create") })
  for (const [position, { entry, id, action }] of made.entries()) {
    const parentId = entry.parentCode === "" ? null : (ids.get(entry.parentCode) ?? null)
    const row = rows[position]
    if (action === "create" && parentId !== null) await tx.meeting.update({ where: { id }, data: { parentId } })
    if (action === "update" && row) {
      await tx.meetingScope.deleteMany({ where: { meetingId: id } })
      const { id: _, eventId: __, ...data } = row
      await tx.meeting.update({
        where: { id },
        data: { ...data, parentId, revision: { increment: 1 }, scopes: { create: scopeRows(entry.scopes) } },
      })
    }
    if (action === "unchanged" && changing && positions.get(id) !== position)
      await tx.meeting.update({ where: { id }, data: { position } })
  }
  await tx.meetingScope.createMany({
    data: create.flatMap(({ entry, id }) => scopeRows(entry.scopes).map((item) => ({ ...item, meetingId: id }))),
  })
  const same = made.filter(({ action }) => action === "unchanged")
  await tx.$executeRaw`
    UPDATE "Meeting" m SET imported = v.said::jsonb
    FROM unnest(${same.map(({ id }) => id)}::text[], ${same.map(({ said }) => JSON.stringify(said))}::text[]) AS v(id, said)
    WHERE m.id = v.id`
  return { created: create.length, updated: preview.counts.update, unchanged: preview.counts.unchanged }
}

/**
 * Imports a schedule completely or not at all, exactly as previewed. Refuses `import_changed_meanwhile` when the plan
 * or the file has changed since. Rows with errors are left out. Room conflicts do not stop the import: the later hold
 * becomes contested, and the checks report it.
 */
export const importSchedule = (
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
  digest: string,
): Promise<Outcome<Written, ImportRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Written, ImportRefusal>> => {
    const opened = await openMeetings(tx, actor, eventId)
    if (!opened.ok) return opened
    const { event } = opened.value
    const planned = await plannedImport(tx, opened.value, file, choices)
    if (!planned.ok) return planned
    if (planned.value.preview.digest !== digest) return refuse({ code: "import_changed_meanwhile" })
    const { plan } = planned.value
    const written = await writeItems(tx, event.id, plan)
    await opened.value.wroteMany()
    const holds = await rewriteHolds(tx, opened.value, new Set())
    if (!holds.ok) return holds
    const changes = plan.items.flatMap(({ entry, changes }) =>
      changes.length === 0
        ? []
        : { code: entry.code, title: entry.title, changes: changes.map((change) => ({ ...change })) },
    )
    await writeAudit(tx, actor, {
      eventId,
      action: "meetings.import",
      subject: { kind: "event", id: eventId, title: event.title },
      after: { file: file.name.slice(0, 200), ...written, changes },
    })
    return accept(written)
  })

/** Previews and imports in one step, for the sample data: the file counts, also where something was entered by hand. */
export async function importScheduleFile(
  actor: Actor,
  eventId: string,
  bytes: Uint8Array,
  name: string,
): Promise<Outcome<Written, ImportRefusal>> {
  const file = { name, bytes }
  const read = await previewSchedule(actor, eventId, file)
  if (!read.ok) return read
  const choices = { sheets: [...read.value.sheets], resolutions: { [takeKey()]: FROM_FILE } }
  const preview = await previewSchedule(actor, eventId, file, choices)
  return preview.ok ? importSchedule(actor, eventId, file, choices, preview.value.digest) : preview
}
