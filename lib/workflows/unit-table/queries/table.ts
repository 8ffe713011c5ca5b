import { mayEditArea, mayRunEvent } from "@/lib/core/events/policy"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { closedOf, isCalledOff } from "@/lib/core/events/queries/closed"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { maySendNotices } from "@/lib/core/notices/policy"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { loadKnowledge } from "@/lib/workflows/placeholders/queries/knowledge"
import { loadParagraph, loadPlaces } from "@/lib/workflows/placeholders/queries/places"
import { compareParagraphAside } from "@/lib/workflows/placeholders/queries/read-text"
import { asNamed } from "@/lib/workflows/placeholders/rules/paste/lookup"
import type { NamedPerson } from "@/lib/workflows/placeholders/schema/changes"
import type { OfficeKnowledge, ParagraphDifferences } from "@/lib/workflows/placeholders/schema/paste"
import type { PlaceRow } from "@/lib/workflows/placeholders/schema/place"
import { loadNoticeRounds } from "./notice-rounds"

export type UnitTable = {
  readonly eventId: string
  /** Of a small meeting; null for a larger event. */
  readonly meetingId: string | null
  readonly isClosed: boolean
  readonly rows: readonly PlaceRow[]
  /** By unit, the people whom its name cells offer, the head first. */
  readonly known: Readonly<Record<string, readonly NamedPerson[]>>
  readonly units: readonly string[]
  readonly groups: OfficeKnowledge["groups"]
  readonly paragraph: Awaited<ReturnType<typeof loadParagraph>>
  /** Null while the paragraph agrees with the table. */
  readonly differences: ParagraphDifferences | null
  /** By place, the notice that can be copied for its unit. */
  readonly rounds: Readonly<Record<string, string>>
  /** `name`: enter names and replies. `edit`: also replace people. `invite`: add and remove places. */
  readonly may: Readonly<Record<"name" | "edit" | "invite" | "checkIn", boolean>>
}

/** Those who keep the list and those who send notices enter what units reply. */
export const mayEnterReplies = (actor: Actor, { membership }: EventAccess): boolean =>
  mayEditArea(actor, membership, "people") || maySendNotices(actor, membership)

function peopleByUnit({ units, people }: OfficeKnowledge, rows: readonly PlaceRow[]): UnitTable["known"] {
  const byUnit = groupedBy(people, ({ unit }) => unit)
  const own = units.filter(({ name }) => rows.some(({ unit, isUnitPlace }) => isUnitPlace && unit === name))
  return Object.fromEntries(
    own.map(({ name, headId, liaisonId }) => {
      const order = (id: string): number => Number(id === liaisonId) - Number(id === headId)
      return [name, (byUnit.get(name) ?? []).toSorted((a, b) => order(a.id) - order(b.id)).map(asNamed)]
    }),
  )
}

export const unitsIn = (rows: readonly PlaceRow[]): string[] => [
  ...new Set(rows.filter(({ isUnitPlace }) => isUnitPlace).map(({ unit }) => unit)),
]

async function loadDifferences(actor: Actor, text: string, rows: readonly PlaceRow[]): Promise<ParagraphDifferences> {
  // Notices name those who come for an item beside the paragraph.
  const forItems = await db().participation.findMany({
    where: { id: { in: rows.map(({ id }) => id) }, scopes: { some: { agendaItems: { isEmpty: false } } } },
    select: { id: true },
  })
  const known = await loadKnowledge(db(), actor, text, unitsIn(rows))
  const all = rows.map((row) => ({ ...row, isSilent: false }))
  const throughout = all.filter((row) => forItems.every(({ id }) => id !== row.id))
  return compareParagraphAside(text, { all, throughout }, known)
}

/** The table of places with what its cells offer. Null for an event that the actor may not see, and for door staff. */
export async function loadUnitTable(actor: Actor, eventId: string, now: Date): Promise<UnitTable | null> {
  const access = mayReadPresence(actor) ? await eventFor(actor, eventId) : null
  if (!access) return null
  const { event, membership } = access
  const rows = await loadPlaces(actor, access, now)
  const isLive =
    (await db().event.count({ where: { id: eventId, archivedAt: null } })) > 0 && !(await isCalledOff(eventId))
  const isOpen = isLive && !(await closedOf(eventId, db())).isAdjourned
  const isOut = (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0
  const may = {
    name: isOpen && mayEnterReplies(actor, access),
    edit: isOpen && mayEditArea(actor, membership, "people"),
    invite: isOpen && isSmallMeeting(event) && mayRunEvent(actor, membership),
    checkIn:
      isLive &&
      isOut &&
      isSmallMeeting(event) &&
      event.startsOn <= dayOf(now, event.zone) &&
      mayKeepRegister(actor, membership),
  }
  const knowledge = may.name
    ? await loadKnowledge(db(), actor, "", unitsIn(rows))
    : { units: [], groups: [], people: [] }
  const rounds = await loadNoticeRounds(
    actor,
    access,
    rows.map(({ id }) => id),
  )
  const paragraph = await loadParagraph(db(), event)
  return {
    eventId,
    meetingId: isSmallMeeting(event) ? (await db().meeting.findFirstOrThrow({ where: { eventId } })).id : null,
    isClosed: isLive && !isOpen,
    rows,
    may,
    known: peopleByUnit(knowledge, rows),
    units: may.invite ? knowledge.units.map(({ name }) => name) : [],
    groups: may.invite ? knowledge.groups.map(({ name, units }) => ({ name, units })) : [],
    paragraph,
    differences: paragraph?.differs ? await loadDifferences(actor, paragraph.text, rows) : null,
    rounds: Object.fromEntries(rounds),
  }
}
