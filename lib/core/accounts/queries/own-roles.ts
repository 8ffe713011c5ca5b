import { Prisma } from "@/lib/generated/prisma/client"
/** SQL conditions on the participation `place` of the event `e`: it keeps duty; it answers or decides for a unit. */
export const OWN_ROLES = {
  duty: Prisma.sql`EXISTS (SELECT FROM "DutyShift" WHERE "holderId" = place.id)`,
  unit: Prisma.sql`(EXISTS (SELECT FROM "UnitAgent" WHERE "participationId" = place.id) OR place."groupRole" = 'HEAD' AND e.settings @> '{"notices": {"headsFirst": true}}')`,
}
