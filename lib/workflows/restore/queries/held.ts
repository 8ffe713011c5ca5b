import { mayEditOffice } from "@/lib/core/office/policy"
import type { RestoreHold } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { type Affected, type HeldGroup, LOSS_ROUND } from "../schema"

const SHOWN_GROUPS = 200

/** `groups` are the largest ones, and `count` is the number of all waiting messages. */
export type Held = RestoreHold & {
  readonly groups: readonly HeldGroup[]
  readonly count: number
  readonly affected: readonly Affected[]
}

const loadAffected = ({ restoredAt }: RestoreHold): Promise<Affected[]> =>
  db().$queryRaw`
    SELECT e.id AS "eventId", e."shortTitle" AS title, array_agg(person.name ORDER BY person.name) AS names
    FROM "Participation" place JOIN "Person" person ON person.id = place."personId" JOIN "Event" e ON e.id = place."eventId"
    WHERE place.id IN (
      SELECT payload->>'pageOf' FROM "OutboxMessage" WHERE kind = ${LOSS_ROUND} AND "createdAt" > ${restoredAt}
      UNION SELECT "participationId" FROM "HandMessage" WHERE kind = ${LOSS_ROUND} AND "createdAt" > ${restoredAt})
    GROUP BY e.id ORDER BY e."startsOn", e.id`

/** The restore that holds all sending, with what waits. Null when there is none, or the actor does not administer the office. */
export async function heldFor(actor: Actor): Promise<Held | null> {
  const hold = mayEditOffice(actor) ? await db().restoreHold.findFirst() : null
  if (!hold) return null
  // A system administrator runs the channels, and may not read what an event sends.
  const readsSubjects = actor.kind !== "user" || actor.role === "ADMINISTRATOR"
  const groups = await db().$queryRaw<(HeldGroup & { all: number })[]>`
    SELECT channel, subject, "createdAt" <= ${hold.restoredAt} AS "isOld", count(*)::int, min("createdAt") AS "writtenAt",
      sum(count(*)) OVER ()::int AS "all"
    FROM (
      SELECT channel, CASE WHEN ${readsSubjects} THEN coalesce(payload->>'subject', '') ELSE '' END AS subject, "createdAt"
      FROM "OutboxMessage" WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused
      UNION ALL SELECT 'webhook', kind, "createdAt" FROM "WebhookDelivery" WHERE "sentAt" IS NULL AND "failedAt" IS NULL) waiting
    GROUP BY 1, 2, 3 ORDER BY 4 DESC, 1, 2, 3 LIMIT ${SHOWN_GROUPS}`
  return { ...hold, groups, count: groups[0]?.all ?? 0, affected: readsSubjects ? await loadAffected(hold) : [] }
}
