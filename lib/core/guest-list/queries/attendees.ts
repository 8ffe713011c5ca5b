import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { type Attendee, type Demand, type ReplyState, type WaitingParty, YES } from "../schema"

/** SQL: the row `said` of `Presence` is somebody's standing answer about the whole event. */
export const ABOUT_EVENT = Prisma.sql`said."endedAt" IS NULL AND said."noticeId" IS NULL AND said."meetingId" IS NULL AND said."from" IS NULL`

/** SQL: the participation with this id has declined the whole event, and that counts. */
export const hasDeclined = (id: Prisma.Sql): Prisma.Sql => Prisma.sql`EXISTS (SELECT FROM "Presence" said
  WHERE said."participationId" = ${id} AND ${ABOUT_EVENT} AND said.answer = 'LEAVE' AND said.decision = 'APPROVED')`

/** SQL: `place` is a guest without a reply of their own. A no that only follows the host's has the host's bare id as its author. */
export const followsHost = (
  place: Prisma.Sql,
): Prisma.Sql => Prisma.sql`(${place}."guestOfId" IS NOT NULL AND NOT EXISTS (
  SELECT FROM "Presence" said WHERE said."participationId" = ${place}.id AND ${ABOUT_EVENT}
    AND said."saidById" IS DISTINCT FROM ${place}."guestOfId" AND said.decision IS DISTINCT FROM 'REFUSED'))`

/** SQL: the person of the answer `a` has leave from each session of its option. */
const IS_EXCUSED = Prisma.sql`coalesce((
  SELECT bool_and(EXISTS (SELECT FROM "Presence" said WHERE said."participationId" = a."participationId" AND said."endedAt" IS NULL
    AND said.answer = 'LEAVE' AND said.decision = 'APPROVED'
    AND (said."meetingId" = m.id OR (said."from" <= m."startsAt" AND m."startsAt" < said."to"))))
  FROM "MeetingScope" scope JOIN "Meeting" m ON m.id = scope."meetingId" WHERE scope."optionId" = a."optionId"), false)`

/** SQL: the answer `a` needs no place. */
export const NEEDS_NO_PLACE = Prisma.sql`(${hasDeclined(Prisma.sql`a."participationId"`)} OR ${IS_EXCUSED})`

const replyOf = (id: Prisma.Sql): Prisma.Sql => Prisma.sql`(SELECT CASE WHEN said.answer = 'ATTEND' THEN 'COMING'
    WHEN said."waitingSince" IS NOT NULL THEN 'WAITING'
    WHEN said.decision = 'PENDING' THEN 'ASKED' WHEN said.decision = 'REFUSED' THEN 'NONE'
    WHEN said.answer = 'LEAVE' THEN 'DECLINED' ELSE 'REPLACED' END
  FROM "Presence" said WHERE said."participationId" = ${id} AND ${ABOUT_EVENT} LIMIT 1)`

const OWN_REPLY = Prisma.sql`LATERAL (SELECT ${replyOf(Prisma.sql`place.id`)} AS reply OFFSET 0) own`
const HOST_REPLY = replyOf(Prisma.sql`place."guestOfId"`)

/** SQL: the guest `place` comes on no day, and has said yes to nothing. */
const COMES_TO_NOTHING = Prisma.sql`(SELECT cardinality(place."absentDays") > e."endsOn"::date - e."startsOn"::date FROM "Event" e WHERE e.id = place."eventId")
  AND NOT EXISTS (SELECT FROM "QuestionAnswer" a JOIN "QuestionOption" o ON o.id = a."optionId" WHERE a."participationId" = place.id
    AND (o.label = ${YES} OR EXISTS (SELECT FROM "MeetingScope" WHERE "optionId" = o.id)))`

/** SQL: the `ReplyState` of `place`, given `OWN_REPLY`. */
const REPLY = Prisma.sql`CASE WHEN place."guestOfId" IS NOT NULL AND own.reply = 'DECLINED' AND ${HOST_REPLY} = 'WAITING'
    AND ${followsHost(Prisma.sql`place`)} THEN 'WAITING'
  ELSE coalesce(own.reply, CASE WHEN place."standsForId" IS NOT NULL THEN 'COMING'
    WHEN place."guestOfId" IS NULL THEN 'NONE' WHEN ${COMES_TO_NOTHING} THEN 'DECLINED'
    ELSE replace(${HOST_REPLY}, 'REPLACED', 'COMING') END, 'NONE') END`

/** How many people have said that they come, with their guests. `hostId`: this party counts also if it has not replied. */
export async function countComing(tx: Tx, eventId: string, hostId = ""): Promise<number> {
  const [row] = await tx.$queryRaw<{ count: number }[]>`
    SELECT count(*)::int FROM "Participation" place, ${OWN_REPLY}, LATERAL (SELECT ${REPLY} AS reply OFFSET 0) state
    WHERE place."eventId" = ${eventId} AND NOT place."tasksOnly" AND place."listedUntil" IS NULL
      AND (state.reply = 'COMING' OR (state.reply = 'NONE' AND ${hostId} IN (place.id, place."guestOfId")))`
  return row?.count ?? 0
}

/** The parties that wait for a place at the event, the next first. */
export const loadWaitingParties = (tx: Tx, eventId: string): Promise<WaitingParty[]> => tx.$queryRaw`
  SELECT host.id, 1 + (SELECT count(*)::int FROM "Participation" guest JOIN "Presence" said ON said."participationId" = guest.id
    WHERE guest."guestOfId" = host.id AND guest."listedUntil" IS NULL AND ${ABOUT_EVENT} AND said."saidById" = host.id) AS size
  FROM "Presence" waiting JOIN "Participation" host ON host.id = waiting."participationId"
  WHERE waiting."waitingSince" IS NOT NULL AND waiting."endedAt" IS NULL AND host."eventId" = ${eventId} AND host."listedUntil" IS NULL
  ORDER BY waiting."waitingSince", waiting.id`

/** Everybody on the list with their answers, or else these people and their guests. Callers check permissions. */
export async function loadAttendees(tx: Tx, eventId: string, ids?: readonly string[]): Promise<Attendee[]> {
  const among = ids
    ? Prisma.sql`AND place.id IN (SELECT unnest(${[...ids]}::text[]) UNION SELECT id FROM "Participation" WHERE "guestOfId" = ANY(${[...ids]}::text[]))`
    : Prisma.empty
  const [row] = await tx.$queryRaw<{ people: string }[]>`
    SELECT coalesce(json_agg(attendee), '[]')::text AS people FROM (
      SELECT place.id, place."personId", (SELECT name FROM "Person" WHERE id = place."personId") AS name, place."isUnnamed", place."guestOfId", place."partnerId",
        coalesce(principal."absentDays", place."absentDays") AS "absentDays", own.reply IS NOT NULL AS "hasReplied",
        ${REPLY} AS reply, ${followsHost(Prisma.sql`place`)} AS "followsHost",
        ARRAY(SELECT json_build_object('id', id, 'questionId', "questionId", 'value', coalesce("optionId", text), 'isWaiting', "isWaiting",
            'replacesId', "replacesId", 'isExcused', CASE WHEN away.partly THEN ${IS_EXCUSED} ELSE false END)
          FROM "QuestionAnswer" a WHERE "participationId" = place.id ORDER BY id) AS answers
      FROM "Participation" place LEFT JOIN "Participation" principal ON principal.id = place."standsForId",
        ${OWN_REPLY},
        LATERAL (SELECT EXISTS (SELECT FROM "Presence" WHERE "participationId" = place.id AND "endedAt" IS NULL
          AND num_nonnulls("meetingId", "from") > 0) AS partly OFFSET 0) away
      WHERE place."eventId" = ${eventId} AND NOT place."tasksOnly" AND place."listedUntil" IS NULL ${among}
      ORDER BY place."listNumber", place.id) attendee`
  return JSON.parse(row?.people ?? "[]")
}

/** By option id, how many who have not declined have a place, and who waits. `limitedOnly`: only for options with a limit. */
export async function loadDemand(tx: Tx, eventId: string, limitedOnly = false): Promise<Map<string, Demand>> {
  const rows = await tx.$queryRaw<(Demand & { id: string })[]>`
    SELECT o.id, count(*) FILTER (WHERE NOT a."isWaiting")::int AS taken,
      coalesce(array_agg(a.id ORDER BY a."chosenAt", a.id) FILTER (WHERE a."isWaiting"), '{}') AS waiting
    FROM "Question" q JOIN "QuestionOption" o ON o."questionId" = q.id JOIN "QuestionAnswer" a ON a."optionId" = o.id
    WHERE q."eventId" = ${eventId} AND (NOT ${limitedOnly} OR o.places IS NOT NULL) AND NOT ${NEEDS_NO_PLACE}
      AND a."participationId" NOT IN (SELECT id FROM "Participation" WHERE "eventId" = ${eventId} AND "listedUntil" IS NOT NULL)
    GROUP BY o.id`
  return new Map(rows.map(({ id, ...demand }) => [id, demand]))
}

/** By participation id, the replies of those of these people who have one. Empty for an event without a guest list. Callers check permissions. */
export async function loadReplies(
  tx: Tx,
  event: Pick<EventHead, "id" | "kind" | "settings">,
  ids: readonly string[],
): Promise<Map<string, ReplyState>> {
  if (ids.length === 0 || !hasGuestList(event)) return new Map()
  const rows = await tx.$queryRaw<{ id: string; reply: ReplyState }[]>`
    SELECT place.id, ${REPLY} AS reply FROM "Participation" place, ${OWN_REPLY} WHERE place.id = ANY(${[...ids]}::text[])`
  return new Map(rows.flatMap(({ id, reply }) => (reply === "NONE" ? [] : [[id, reply]])))
}
