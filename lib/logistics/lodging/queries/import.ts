import { createHash } from "node:crypto"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"
import { foundSheets, notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { aside } from "@/lib/platform/aside"
import { wordsFor } from "@/lib/platform/messages"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { mayLodge } from "../policy"
import { linesOf } from "../rules/import/cells"
import { GUEST_FIELDS, ROOM_FIELDS } from "../rules/import/fields"
import { readGuests } from "../rules/import/guests"
import { type ImportWrites, planGuests, planRooms } from "../rules/import/plan"
import { readRooms } from "../rules/import/rooms"
import { usualNights } from "../rules/needs"
import { MOST_GUESTS, MOST_ROOMS } from "../schema"
import type { LodgingImport } from "../schema/inputs"
import { type LodgingState, lodgingState } from "./page-data"

export type LodgingFile = {
  readonly eventId: string
  readonly what: LodgingImport
  readonly file: SpreadsheetFile
  readonly choices: ImportChoices | null
}

/** Holds the sheets of a file against the event. The `kind` of a sheet is the id of its hotel, or "". Refuses lodging_file_too_long. */
export function plannedImport(
  event: EventHead,
  { lodging, situation }: LodgingState,
  tables: readonly Table[],
  { what, choices }: LodgingFile,
): Outcome<{ preview: ImportPreview; writes: ImportWrites }> {
  const [fields, needed, most] =
    what === "rooms" ? [ROOM_FIELDS, "room", MOST_ROOMS] : [GUEST_FIELDS, "name", MOST_GUESTS]
  const sheets = foundSheets(tables, choices?.sheets ?? null, fields, [needed], () => "")
  const { hotels } = lodging
  const named = sheets.map((sheet) => ({ ...sheet, kind: hotels.find(({ id }) => id === sheet.kind)?.name ?? "" }))
  const lines = linesOf(tables, named, fields)
  if (lines.length > most) return refuse({ code: "lodging_file_too_long", most })
  const context = {
    lodging,
    situation,
    participants: lodging.participants,
    away: new Set(
      absentOf(lodging.presence.keys(), lodging.presence, { meetingId: "", startsAt: null }).map(
        ({ participationId }) => participationId,
      ),
    ),
    days: event,
    usual: usualNights(event),
    hotel: hotels.length > 1 ? "" : (hotels[0]?.name ?? wordsFor(DEFAULT_LOCALE, "lodging")("hotel")),
    resolutions: choices?.resolutions ?? {},
  }
  const { rows, writes } =
    what === "rooms"
      ? planRooms(readRooms(lines), context)
      : planGuests(readGuests(lines, situation.tonight, event.startsOn), context)
  const notes = notesOfSheets(tables, sheets, (index) => lines.filter(({ sheet }) => sheet === index))
  const digest = createHash("sha256").update(JSON.stringify(writes)).digest("hex")
  return accept({ preview: { sheets, rows, notes, digest }, writes })
}

/** Writes and keeps nothing. Refusals: no_such_event, not_allowed, and those of the file. */
export async function previewLodgingFile(actor: Actor, input: LodgingFile, now: Date): Promise<Outcome<ImportPreview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayLodge(actor, access.membership)) return refuse({ code: "not_allowed" })
  const tables = await aside("readTables", input.file)
  if (!tables.ok) return tables
  const planned = plannedImport(access.event, await lodgingState(access.event, now), tables.value, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** The preview for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewLodgingFile>) =>
  encodeOutcome(await previewLodgingFile(...input))
