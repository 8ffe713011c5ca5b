import { Prisma } from "@/lib/generated/prisma/client"

/** A stored `change` of time or room, from and to. Each code has only its own fields. */
const BEFORE = Prisma.sql`coalesce(change->>'before', (change->>'beforeStartsAt') || (change->>'beforeEndsAt'))`
const AFTER = Prisma.sql`coalesce(change->>'room', (change->>'startsAt') || (change->>'endsAt'))`

/**
 * SQL condition: the time or room (`codes`) of one of the person's meetings differs from what `said` answered, both now and in version
 * `upTo`. Of the changes in their notices since the answer, the first holds the answered value and the last the present one.
 * A single move needs no comparison, which keeps large lists fast.
 */
function differsFromAnswered(codes: readonly string[], upTo: Prisma.Sql): Prisma.Sql {
  const moves = Prisma.sql`
    SELECT own.changes, later.number, later.number <= ${upTo} AS included
    FROM "NoticeRecipient" own JOIN "Notice" told ON told.id = own."noticeId" JOIN "PlanVersion" later ON later.id = told."versionId"
    WHERE own."participationId" = said."participationId"
      AND coalesce(later.number > said."seenVersion", later."publishedAt" > said."saidAt")
      AND (${Prisma.raw(codes.map((code) => `own.changes @> '[{"code": "${code}"}]'`).join(" OR "))})`
  const values = Prisma.sql`(array_agg(${AFTER} ORDER BY number))`
  return Prisma.sql`(SELECT CASE WHEN bool_or(included) IS NOT TRUE THEN false WHEN count(*) = 1 THEN true ELSE EXISTS (
    SELECT FROM (${moves}) moved, jsonb_array_elements(changes) change
    WHERE change->>'code' IN (${Prisma.raw(codes.map((code) => `'${code}'`).join())})
    GROUP BY change->>'meetingId', change->>'code'
    HAVING (array_agg(${BEFORE} ORDER BY number))[1] NOT IN (${values}[count(*)], ${values}[count(*) FILTER (WHERE included)])
  ) END FROM (${moves}) counted)`
}

/** SQL condition: `said` is a yes to a small meeting at a time that is neither its present one nor that of version `upTo`. */
export const isForOldTime = (eventId: Prisma.Sql, upTo: Prisma.Sql = Prisma.sql`later.number`): Prisma.Sql =>
  Prisma.sql`CASE WHEN said.answer = 'ATTEND' AND (SELECT kind = 'meeting' FROM "Event" WHERE id = ${eventId})
  THEN ${differsFromAnswered(["time_changed"], upTo)} ELSE false END`

const IS_FOR_OLD_TIME = isForOldTime(
  Prisma.sql`n."eventId"`,
  Prisma.sql`(SELECT number FROM "PlanVersion" WHERE id = n."versionId")`,
)

/**
 * SQL condition: `said` is what the recipient `r` of notice `n` answered. One answer serves all notices that ask about the
 * same: the event, a meeting, or what only this notice asks. A small meeting that moves to another time asks those anew who said yes.
 */
export const saidAbout = Prisma.sql`said."participationId" = r."participationId" AND said."endedAt" IS NULL AND CASE n."asksAbout"
  WHEN 'EVENT' THEN said."meetingId" IS NULL AND said."noticeId" IS NULL AND said."from" IS NULL AND NOT ${IS_FOR_OLD_TIME}
  WHEN 'MEETING' THEN said."meetingId" = n."meetingId"
  ELSE said."noticeId" = n.id END`

/**
 * SQL condition: the time or the room of one of the person's meetings is not what `said` answered, now or in version
 * `upTo`. An answer that names no version, such as a first reply entered on the guest list, counts from its time.
 */
export const beforeMove = (upTo: Prisma.Sql = Prisma.sql`later.number`): Prisma.Sql =>
  differsFromAnswered(["time_changed", "room_changed"], upTo)
