import { writtenMeeting } from "@/lib/core/meetings/queries/plan"
import { callsIn } from "@/lib/core/meetings/rules/item-calls"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { loadUnitNames } from "@/lib/core/people/queries/placeholders"
import { searchableUnits } from "@/lib/core/people/queries/unit-names"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { runAside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import { isShortText } from "@/lib/platform/short-text"
import { loadKnowledge } from "@/lib/workflows/placeholders/queries/knowledge"
import { loadPlaces } from "@/lib/workflows/placeholders/queries/places"
import { readAgenda } from "@/lib/workflows/placeholders/rules/paste/agenda"
import { lookupIn } from "@/lib/workflows/placeholders/rules/paste/lookup"
import { markLine, splitLines } from "@/lib/workflows/placeholders/rules/paste/marks"
import { type OfficeKnowledge, PASTE_LIMITS } from "@/lib/workflows/placeholders/schema/paste"
import type { PlaceRow } from "@/lib/workflows/placeholders/schema/place"
import { proposeRow, withPlaces } from "../rules/agenda"
import { storedRows } from "../rules/agenda-parties"
import { LONGEST_AGENDA_ITEM, MOST_AGENDA_ITEMS } from "../schema"
import type { AgendaPlace, AgendaTable, CalledPlace, PasteAgenda, PastedAgenda } from "../schema/agenda"
import { type SmallMeeting, smallMeetingFor } from "./meeting"

/** The agenda of a small meeting with its people, and the rows of the table of places from which their names come. */
export async function loadAgendaTable(
  actor: Actor,
  small: SmallMeeting,
  now: Date,
  tx: Tx = db(),
): Promise<{ table: AgendaTable; placeRows: PlaceRow[] }> {
  const { id: meetingId, revision, from, to, agenda, scopes } = await writtenMeeting(tx, small.meeting)
  const placeRows = await loadPlaces(actor, small, now, tx)
  const holders = await tx.participation.findMany({
    where: { eventId: small.event.id },
    select: { id: true, personId: true },
  })
  const personIds = new Map(holders.map(({ id, personId }) => [id, personId]))
  const calls = callsIn(scopes)
  const places = placeRows.map(
    ({ id, attendeeId, name, unit, post, askedFor, isUnitPlace }): CalledPlace => ({
      id,
      name,
      unit,
      post,
      askedFor,
      isUnitPlace,
      personId: personIds.get(attendeeId) ?? null,
      holderId: personIds.get(id),
      call: calls.get(id) ?? null,
      isChair: scopes.some(({ role, participationId }) => role === "CHAIR" && participationId === id),
    }),
  )
  // A substitute who has taken over a report has no row of their own.
  const placeIdOf = (id: string): string => placeRows.find(({ attendeeId }) => attendeeId === id)?.id ?? id
  const items = agenda.map((item) => ({ ...item, reporterIds: item.reporterIds?.map(placeIdOf) }))
  const slot = from === null || to === null ? null : { from, to }
  return {
    table: { meetingId, revision, zone: small.event.zone, slot, rows: storedRows(items, places), places },
    placeRows,
  }
}

/** The directory's units that an item can name. */
export const loadAgendaUnits = async (actor: Actor): Promise<Candidate[]> =>
  searchableUnits(await loadUnitNames(db(), actor))

/** @public The worker process imports it by name. */
export async function readAgendaHere(
  lines: readonly string[],
  known: OfficeKnowledge,
  places: readonly AgendaPlace[],
): Promise<PastedAgenda> {
  const invitedIds = new Set(places.map(({ id, personId }) => personId ?? id))
  const { items, spans } = readAgenda(lines, lookupIn(withPlaces(known, places)), invitedIds)
  return {
    rows: items.map((item) => proposeRow(item, lines, places)),
    source: lines.map((line, at) => markLine(line, spans[at] ?? [])),
  }
}

const readAgendaAside = runAside(
  "lib/workflows/small-meetings/queries/agenda",
  { readAgendaHere },
  { unless: (lines) => isShortText(lines.join("\n")) },
)

/** Reads the lines of an agenda with the actor's directory and the meeting's places. */
export async function proposeAgenda(
  tx: Tx,
  actor: Actor,
  lines: readonly string[],
  places: readonly AgendaPlace[],
): Promise<PastedAgenda> {
  const units = places.filter(({ isUnitPlace }) => isUnitPlace).map(({ unit }) => unit)
  return readAgendaAside(lines, await loadKnowledge(tx, actor, lines.join("\n"), units), places)
}

/** The rows that a pasted text proposes. Writes nothing. */
export async function previewAgenda(
  actor: Actor,
  { meetingId, text, isNameList }: PasteAgenda,
  now: Date,
): Promise<Outcome<PastedAgenda>> {
  const small = await smallMeetingFor(actor, meetingId)
  if (!small) return refuse({ code: "no_such_meeting" })
  if (!small.mayRun) return refuse({ code: "not_allowed" })
  const lines = isNameList ? ["#1", `attending: ${text}`] : splitLines(text)
  const { table } = await loadAgendaTable(actor, small, now)
  const pasted = lines.length <= PASTE_LIMITS.lines ? await proposeAgenda(db(), actor, lines, table.places) : null
  const fits =
    pasted &&
    pasted.rows.length <= MOST_AGENDA_ITEMS &&
    pasted.rows.every(({ title }) => title.length <= LONGEST_AGENDA_ITEM)
  return fits
    ? accept(pasted)
    : refuse({ code: "agenda_too_long", items: MOST_AGENDA_ITEMS, length: LONGEST_AGENDA_ITEM })
}
