import { subMinutes } from "date-fns"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"

/** Whatever shows, prints or exports the address of a link to an account calls this. */
export async function noteKnownLinks(tx: Tx, actor: Actor, linkIds: readonly string[]): Promise<void> {
  if (actor.kind !== "user" || linkIds.length === 0) return
  await tx.$executeRaw`
    INSERT INTO "KnownLink" ("userId", "linkId")
    SELECT u.id, link FROM "User" u, unnest(${linkIds}::text[]) link WHERE u.id = ${actor.id} ORDER BY link ON CONFLICT DO NOTHING`
}

/** The same for the personal links that an event has issued to these people. */
export async function noteKnownPages(tx: Tx, actor: Actor, participationIds: readonly string[]): Promise<void> {
  const links = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "PersonalLink"
    WHERE "participationId" = ANY(${participationIds}::text[]) AND "revokedAt" IS NULL AND "standingLinkId" IS NULL`
  await noteKnownLinks(
    tx,
    actor,
    links.map(({ id }) => id),
  )
}

/** An account knows the links of its own person, which have reached it by message. */
export async function noteOwnLinks(tx: Tx, userId: string, personId: string): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "KnownLink" ("userId", "linkId")
    SELECT ${userId}::text, id FROM "StandingLink" WHERE "personId" = ${personId} AND "revokedAt" IS NULL
    UNION ALL SELECT ${userId}::text, id FROM "FeedLink" WHERE kind = 'PERSON' AND "subjectId" = ${personId} AND "revokedAt" IS NULL
    UNION ALL SELECT ${userId}::text, link.id FROM "PersonalLink" link JOIN "Participation" place ON place.id = link."participationId"
      WHERE place."personId" = ${personId} AND link."revokedAt" IS NULL AND link."standingLinkId" IS NULL
    ON CONFLICT DO NOTHING`
}

const USED_AGAIN_MINUTES = 10

export async function noteLinkUse(linkId: string, tx: Tx = db()): Promise<void> {
  const now = clock.now()
  await tx.$executeRaw`
    INSERT INTO "LinkUse" ("linkId", at) SELECT ${linkId}::text, ${now}::timestamptz
    WHERE NOT EXISTS (SELECT FROM "LinkUse" WHERE "linkId" = ${linkId} AND at > ${subMinutes(now, USED_AGAIN_MINUTES)})
    ON CONFLICT ("linkId") DO UPDATE SET at = excluded.at`
}
