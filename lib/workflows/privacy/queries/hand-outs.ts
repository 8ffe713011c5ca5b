import { HAND_OUTS } from "@/lib/core/audit/schema"
import { db, type Tx } from "@/lib/platform/db"
import type { HandedOutCopy } from "../schema"

const MOST = 200

/**
 * The files and prints with these people in them, newest first. Long lists are recorded without the names: they may contain
 * anybody of their event, so they are included. What delegates took never crowds out what the office took. Callers check permissions.
 */
export const handOutsAbout = (participationIds: readonly string[], tx: Tx = db()): Promise<HandedOutCopy[]> =>
  tx.$queryRaw<HandedOutCopy[]>`
    SELECT found.id::text, "eventId", at, who, action, title, people FROM (
    SELECT a.id, a."eventId", a.at, a."actorName" AS who, a.action, a."subjectTitle" AS title, (a.after->>'people')::int AS people
    FROM "AuditEntry" a
    WHERE a."eventId" IN (SELECT "eventId" FROM "Participation" WHERE id = ANY(${[...participationIds]}))
      AND a.action = ANY(${[...HAND_OUTS]}) AND a.after IS NOT NULL
      AND CASE WHEN a.after ? '_people' THEN a.after->'_people' ?| ${[...participationIds]}
        ELSE coalesce((a.after->>'people')::int, 1) > 0 END
    ORDER BY a."actorId" LIKE 'link:%', a.id DESC LIMIT ${MOST}) found ORDER BY found.id DESC`
