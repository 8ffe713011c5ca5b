import { OWN_ROLES } from "@/lib/accounts/queries/own-roles"
import { linkTokenHash } from "@/lib/accounts/rules/link-token"
import { db, PREPARED } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"

/**
 * `xmin` is PostgreSQL's own mark of the transaction that last wrote a row. The event's is of no use here: every change of the
 * draft writes that row.
 */
const stateOfLink = readTogether<string, { state: string }>(
  (tx, hashes) => tx.$queryRaw`
  ${PREPARED} SELECT ask.nth::int, one.state FROM unnest(${hashes}::text[]) WITH ORDINALITY AS ask(hash, nth), LATERAL (
    SELECT concat_ws('|', link."seenVersion", link.language, place.xmin, ${OWN_ROLES.duty}, ${OWN_ROLES.unit},
      md5(concat_ws('|', e.title, e."shortTitle", e.zone, e.settings)),
      (SELECT xmin FROM "Person" WHERE id = place."personId"), (SELECT xmin FROM "Group" WHERE id = place."groupId"),
      (SELECT max(number) FROM "PlanVersion" WHERE "eventId" = e.id),
      ARRAY(SELECT xmin FROM "Itinerary" WHERE "participationId" = place.id),
      ARRAY(SELECT xmin FROM "NoticeRecipient" WHERE "participationId" = place.id),
      ARRAY(SELECT xmin FROM "Presence" WHERE "participationId" = place.id)) AS state
    FROM "PersonalLink" link JOIN "Participation" place ON place.id = link."participationId" JOIN "Event" e ON e.id = place."eventId"
    WHERE link."tokenHash" = ask.hash AND link."revokedAt" IS NULL AND e."archivedAt" IS NULL LIMIT 1) one`,
)

/** Changes whenever anything does that stands on the page of a personal link. Undefined for a link that opens nothing. */
export const ownPageState = async (token: string): Promise<string | undefined> =>
  (await stateOfLink(db(), linkTokenHash(token)))?.state
