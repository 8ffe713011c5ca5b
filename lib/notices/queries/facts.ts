import { PREPARED, type Tx } from "@/lib/platform/db"
import type { NoticeFacts } from "../checks"
import { answeredCopies, REACH } from "./receipts"

/** Callers check permissions. */
export async function noticeFactsOf(eventId: string, tx: Tx): Promise<NoticeFacts> {
  const [row] = await tx.$queryRaw<{ facts: NoticeFacts }[]>`
    ${PREPARED} WITH told AS (
      SELECT r."participationId" AS id, said.id IS NULL AS unanswered, said."seenVersion" < r.number AS outdated,
        r.number > 1 AND coalesce(said."saidAt" < n."createdAt", true) AND ${REACH} <> 'seen' AS unseen
      FROM ${answeredCopies(eventId, null)}
    ), asked AS (
      SELECT place.id, place."personId", said.answer, said.decision, said."decidedAt" FROM "Presence" said
      JOIN "Participation" place ON place.id = said."participationId"
      WHERE place."eventId" = ${eventId} AND said."endedAt" IS NULL AND said.decision IN ('PENDING', 'REFUSED'))
    SELECT json_build_object(
      'firstSentAt', (SELECT floor(extract(epoch FROM min("createdAt")) / 60) FROM "Notice" WHERE "eventId" = ${eventId}),
      'never', ARRAY(SELECT id FROM "Participation" place WHERE "eventId" = ${eventId} AND category <> 'STAFF' AND EXISTS (SELECT FROM told)
        AND (SELECT 1 FROM "NoticeRecipient" WHERE "participationId" = place.id LIMIT 1) IS NULL),
      'unanswered', ARRAY(SELECT id FROM told WHERE unanswered),
      'unseen', ARRAY(SELECT id FROM told WHERE unseen),
      'outdated', ARRAY(SELECT id FROM told WHERE outdated AND NOT unseen),
      'leaveOpen', ARRAY(SELECT id FROM asked WHERE decision = 'PENDING' AND answer = 'LEAVE'),
      'leaves', ARRAY(SELECT json_build_object('participationId', place.id, 'meetingId', asked."meetingId", 'from', asked."from", 'to', asked."to",
          'saidAt', asked."saidAt", 'reason', asked.reason)
        FROM "Presence" asked JOIN "Participation" place ON place.id = asked."participationId" WHERE place."eventId" = ${eventId}
        AND asked.answer = 'LEAVE' AND asked."endedAt" IS NULL AND asked."noticeId" IS NULL AND asked.decision <> 'REFUSED' ORDER BY asked.id),
      'substituteOpen', ARRAY(SELECT id FROM asked WHERE decision = 'PENDING' AND answer = 'SUBSTITUTE'),
      'refusalUntold', ARRAY(SELECT id FROM asked WHERE decision = 'REFUSED' AND (SELECT email FROM "Person" WHERE id = "personId") = ''
        AND NOT EXISTS (SELECT FROM "OutboxMessage" WHERE kind = 'decision' AND payload->>'pageOf' = asked.id AND "sentAt" >= "decidedAt")
        AND NOT EXISTS (SELECT FROM "PersonalLink" WHERE "participationId" = asked.id AND "lastOpenedAt" >= "decidedAt"))) AS facts`
  if (!row) throw new Error("a SELECT without FROM has one row")
  return row.facts
}
