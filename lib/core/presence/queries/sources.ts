import { ABSENT } from "@/lib/core/holds/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import type { Presence } from "../rules/at-meeting"
import type { DatedPlace } from "../rules/dated"
import type { DatedMandate } from "../rules/mandates"
import type { PlaceDays } from "../rules/other-days"
import { type PresenceRow, presenceOfRows } from "../rules/stored"
import { mandatesOfPlaces, placeIsAmong, type Whose } from "./bars"

type Place = DatedPlace &
  PlaceDays & { readonly eventId: string; readonly mayBeBarred: boolean; readonly hasTimeAway: boolean }

/** The few people whom something other than an answer may keep away. */
const unusualPlaces = (tx: Tx, whose: Whose): Promise<Place[]> => tx.$queryRaw`
  WITH marked AS (
    SELECT place.id, place."eventId", place."listedFrom", place."listedUntil", e.zone,
      coalesce((SELECT "absentDays" FROM "Participation" WHERE id = place."standsForId"), place."absentDays") AS "absentDays",
      coalesce(place."standsForId", place.id) AS "ownerId",
      (place.id IN (SELECT "participationId" FROM "MandateChange") OR place."personId" IN (SELECT "personId" FROM "Death")
        OR e."bodyId" IS NOT NULL AND (e."bodyId", place."personId") IN (
          SELECT "bodyId", "personId" FROM "BodyMember" WHERE "untilDay" IS NOT NULL)) AS "mayBeBarred",
      place."personId" IN (SELECT "subjectId" FROM "Occupancy" WHERE cause = 'APPOINTMENT' AND role = ${ABSENT}) AS "hasTimeAway"
    FROM "Participation" place JOIN "Event" e ON e.id = place."eventId"
    WHERE ${placeIsAmong(whose)} AND e.kind <> 'office' AND NOT place."tasksOnly")
  SELECT *, CASE WHEN "absentDays" = '{}' THEN '{}' ELSE ARRAY(
    SELECT "meetingId" FROM "MeetingScope" WHERE "participationId" IN (marked.id, "ownerId")
    UNION SELECT meal.id FROM "MeetingScope" billed JOIN "Meeting" talk ON talk.id = billed."meetingId"
      JOIN "Meeting" meal ON meal."eventId" = talk."eventId" AND meal.kind = 'MEAL'
        AND (meal."startsAt" AT TIME ZONE marked.zone)::date = (talk."startsAt" AT TIME ZONE marked.zone)::date
      WHERE billed."participationId" = "ownerId" AND billed.role IN ('SPEAK', 'CHAIR') AND talk."cancelledAt" IS NULL
    UNION SELECT "meetingId" FROM "QuestionAnswer" answer JOIN "MeetingScope" USING ("optionId")
      WHERE answer."participationId" = "ownerId" AND NOT "isWaiting" ORDER BY 1) END AS "ownMeetingIds"
  FROM marked WHERE "listedFrom" IS NOT NULL OR "listedUntil" IS NOT NULL OR "mayBeBarred" OR "hasTimeAway" OR "absentDays" <> '{}'
  ORDER BY id`

const APPROVED_LEAVE = {
  meetingId: null,
  answer: "LEAVE",
  decision: "APPROVED",
  substituteName: "",
  substitutePost: "",
  substituteId: null,
  decidedByName: null,
  enteredByName: "",
  selfApproved: false,
  decidedAt: null,
  beginsAt: null,
  returnedAt: null,
  endedAt: null,
} as const

/** Absences from the office as leave. An event's own answer about the same time goes first, also a refused or withdrawn one. */
async function timesAway(tx: Tx, places: readonly Place[]): Promise<PresenceRow[]> {
  const ids = places.filter(({ hasTimeAway }) => hasTimeAway).map(({ id }) => id)
  if (ids.length === 0) return []
  const rows = await tx.$queryRaw<Pick<PresenceRow, "participationId" | "from" | "to" | "saidAt" | "reason">[]>`
    SELECT place.id AS "participationId", away."from", away."to", away."createdAt" AS "saidAt",
      CASE WHEN away.confidential THEN '' ELSE away.title END AS reason
    FROM "Occupancy" away JOIN "Participation" place ON place."personId" = away."subjectId" JOIN "Event" e ON e.id = place."eventId"
    WHERE place.id = ANY(${ids}) AND away."subjectKind" = 'PERSON' AND away.role = ${ABSENT}
      AND (e."archivedAt" IS NULL OR away."createdAt" < e."archivedAt")
      AND (e.kind <> 'meeting' AND (away."from" AT TIME ZONE e.zone) < e."endsOn"::date + 1
          AND (away."to" AT TIME ZONE e.zone) > e."startsOn"::date
        OR EXISTS (SELECT FROM "Meeting" WHERE "eventId" = e.id AND away."from" <= "startsAt" AND "startsAt" < away."to"))
      AND NOT EXISTS (
        SELECT FROM "Presence" own WHERE own."participationId" = place.id AND own."from" = away."from" AND own."to" = away."to")
    ORDER BY away.id, place.id`
  return rows.map((row) => ({ ...APPROVED_LEAVE, ...row }))
}

type MeetingRow = { meetingId: string; endsAt: Date | null; since: Date | null; isSmall: boolean }

const meetingsAround = (tx: Tx, participationIds: string[]): Promise<MeetingRow[]> => tx.$queryRaw`
  WITH events AS (SELECT id, kind FROM "Event" WHERE id IN (SELECT "eventId" FROM "Participation" WHERE id = ANY(${participationIds})))
  SELECT m.id AS "meetingId", m."endsAt", state.since, events.kind = 'meeting' AS "isSmall"
  FROM events JOIN "Meeting" m ON m."eventId" = events.id
    LEFT JOIN "MeetingState" state ON state."meetingId" = m.id AND state.phase = 'closed' ORDER BY m.id`

/** Joins these answers with all else that keeps people away. Where nobody is away, that takes one statement. */
export async function withOtherSources(tx: Tx, whose: Whose, answers: readonly PresenceRow[]): Promise<Presence> {
  const places = await unusualPlaces(tx, whose)
  const rows = [...answers, ...(await timesAway(tx, places))]
  const mandates: DatedMandate[] = []
  const changed = places.filter(({ mayBeBarred }) => mayBeBarred)
  for (const [eventId, own] of groupedBy(changed, (place) => place.eventId)) {
    const ids = own.map(({ id }) => id)
    mandates.push(...(await mandatesOfPlaces(eventId, ids, tx)))
  }
  const absent = rows.filter(({ answer }) => answer !== "ATTEND").map(({ participationId }) => participationId)
  const concerned = [...absent, ...places.map(({ id }) => id)]
  const meetings = concerned.length > 0 ? await meetingsAround(tx, concerned) : []
  return presenceOfRows(rows, {
    places,
    days: places,
    mandates,
    meetings: meetings.map(({ meetingId, endsAt }) => ({ id: meetingId, to: endsAt && toMinutes(endsAt) })),
    closes: meetings.flatMap(({ meetingId, since, isSmall }) => (since ? [{ meetingId, since, isSmall }] : [])),
  })
}
