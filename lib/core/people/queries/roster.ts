import { mayEditArea, maySeePersonalData } from "@/lib/core/events/policy"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import { displayNames } from "../rules/display-names"
import { stillListed } from "../rules/entry-kind"
import { type KeptField, listKeptFields } from "../rules/kept-fields"
import { maskedEmail, maskedPhone } from "../rules/masked-phone"
import { strokePlaces } from "../rules/name-order"
import { openPart } from "../rules/open-part"
import { columnsOfView, inView, type RosterPage, rosterPage } from "../rules/roster-page"
import { columnsInUse, type RosterColumn } from "../rules/roster-view"
import type { GroupRow, RosterPerson, RosterRow } from "../schema"
import type { AddedColumn } from "../schema/columns"
import type { RosterView } from "../schema/roster-view"
import { withHanging } from "./hanging"
import { keptInEvent } from "./kept-columns"
import { groupedPeople, groupsOf } from "./participants"
import { knownSearchKey } from "./search-keys"
import { withoutTakenOff } from "./taken-off"

export type Roster = {
  event: EventAccess["event"]
  mayEdit: boolean
  maySeePersonal: boolean
  groups: GroupRow[]
  rows: RosterPerson[]
  /** The columns whose cells the rows have besides their fields. */
  added?: readonly AddedColumn[]
}

/**
 * The whole list of people. Personal data only for actors who may see it. Null when the actor may not see the event.
 * `alsoId` is among them even if taken off, for their own page, where they are erased.
 */
export async function rosterFor(actor: Actor, eventId: string, alsoId?: string): Promise<Roster | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const { event, membership } = access
  const maySeePersonal = maySeePersonalData(actor, membership)
  const [groups, all] = await Promise.all([groupsOf(eventId), groupedPeople(eventId)])
  const { people } = await withoutTakenOff(event, { people: stillListed(all) })
  const shown = new Set([alsoId, ...people.map(({ id }) => id)])
  const listed = all.filter(({ id }) => shown.has(id))
  const kept = maySeePersonal ? await keptInEvent(db(), eventId) : null
  const places = strokePlaces(listed, event.settings)
  const names = displayNames(listed, assemblyOf(event))
  const coverage = printFontCoverage()
  const rows = listed.map(
    (person, index): RosterPerson =>
      // Adds to the row that was just read: copying dozens of fields of thousands of people takes longer than reading them.
      Object.assign(maySeePersonal ? person : openPart(person), {
        displayName: names.get(person.id) ?? person.name,
        groupId: person.groupId ?? "",
        groupPosition: person.groupId === null ? 9999 : person.groupPosition,
        searchKey: knownSearchKey(person.name),
        strokePlace: places[index] ?? 0,
        missingGlyphs: missingGlyphs(person.name, coverage),
        ...(person.standsForId ? { standsForId: person.standsForId } : {}),
        ...(kept?.has(person.personId) && { keptColumns: kept.get(person.personId) }),
      }),
  )
  return { event, mayEdit: mayEditArea(actor, membership, "people"), maySeePersonal, groups, rows }
}

/** One page of a list, with masked phones and e-mail addresses if the office wants that. */
export async function pageOfRoster<Listed extends Roster>(
  roster: Listed,
  view: RosterView,
): Promise<Omit<Listed, "rows"> & RosterPage<RosterRow> & ReturnType<typeof columnsOfView>> {
  const { rows, ...rest } = roster
  const eventId = roster.event.id
  const page = rosterPage(rows, view)
  const [hanging, { maskPhones }] = await Promise.all([withHanging(eventId, page.rows), officeSettingsOf()])
  return {
    ...rest,
    ...page,
    ...columnsOfView(roster, view, assemblyOf(roster.event)),
    // Kept columns may hold numbers too, and only the person's own page shows them.
    rows: hanging.map(({ keptColumns: _, ...row }) =>
      maskPhones ? { ...row, phone: maskedPhone(row.phone), email: maskedEmail(row.email) } : row,
    ),
  }
}

/** All people in a view, for "select all". Null when there is no list, or its reader may not edit it. */
export async function selectableIn(
  roster: Roster | null,
  view: RosterView,
): Promise<Pick<RosterRow, "id" | "displayName" | "hanging" | "mustStay">[] | null> {
  if (!roster?.mayEdit) return null
  const people = await withHanging(roster.event.id, inView(roster.rows, view))
  return people.map(({ id, displayName, hanging, mustStay }) => ({ id, displayName, hanging, mustStay }))
}

/** One person of the event. Null when the person does not exist or the actor may not see the event. */
export async function rosterPersonFor(
  actor: Actor,
  eventId: string,
  id: string,
): Promise<(Omit<Roster, "rows"> & { person: RosterRow; columns: RosterColumn[]; keptFields: KeptField[] }) | null> {
  const roster = await rosterFor(actor, eventId, id)
  const found = roster?.rows.filter((person) => person.id === id) ?? []
  const [person] = await withHanging(eventId, found)
  return roster && person
    ? { ...roster, person, columns: columnsInUse(roster.rows), keptFields: listKeptFields(person, roster.rows) }
    : null
}
