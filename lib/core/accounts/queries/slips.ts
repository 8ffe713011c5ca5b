import { Prisma } from "@/lib/generated/prisma/client"

/** SQL condition: the person of `place` may need joining details after `time`, which the page of a printed code does not show. */
export const mayJoinOnline = (
  time: Prisma.Sql,
): Prisma.Sql => Prisma.sql`(place."attendsOnline" OR EXISTS (SELECT FROM "Meeting" WHERE "eventId" = place."eventId"
  AND "roomId" IS NULL AND "cancelledAt" IS NULL AND "endsAt" > ${time} AND ("joinUrl" <> '' OR "joinNumber" <> '')))`

/** SQL condition: such a person has a printed code, and has not opened their own link since `time`. Whatever they did, they may not know how to join. */
export const hasOnlySlip = (time: Prisma.Sql): Prisma.Sql => Prisma.sql`((
  SELECT coalesce(bool_or("slipHash" IS NOT NULL) AND bool_or("lastOpenedAt" >= ${time}) IS NOT TRUE, false)
  FROM "PersonalLink" WHERE "participationId" = place.id) AND ${mayJoinOnline(time)})`
