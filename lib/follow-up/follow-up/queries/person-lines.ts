import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { Prisma } from "@/lib/generated/prisma/client"

const counts = z.array(z.object({ count: z.number() }))

/** On the page to which reminders lead: how many items concern the person. Those that have ended still lead to their list. */
export const rows: PersonLines["rows"] = () => Prisma.sql`
  SELECT count(*) FILTER (WHERE item."endedOn" IS NULL)::int AS count FROM "FollowUpItem" item
  WHERE e.id = ${OFFICE_ID} AND item.id IN (
    SELECT id FROM "FollowUpItem" WHERE "ownerId" = place."personId" OR "askerId" = place."personId"
    UNION SELECT own.id FROM "FollowUpItem" own JOIN "Unit" unit ON unit.id = own."unitId" WHERE unit."liaisonId" = place."personId"
    UNION SELECT "itemId" FROM "FollowUpHelper" helper LEFT JOIN "Unit" unit ON unit.id = helper."unitId"
      WHERE "untilOn" IS NULL AND place."personId" IN (helper."personId", unit."liaisonId"))
  HAVING count(*) > 0`

export const lines: PersonLines["lines"] = (found) =>
  counts.parse(found).map(
    (values): PersonLine => ({
      at: null,
      urgency: "planned",
      sentence: { key: "personLines.followUp", values },
      path: "/follow-up",
    }),
  )
