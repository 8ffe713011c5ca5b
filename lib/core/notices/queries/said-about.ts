import { Prisma } from "@/lib/generated/prisma/client"

/** SQL condition: one of these changes befell a meeting of the person since the answer `said`, in a version `upTo` that number. */
const changedSince = (codes: readonly string[], upTo: Prisma.Sql): Prisma.Sql => Prisma.sql`EXISTS (
  SELECT FROM "Itinerary" own JOIN "PlanVersion" later ON later.id = own."versionId"
  WHERE own."participationId" = said."participationId" AND later.number <= ${upTo}
    AND coalesce(later.number > said."seenVersion", later."publishedAt" > said."saidAt")
    AND (${Prisma.raw(codes.map((code) => `own.changes @> '[{"code": "${code}"}]'`).join(" OR "))}))`

/** SQL condition: `said` promises to come to a small meeting at a time that has been replaced, in a version `upTo` that number. */
export const isForOldTime = (eventId: Prisma.Sql, upTo: Prisma.Sql = Prisma.sql`later.number`): Prisma.Sql =>
  Prisma.sql`CASE WHEN said.answer = 'ATTEND' AND (SELECT kind = 'meeting' FROM "Event" WHERE id = ${eventId})
  THEN ${changedSince(["time_changed"], upTo)} ELSE false END`

const IS_FOR_OLD_TIME = isForOldTime(
  Prisma.sql`n."eventId"`,
  Prisma.sql`(SELECT number FROM "PlanVersion" WHERE id = n."versionId")`,
)

/**
 * SQL condition: `said` is what the recipient `r` of notice `n` answered. One answer serves all notices that ask about the
 * same: the event, a meeting, or what only this notice asks. A small meeting that moves to another time asks anew.
 */
export const saidAbout = Prisma.sql`said."participationId" = r."participationId" AND said."endedAt" IS NULL AND CASE n."asksAbout"
  WHEN 'EVENT' THEN said."meetingId" IS NULL AND said."noticeId" IS NULL AND said."from" IS NULL AND NOT ${IS_FOR_OLD_TIME}
  WHEN 'MEETING' THEN said."meetingId" = n."meetingId"
  ELSE said."noticeId" = n.id END`

/**
 * SQL condition: the time or the room of one of the person's meetings has changed since the answer `said`, in a version `upTo` that
 * number. Answers of earlier releases that somebody else entered name no version.
 */
export const beforeMove = (upTo: Prisma.Sql = Prisma.sql`later.number`): Prisma.Sql =>
  changedSince(["time_changed", "room_changed"], upTo)
