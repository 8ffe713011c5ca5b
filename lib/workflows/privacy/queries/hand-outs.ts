import { HAND_OUTS } from "@/lib/core/audit/schema"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import type { HandedOutCopy } from "../schema"

/** Of the downloads by personal links, only this many are listed. */
const MOST_BY_LINK = 200

/**
 * The files and prints that hold a person, or may hold them, newest first. `ids`: of the person, or of places of theirs on lists.
 * A file of an event that does not list them has no title, because the reader may not know that event. Callers check permissions.
 */
export const handOutsAbout = (ids: readonly string[], tx: Tx = db()): Promise<HandedOutCopy[]> =>
  tx.$queryRaw<HandedOutCopy[]>`
    WITH given AS (SELECT unnest(${[...ids]}::text[]) AS id),
    persons AS (SELECT id FROM given UNION SELECT "personId" FROM "Participation" JOIN given USING (id)),
    places AS (SELECT id, "eventId" FROM "Participation" WHERE "personId" IN (SELECT id FROM persons)),
    own AS (SELECT id FROM persons UNION SELECT id FROM places
      UNION SELECT "goneId" FROM "PersonMerge" WHERE "keptId" IN (SELECT id FROM persons)),
    entries AS (
      SELECT a.id, a."eventId", a.at, a."actorName" AS who, a.action, a."subjectTitle", (a.after->>'people')::int AS people,
        a."actorId" LIKE 'link:%' AS "byLink",
        row_number() OVER (PARTITION BY a."actorId" LIKE 'link:%' ORDER BY a.id DESC) AS nth,
        row_number() OVER (PARTITION BY a.action, a."subjectId" ORDER BY a.id DESC) AS "nthOfSubject"
      FROM "AuditEntry" a
      WHERE a.action COLLATE "C" = ANY(${[...HAND_OUTS]}) AND a.after IS NOT NULL AND (
        a.after->'_people' ?| ARRAY(SELECT id FROM own)
        -- A long list counts for everybody of its event, and so does an entry without ids. The log cannot be completed afterwards.
        OR a."eventId" IN (SELECT "eventId" FROM places) AND (a.after->>'_wholeList' = 'true'
          OR NOT (a.after ? '_people') AND coalesce((a.after->>'people')::int, 1) > 0)
        -- A token's reading, and an export of the directory or the log that was not searched for names, may hold anybody.
        OR (a.action = 'token.read' OR a."subjectId" IN ('/directory', 'audit') AND NOT (a.after ? '_wholeList'))
          AND a.at >= (SELECT min("createdAt") FROM "Person" JOIN persons USING (id))))
    SELECT entries.id::text, coalesce("eventId", ${OFFICE_ID}) AS "eventId", at, who, action, people,
      CASE WHEN "eventId" IS NULL OR "eventId" = ${OFFICE_ID} OR "eventId" IN (SELECT "eventId" FROM places)
        THEN "subjectTitle" ELSE '' END AS title
    FROM entries WHERE (NOT "byLink" OR nth <= ${MOST_BY_LINK}) AND (action <> 'token.read' OR "nthOfSubject" = 1)
    ORDER BY entries.id DESC`
