import { traitsOf } from "@/lib/core/events/rules/assembly"
import type { EventPeriod } from "@/lib/core/events/rules/under-way"
import { type EventSettings, eventSettings } from "@/lib/core/events/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { mayBeRepresented } from "@/lib/core/presence/rules/answer"
import type { DelegateActor } from "@/lib/kernel/actor"
import { hasJoinDetails, withoutJoinDetails } from "@/lib/kernel/joining/details"
import { db, PREPARED } from "@/lib/platform/db"
import { publicEntries } from "../rules/itineraries"
import type { Detailed } from "../rules/session-details"
import { withPresence } from "../rules/with-presence"
import type { ItineraryEntry } from "../schema"
import { publishedDetails } from "./feeds/details"
import { MASTHEAD_STATE } from "./masthead"
import { loadSchedules, type Schedule } from "./schedules"
import { planAsPublished } from "./stored-plan"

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
  mastheadState: string
}

/** The delegation that the published version gives somebody. While the draft is the same, that version need not be opened. */
async function publishedGroup(id: string, { versionId, snapshotStamp, isBehind, groupName }: Raw): Promise<string> {
  if (!versionId || !snapshotStamp || !isBehind) return groupName
  const { people } = await planAsPublished(db(), { id: versionId, snapshotStamp })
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

const withJoiningHidden = (entry: Detailed<ItineraryEntry>): Detailed<ItineraryEntry> =>
  hasJoinDetails(entry) ? { ...withoutJoinDetails(entry), hidesJoining: true } : entry

/**
 * A delegate's own part of the latest published version, without data of others, and with the leave they have now. Leave
 * does not hold at the meetings that they `cameTo` after all. `known`: their schedule, if the caller has read it. Null: no longer listed.
 */
export async function ownPart(
  delegate: DelegateActor,
  cameTo?: ReadonlySet<string>,
  known?: Schedule,
): Promise<OwnPart | null> {
  const { participationId } = delegate
  const [row] = await db().$queryRaw<Raw[]>`
    ${PREPARED} SELECT e.id AS "eventId", e.title, e."shortTitle", e.zone, e.settings, e.kind, e."bodyId", p.name, pa.category::text, pa."sessionsOnly",
      coalesce(g.name, '') AS "groupName", v.id AS "versionId", v.number, v."publishedAt",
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
    WHERE pa.id = ${participationId} AND e.id = ${delegate.eventId}`
  if (!row) return null
  const schedule = known ?? (await loadSchedules(db(), row.versionId ? [participationId] : [])).get(participationId)
  const presence = (await presenceOfPeople([participationId]))(participationId)
  const { eventId: id, title, shortTitle, zone, startsOn, endsOn, name, category, versionId, number, publishedAt } = row
  const shown = (entries: Detailed<ItineraryEntry>[]): Detailed<ItineraryEntry>[] =>
    delegate.bySlip ? entries.map(withJoiningHidden) : entries
  const entries = withPresence(schedule?.entries ?? [], participationId, presence, cameTo)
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
    entries: shown(await withSessionDetails(participationId, row, entries)),
    ...(row.sessionsOnly && { programme: shown(await loadOpenSessions(participationId, row)) }),
    mastheadState: row.mastheadState,
  }
}
