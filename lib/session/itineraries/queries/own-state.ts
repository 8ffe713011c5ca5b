import { OWN_ROLES } from "@/lib/core/accounts/queries/own-roles"
import { Prisma } from "@/lib/generated/prisma/client"
import { MASTHEAD_STATE } from "./masthead"

/**
 * SQL: a text that changes with the masthead, published schedule, answers and arrivals on the page of the personal link `link`, whose participation is
 * `place` in the event `e`. `xmin` is PostgreSQL's own mark of the transaction that last wrote a row. The event's is of no use
 * here: every change of the draft writes that row.
 */
export const OWN_STATE = Prisma.sql`concat_ws('|', link."seenVersion", link.language, place.xmin, ${OWN_ROLES.duty}, ${OWN_ROLES.unit},
  e."shortTitle", e.zone, ${MASTHEAD_STATE},
  (SELECT xmin FROM "Person" WHERE id = place."personId"), (SELECT xmin FROM "Group" WHERE id = place."groupId"),
  (SELECT "snapshotStamp" FROM "PlanVersion" WHERE "eventId" = e.id AND number IS NOT NULL ORDER BY number DESC LIMIT 1),
  ARRAY(SELECT xmin FROM "RevisedEntry" WHERE "participationId" = place.id),
  ARRAY(SELECT xmin FROM "NoticeRecipient" WHERE "participationId" = place.id),
  ARRAY(SELECT xmin FROM "Presence" WHERE "participationId" = place.id),
  (SELECT count(*) FROM "HeardFact" WHERE "participationId" = place.id),
  (SELECT count(*) FROM "RegisterEntry" WHERE "participationId" = place.id),
  ARRAY(SELECT xmin FROM "MeetingState" WHERE "eventId" = e.id))`

/** SQL: a list that changes whenever a row of `table` that meets the condition is added, written or deleted. */
export const rowVersions = (table: Prisma.ModelName, condition: string): Prisma.Sql =>
  Prisma.raw(`ARRAY(SELECT xmin FROM "${table}" WHERE ${condition})::text`)
