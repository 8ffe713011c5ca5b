import { createHash, randomUUID } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomRefusal } from "@/lib/core/venues/store/room"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices } from "@/lib/kernel/sheets/import"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { importedBefore } from "../queries/imported"
import { kindNamesWith } from "../queries/kind-names"
import { type KnownPlan, readPlan } from "../queries/known-plan"
import type { AskedRoom } from "../rules/exchange/match-rooms"
import { type ProgrammePlan, planProgramme } from "../rules/exchange/plan-programme"
import type { Fault, ProgrammeFormat, ProgrammeNote } from "../rules/exchange/programme"
import { programmeRows, programmeSheet } from "../rules/exchange/programme-rows"
import { readProgramme } from "../rules/exchange/read-programme"
import { findRoom } from "../rules/import/find-room"
import { rewriteHolds } from "./holds"
import type { ImportRefusal, SchedulePreview } from "./import"
import { makeRooms } from "./import-rooms"
import { openMeetings } from "./open"
import { type ProgrammeWritten, writeProgramme } from "./write-programme"

/** The part of a programme's preview besides its rows. */
export type ProgrammeAside = {
  format: ProgrammeFormat
  title: string
  notes: readonly ProgrammeNote[]
  /** Why nothing can be imported; empty as soon as one entry can be read. */
  faults: readonly Fault[]
  /** Entries that cannot be read. The others are imported. */
  left: readonly Fault[]
  rooms: readonly AskedRoom[]
  /** Venues in which a new room can be created. Empty when the actor may not create rooms. */
  venues: readonly { id: string; name: string }[]
  known: readonly { id: string; title: string }[]
}
export type ProgrammePreview = SchedulePreview & { programme: ProgrammeAside }
export type ProgrammeRefusal =
  | ImportRefusal
  | RoomRefusal
  | { readonly code: "programme_faulty"; readonly count: number }
  | { readonly code: "rooms_undecided"; readonly count: number }

const VENUE_ORDER = [{ position: "asc" as const }, { name: "asc" as const }]

async function planned(
  tx: Tx,
  actor: Actor,
  { event, meetings: existing, ...known }: KnownPlan,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
) {
  const days = eventDays(event)
  const window = { from: days[0]?.from ?? 0, to: (days.at(-1)?.to ?? 1) - 1 }
  const rooms = await known.rooms()
  const isRoom = (name: string): boolean => findRoom(name, rooms).roomId !== null
  const { programme, faults } = readProgramme(file.bytes, { zone: event.zone, window, isRoom })
  const { participants } = await known.roster()
  const accepted = faults.length > 0 ? { ...programme, meetings: [] } : programme
  const kindNames = kindNamesWith((await officeSettingsOf(tx)).kindNames)
  const chosen = choices?.resolutions ?? {}
  const imported = await importedBefore(tx, event.id)
  const plan = planProgramme(accepted, { existing, rooms, participants, event, choices: chosen, kindNames, imported })
  const digest = createHash("sha256")
    .update(JSON.stringify([plan.items, plan.unknownRooms, faults]))
    .digest("hex")
  const mayMake = await canEditVenues(actor, tx)
  const venues = mayMake ? await tx.venue.findMany({ select: { id: true, name: true }, orderBy: VENUE_ORDER }) : []
  const { counts, notInFile, unknownRooms } = plan
  const preview: ProgrammePreview = {
    sheets: [programmeSheet(accepted, file.name)],
    rows: programmeRows(plan, rooms),
    zone: event.zone,
    digest,
    headings: [],
    notInFile,
    counts: {
      create: counts.create,
      update: counts.update,
      unchanged: counts.unchanged + counts.skip,
      errors: counts.error,
      warnings: plan.items.flatMap(({ problems }) => problems).filter(({ severity }) => severity === "warning").length,
    },
    programme: {
      format: accepted.format,
      title: accepted.title,
      notes: accepted.notes,
      faults,
      left: accepted.left,
      rooms: unknownRooms,
      venues,
      known: rooms.map(({ id, venueName, name }) => ({ id, title: roomTitle({ venueName, name }) })),
    },
  }
  return { plan, preview }
}

/**
 * Previews the import of a programme (frab XML or JSON) or calendar (.ics) without writing anything: all meetings with
 * what would happen to them, unknown rooms, notes, and what cannot be read with its lines. Endless recurring entries give their
 * occurrences on the event's days. Refusals: no_such_event, not_allowed.
 */
export async function previewProgramme(
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null = null,
): Promise<Outcome<ProgrammePreview, ProgrammeRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "meetings")) return refuse({ code: "not_allowed" })
  return accept((await planned(db(), actor, await readPlan(access.event), file, choices)).preview)
}

/** Refuses files with faults and rooms without a decision. */
function ready({ preview, plan }: { preview: ProgrammePreview; plan: ProgrammePlan }): ProgrammeRefusal | null {
  const { faults } = preview.programme
  if (faults.length > 0) return { code: "programme_faulty", count: faults.length }
  const count = plan.unknownRooms.filter(({ waiting }) => waiting > 0).length
  return count > 0 ? { code: "rooms_undecided", count } : null
}

/**
 * Imports a programme or calendar completely or not at all, exactly as previewed. Refuses `import_changed_meanwhile`
 * when the plan or the file has changed since. Meetings known by the file's id are updated, never duplicated. Room
 * conflicts do not stop the import: the later hold becomes contested, and the checks report it.
 */
export const importProgramme = (
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  choices: ImportChoices | null,
  digest: string,
): Promise<Outcome<ProgrammeWritten, ProgrammeRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<ProgrammeWritten, ProgrammeRefusal>> => {
    const opened = await openMeetings(tx, actor, eventId)
    if (!opened.ok) return opened
    const { event } = opened.value
    const read = await planned(tx, actor, opened.value, file, choices)
    if (read.preview.digest !== digest) return refuse({ code: "import_changed_meanwhile" })
    const refusal = ready(read)
    if (refusal) return { ok: false, refusal }
    const { plan } = read
    const made = await makeRooms(tx, actor, plan.unknownRooms)
    if (!made.ok) return made
    const written = await writeProgramme(tx, eventId, plan, made.value, { newId: randomUUID, now: clock.now() })
    await opened.value.wroteMany()
    const holds = await rewriteHolds(tx, opened.value, new Set())
    if (!holds.ok) return holds
    const changes = plan.items.flatMap(({ said, changes }) =>
      changes.length === 0
        ? []
        : { title: said.title.slice(0, 200), changes: changes.map((change) => ({ ...change })) },
    )
    await writeAudit(tx, actor, {
      eventId,
      action: "meetings.import",
      subject: { kind: "event", id: eventId, title: event.title },
      after: { file: file.name.slice(0, 200), ...written, changes: changes.slice(0, 500) },
    })
    return accept(written)
  })
