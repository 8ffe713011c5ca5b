import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { Attendee, Demand } from "../schema"

/** SQL: the row `said` of `Presence` is somebody's standing answer about the whole event. */
export const ABOUT_EVENT = Prisma.sql`said."endedAt" IS NULL AND said."noticeId" IS NULL AND said."meetingId" IS NULL AND said."from" IS NULL`

/** SQL: the participation with this id has declined the whole event, and that counts. */
export const hasDeclined = (id: Prisma.Sql): Prisma.Sql => Prisma.sql`EXISTS (SELECT FROM "Presence" said
  WHERE said."participationId" = ${id} AND ${ABOUT_EVENT} AND said.answer = 'LEAVE' AND said.decision = 'APPROVED')`

const replyOf = (id: Prisma.Sql): Prisma.Sql => Prisma.sql`(SELECT CASE WHEN said.answer = 'ATTEND' THEN 'COMING'
    WHEN said.decision = 'PENDING' THEN 'ASKED' WHEN said.decision = 'REFUSED' THEN 'NONE'
    WHEN said.answer = 'LEAVE' THEN 'DECLINED' ELSE 'REPLACED' END
  FROM "Presence" said WHERE said."participationId" = ${id} AND ${ABOUT_EVENT} LIMIT 1)`

/** Everybody on the list with their answers, or else these people and their guests. Callers check permissions. */
export async function loadAttendees(tx: Tx, eventId: string, ids?: readonly string[]): Promise<Attendee[]> {
  const among = ids
    ? Prisma.sql`AND place.id IN (SELECT unnest(${[...ids]}::text[]) UNION SELECT id FROM "Participation" WHERE "guestOfId" = ANY(${[...ids]}::text[]))`
    : Prisma.empty
  const [row] = await tx.$queryRaw<{ people: string }[]>`
    SELECT coalesce(json_agg(attendee), '[]')::text AS people FROM (
      SELECT place.id, place."personId", (SELECT name FROM "Person" WHERE id = place."personId") AS name, place."isUnnamed", place."guestOfId",
        coalesce(principal."absentDays", place."absentDays") AS "absentDays", own.reply IS NOT NULL AS "hasReplied",
        coalesce(own.reply, CASE WHEN principal.id IS NOT NULL THEN 'COMING'
          WHEN place."guestOfId" IS NOT NULL THEN replace(${replyOf(Prisma.sql`place."guestOfId"`)}, 'REPLACED', 'COMING') END, 'NONE') AS reply,
        ARRAY(SELECT json_build_object('id', id, 'questionId', "questionId", 'value', coalesce("optionId", text), 'isWaiting', "isWaiting")
          FROM "QuestionAnswer" WHERE "participationId" = place.id ORDER BY id) AS answers
      FROM "Participation" place LEFT JOIN "Participation" principal ON principal.id = place."standsForId",
        LATERAL (SELECT ${replyOf(Prisma.sql`place.id`)} AS reply OFFSET 0) own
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
    WHERE q."eventId" = ${eventId} AND (NOT ${limitedOnly} OR o.places IS NOT NULL) AND NOT ${hasDeclined(Prisma.sql`a."participationId"`)}
      AND a."participationId" NOT IN (SELECT id FROM "Participation" WHERE "eventId" = ${eventId} AND "listedUntil" IS NOT NULL)
    GROUP BY o.id`
  return new Map(rows.map(({ id, ...demand }) => [id, demand]))
}
