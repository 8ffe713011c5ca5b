import { hasGuestList, traitsOf } from "@/lib/core/events/rules/assembly"
import type { EventPeriod } from "@/lib/core/events/rules/under-way"
import { type EventSettings, eventSettings } from "@/lib/core/events/schema"
import { PLAN_PART } from "@/lib/core/notices/schema/heard"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { mayBeRepresented } from "@/lib/core/presence/rules/answer"
import { holdsBeside } from "@/lib/core/presence/rules/remarks"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db, PREPARED } from "@/lib/platform/db"
import { diffItineraries } from "../rules/diff"
import { itinerariesOf, publicEntries } from "../rules/itineraries"
import type { Detailed } from "../rules/session-details"
import { withPresence } from "../rules/with-presence"
import type { Change, ItineraryEntry } from "../schema"
import { changesFormat, entriesFormat } from "../schema/itinerary"
import { publishedDetails } from "./feeds/details"
import { MASTHEAD_STATE } from "./masthead"
import { withNewcomers } from "./newcomers"
import { withoutRenamedRooms } from "./renamed-rooms"
import { planAsPublished, storedPlan } from "./stored-plan"

export type OwnPart = {
  event: EventPeriod & { id: string; title: string; shortTitle: string; settings: EventSettings }
  /** The recurring meeting of which the event is a date. */
  seriesId?: string
  name: string
  category: string
  /** Whether they may send somebody else. */
  represented: boolean
  groupName: string
  /** The published version the page shows; null before the first. */
  version: { id: string; number: number; publishedAt: Date } | null
  entries: Detailed<ItineraryEntry>[]
  /** For somebody who comes only to their own sessions: the open ones, which they may read but are not notified of. */
  programme?: Detailed<ItineraryEntry>[]
  changes: Change[]
  /** For `loadMasthead`. */
  mastheadState: string
}

type Raw = {
  eventId: string
  kind: string
  startsOn: string
  endsOn: string
  bodyId: string | null
  seriesId: string | null
  title: string
  shortTitle: string
  zone: string
  settings: unknown
  name: string
  category: string
  groupName: string
  sessionsOnly: boolean
  versionId: string | null
  snapshotStamp: string | null
  /** The draft has changed since that version. */
  isBehind: boolean | null
  number: number | null
  publishedAt: Date | null
  entries: unknown
  changes: unknown
  mastheadState: string
}

/** The delegation that the published version gives somebody. While the draft is the same, that version need not be opened. */
async function publishedGroup(id: string, { versionId, snapshotStamp, isBehind, groupName }: Raw): Promise<string> {
  if (!versionId || !snapshotStamp || !isBehind) return groupName
  const { people } = await storedPlan(db(), { id: versionId, snapshotStamp })
  return people.find((person) => person.id === id)?.groupName ?? groupName
}

/** A programme's entries with their speakers and descriptions. A congress's plan is large and has none, so it is not opened. */
async function withSessionDetails(
  readerId: string,
  row: Raw,
  entries: ItineraryEntry[],
): Promise<Detailed<ItineraryEntry>[]> {
  const { versionId, snapshotStamp, kind, settings } = row
  const isProgramme = kind !== "meeting" && traitsOf(eventSettings.parse(settings).eventType).hasOpenSessions
  if (!versionId || !snapshotStamp || !isProgramme) return entries
  const sessions = await publishedDetails({ id: versionId, snapshotStamp })
  return entries.map((entry) => {
    const details = entry.removed ? undefined : sessions.get(entry.meetingId)
    return details ? { ...entry, details, moderates: details.moderatorIds.includes(readerId) } : entry
  })
}

/** The published sessions that are open to all, and in which this person has no part. */
async function loadOpenSessions(readerId: string, row: Raw): Promise<Detailed<ItineraryEntry>[]> {
  const { versionId, snapshotStamp } = row
  if (!versionId || !snapshotStamp) return []
  const plan = await planAsPublished(db(), { id: versionId, snapshotStamp })
  const others = new Set(plan.meetings.filter(({ notOpenTo }) => notOpenTo?.includes(readerId)).map(({ id }) => id))
  const open = publicEntries(plan).filter((entry) => entry.open && others.has(entry.meetingId))
  return withSessionDetails(readerId, row, open)
}

/** The stored schedule, or that of somebody who has registered since the version. */
async function loadEntries(readerId: string, row: Raw): Promise<readonly ItineraryEntry[]> {
  if (row.entries !== null) return entriesFormat.open(row.entries)
  const { versionId, snapshotStamp, eventId, kind } = row
  const event = { id: eventId, kind, settings: eventSettings.parse(row.settings) }
  if (!versionId || !snapshotStamp || !hasGuestList(event)) return []
  const plan = await planAsPublished(db(), { id: versionId, snapshotStamp })
  return itinerariesOf(await withNewcomers(db(), event, plan, [readerId]), new Set([readerId])).get(readerId) ?? []
}

/**
 * A delegate's own part of the latest published version, without data of others, and with the leave they have now. Leave
 * does not hold at the meetings that they `cameTo` after all. Null: no longer listed.
 */
export async function ownPart(delegate: DelegateActor, cameTo?: ReadonlySet<string>): Promise<OwnPart | null> {
  const { participationId } = delegate
  const [row] = await db().$queryRaw<Raw[]>`
    ${PREPARED} SELECT e.id AS "eventId", e.title, e."shortTitle", e.zone, e.settings, e.kind, e."bodyId", p.name, pa.category::text, pa."sessionsOnly",
      coalesce(g.name, '') AS "groupName", v.id AS "versionId", v.number, v."publishedAt", i.entries, i.changes,
      e."startsOn", e."endsOn", v."snapshotStamp", v."draftRevision" <> e."draftRevision" AS "isBehind", ${MASTHEAD_STATE} AS "mastheadState",
      (SELECT "seriesId" FROM "SeriesDate" WHERE "eventId" = e.id) AS "seriesId"
    FROM "Participation" pa
    JOIN "Person" p ON p.id = pa."personId"
    JOIN "Event" e ON e.id = pa."eventId"
    LEFT JOIN "Group" g ON g.id = pa."groupId"
    LEFT JOIN LATERAL (
      SELECT id, number, "publishedAt", "snapshotStamp", "draftRevision" FROM "PlanVersion"
      WHERE "eventId" = e.id AND number IS NOT NULL ORDER BY number DESC LIMIT 1
    ) v ON true
    LEFT JOIN "Itinerary" i ON i."versionId" = v.id AND i."participationId" = pa.id
    WHERE pa.id = ${participationId} AND e.id = ${delegate.eventId}`
  if (!row) return null
  const presence = (await presenceOfPeople([participationId]))(participationId)
  const { eventId: id, title, shortTitle, zone, startsOn, endsOn, name, category, versionId, number, publishedAt } = row
  return {
    event: {
      id,
      title,
      shortTitle,
      zone,
      startsOn,
      endsOn,
      settings: eventSettings.parse(row.settings),
      kind: row.kind,
    },
    ...(row.seriesId && { seriesId: row.seriesId }),
    name,
    category,
    represented: mayBeRepresented(category, row),
    groupName: await publishedGroup(participationId, row),
    version: versionId && number && publishedAt ? { id: versionId, number, publishedAt } : null,
    entries: await withSessionDetails(
      participationId,
      row,
      withPresence(await loadEntries(participationId, row), participationId, presence, cameTo),
    ),
    ...(row.sessionsOnly && { programme: await loadOpenSessions(participationId, row) }),
    changes: row.changes === null ? [] : changesFormat.open(row.changes),
    mastheadState: row.mastheadState,
  }
}

/**
 * The changes for the delegate since the version they acknowledged (知道了), or since the first version. Empty when
 * that version did not list them, because then everything is new. What a later change has outdated is left out.
 */
export async function changesSince(delegate: DelegateActor, part: OwnPart, seenVersion: number): Promise<Change[]> {
  const baseline = Math.max(1, seenVersion)
  if (!part.version || part.version.number <= baseline) return []
  const { participationId, eventId } = delegate
  const before = await db().itinerary.findFirst({
    where: { participationId, version: { eventId, number: baseline } },
    select: { entries: true },
  })
  const since = await db().itinerary.findMany({
    where: { participationId, version: { eventId, number: { gt: baseline } } },
    select: { changes: true, version: { select: { lateChangeIds: true, publishedAt: true } } },
    orderBy: { version: { number: "asc" } },
  })
  const changedFacts = await db().heardFact.findMany({
    where: { participationId, part: { not: PLAN_PART } },
    select: { part: true, key: true, createdAt: true },
  })
  // A late change is in a second version only when it has been taken back.
  const all = since.flatMap(({ changes, version: { publishedAt } }, at) => {
    const changedAgain = changedFacts.filter(({ createdAt }) => publishedAt !== null && createdAt > publishedAt)
    const takenBack = new Set(since.slice(at + 1).flatMap(({ version }) => version.lateChangeIds))
    return changesFormat
      .open(changes)
      .filter((change) => change.code === "late_change")
      .filter(({ changeId }) => !changeId || !takenBack.has(changeId))
      .filter((line) => !changedAgain.some((fact) => fact.part === line.part && fact.key === line.about))
  })
  const absences = await db().presence.findMany({ where: { participationId, endedAt: null, decision: "APPROVED" } })
  const remarks = all
    .filter(({ about }) => holdsBeside(about, absences.map(scopeOf)))
    .filter(({ about }, at, shown) => !about || shown.findLastIndex((other) => other.about === about) === at)
  const speeches = since
    .flatMap(({ changes }) => changesFormat.open(changes))
    .filter((change) => change.code === "speech_changed")
    .filter(({ meetingId }, at, shown) => shown.findLastIndex((other) => other.meetingId === meetingId) === at)
  const planned = before ? diffItineraries(entriesFormat.open(before.entries), part.entries) : []
  const moved = await withoutRenamedRooms(planned, eventId, [baseline, part.version.number])
  return [...(await asLastKnown(participationId, moved)), ...speeches, ...remarks]
}

/** A meeting that was taken from somebody is named as they had it last, as their message names it, also if it had moved meanwhile. */
async function asLastKnown(participationId: string, changes: readonly Change[]): Promise<readonly Change[]> {
  if (!changes.some(({ code }) => code === "meeting_removed")) return changes
  const itineraries = await db().itinerary.findMany({
    where: { participationId, version: { number: { not: null } } },
    select: { entries: true },
    orderBy: { version: { number: "desc" } },
  })
  const known = itineraries.flatMap(({ entries }) => entriesFormat.open(entries)).filter(({ removed }) => !removed)
  return changes.map((change) => {
    if (change.code !== "meeting_removed") return change
    const { title, startsAt } = known.find(({ meetingId }) => meetingId === change.meetingId) ?? change
    return { ...change, title, startsAt }
  })
}
