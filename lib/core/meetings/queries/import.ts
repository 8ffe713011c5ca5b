import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { loadEventVenue } from "@/lib/core/events/queries/venue"
import { eventTraits, hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Ask } from "@/lib/core/imports/rules/judge"
import { notesWithoutRead } from "@/lib/core/imports/rules/kept-note"
import { KEEP, KEYS, type Preview } from "@/lib/core/imports/schema/preview"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { listing } from "@/lib/kernel/file-note"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { isCapacityHeading } from "../rules/capacity"
import { programmeImporter } from "../rules/exchange/judge"
import { UNNAMED_VENUE } from "../rules/exchange/match-rooms"
import type { ProgrammePlan } from "../rules/exchange/plan-programme"
import { isProgramme, readProgramme } from "../rules/exchange/read-programme"
import { MINUTES_UNTIL_ANSWERED } from "../rules/import/ask-minutes"
import { assumedCapacity } from "../rules/import/ask-room"
import { sheetContext } from "../rules/import/by-values"
import type { ScheduleRow } from "../rules/import/fields"
import { judgeSchedule, type ScheduleWrites } from "../rules/import/judge"
import { SCHEDULE } from "../rules/import/list"
import { importedBefore } from "./imported"
import { kindNamesWith } from "./kind-names"
import { type KnownPlan, readPlan } from "./known-plan"

export type ScheduleInput = ImportInput & { readonly eventId: string }

const VENUE_ORDER = [{ position: "asc" as const }, { name: "asc" as const }]

/**
 * Compares a spreadsheet, a programme or a calendar with the plan. Endless series give their meetings on the days of the event. Refuses as
 * `planImport`.
 */
export async function plannedSchedule(
  tx: Tx,
  actor: Actor,
  { event, meetings: existing, ...known }: KnownPlan,
  input: ImportInput,
): Promise<Outcome<Planned<ScheduleWrites | ProgrammePlan>>> {
  const { file } = input
  const { zone, startsOn, endsOn } = event
  const rooms = await known.rooms()
  const roster = await known.roster()
  const kindNames = kindNamesWith((await officeSettingsOf(tx)).kindNames)
  const mayAddRooms = await canEditVenues(actor, tx)
  const venues = mayAddRooms ? await tx.venue.findMany({ select: { id: true, name: true }, orderBy: VENUE_ORDER }) : []
  const givenVenue = venues.find(({ name }) => name === input.answers?.[KEYS.defaultVenue])
  const venueId = (givenVenue ?? (await loadEventVenue(event.id, tx)))?.id ?? UNNAMED_VENUE
  const creatable = mayAddRooms ? { venueId, capacity: assumedCapacity(roster.participants.length) } : undefined
  const assumed = eventTraits(event).hasQuickImports ? creatable : undefined
  const situation = { existing, rooms, venues, assumed, creatable, imported: await importedBefore(tx, event.id) }
  const sheets = sheetContext(rooms, roster)
  if (isProgramme(file)) {
    const days = eventDays(event)
    const window = { from: days[0]?.from ?? 0, to: (days.at(-1)?.to ?? 1) - 1 }
    const read = readProgramme(file.bytes, {
      zone,
      window,
      isRoom: sheets.isRoom,
      kindNames,
      minutes: MINUTES_UNTIL_ANSWERED,
    })
    const importer = programmeImporter(read, sheets, {
      ...situation,
      participants: roster.participants,
      event,
      kindNames,
    })
    return planImport(tx, importer, input, [{ sheet: file.name, rows: [] }])
  }
  const knownCodes = existing.flatMap(({ code }) => code || [])
  const context = {
    ...sheets,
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
  const judge = (rows: readonly ScheduleRow[], ask: Ask) => judgeSchedule(rows, ask, context, situation)
  const planned = await planImport(tx, { list: SCHEDULE, context: sheets, judge }, input)
  return planned.ok && hasGuestList(event)
    ? accept({ ...planned.value, preview: withCapacityNote(planned.value.preview) })
    : planned
}

/** A column of capacities is said to be the limit, and not merely kept. */
function withCapacityNote(preview: Preview): Preview {
  const limits = preview.tables
    .flatMap(({ columns }) => columns)
    .filter(({ use, heading }) => use === KEEP && isCapacityHeading(heading))
    .map(({ heading }) => heading)
  if (limits.length === 0) return preview
  const notes = [
    ...notesWithoutRead(preview, isCapacityHeading),
    ...listing("schedule_capacity", [...new Set(limits)], "columns"),
  ]
  return { ...preview, notes }
}

/** What importing a file would do. Refusals: no_such_event, not_allowed, and as `plannedSchedule`. */
export async function previewSchedule(actor: Actor, input: ScheduleInput): Promise<Outcome<Preview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "meetings")) return refuse({ code: "not_allowed" })
  const planned = await plannedSchedule(db(), actor, await readPlan(access.event), input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewSchedule for the way to the browser. */
export const encodedSchedulePreview = async (...input: Parameters<typeof previewSchedule>) =>
  encodeOutcome(await previewSchedule(...input))
