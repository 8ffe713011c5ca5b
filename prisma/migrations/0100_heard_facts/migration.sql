-- CreateTable
CREATE TABLE "HeardFact" (
    "id" BIGSERIAL NOT NULL,
    "participationId" TEXT NOT NULL,
    "round" TEXT NOT NULL,
    "part" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "value" JSONB,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "copiedFor" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "toldAt" TIMESTAMPTZ(3),
    "how" TEXT,
    "toldBy" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "HeardFact_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "HeardFact_participationId_round_idx" ON "HeardFact"("participationId", "round");

-- Waiting messages become derived, and keep their stored text for the record. Nobody knows whether one was copied, so all may have been heard.
CREATE TABLE waiting_notice AS
SELECT m.reader, m.round, n."createdAt", r.changes, v.number, e.kind = 'meeting' AS small, e."shortTitle" AS topic,
  CASE WHEN n."wantsAnswer" AND (e.kind = 'meeting' OR NOT EXISTS (SELECT FROM "Presence" WHERE "participationId" = m.reader))
    THEN coalesce(to_char(n."answerBy" AT TIME ZONE e.zone, 'YYYY-MM-DD HH24:MI'), '') END AS "answerBy",
  v.number = 1 OR r.changes @> '[{"code": "person_added"}]' AS newcomer
FROM (SELECT "participationId" AS reader, round FROM "HandMessage" WHERE kind = 'notice' AND "toldAt" IS NULL
  UNION SELECT payload->>'pageOf', round FROM "OutboxMessage" WHERE kind = 'notice' AND "sentAt" IS NULL) m
JOIN "Notice" n ON n.id = split_part(m.round, ':', 2) AND n.kind = 'PUBLISHED'
JOIN "NoticeRecipient" r ON r."noticeId" = n.id AND r."participationId" = m.reader
JOIN "PlanVersion" v ON v.id = n."versionId"
JOIN "Event" e ON e.id = n."eventId" AND e."archivedAt" IS NULL;

INSERT INTO "HeardFact" ("participationId", round, part, key, value, "createdAt", "copiedFor")
SELECT reader, round, 'plan', key, CASE WHEN number = 1 OR NOT newcomer THEN to_jsonb(number - 1) END, "createdAt", '{unsure}'
FROM waiting_notice, LATERAL (
  SELECT 'invitation' AS key WHERE newcomer OR small
  UNION SELECT coalesce(coalesce(substring(change->>'code' FROM '^(seat|role|speech)_'), 'meeting') || ' ' || (change->>'meetingId'), 'invitation')
  FROM jsonb_array_elements(changes) change WHERE NOT newcomer AND change->>'code' <> 'late_change') fact
ORDER BY number, key;

CREATE TABLE waiting_line AS
SELECT reader, round, "createdAt", nth, change->'words' AS words, coalesce(change->>'about', round || ' ' || nth) AS key,
  CASE WHEN change->>'about' = 'bed' THEN 'lodging' WHEN change->>'about' ~ '^(ride |leads$|pickUp$)' THEN 'buses'
    WHEN change->>'about' ~ '^meal ' THEN 'meals' END AS part
FROM waiting_notice, jsonb_array_elements(changes) WITH ORDINALITY AS line(change, nth) WHERE change->>'code' = 'late_change'
UNION ALL
SELECT m."participationId", m.round, m."createdAt", nth, jsonb_build_object('zh-CN', item->>'text'),
  -- A shift was "id:holder:from:to".
  coalesce((SELECT concat_ws(' ', role, split_part(item->>'about', ':', 3), split_part(item->>'about', ':', 4))
    FROM "DutyShift" WHERE m.kind = 'duty' AND id = split_part(item->>'about', ':', 1)), item->>'about'),
  replace(m.kind, 'task', 'tasks')
FROM "HandMessage" m, jsonb_array_elements(m.words->'lines') WITH ORDINALITY AS line(item, nth)
WHERE m."toldAt" IS NULL AND m.kind IN ('lodging', 'buses', 'meals', 'cars', 'duty', 'task')
  AND NOT EXISTS (SELECT FROM jsonb_array_elements(m.words->'lines') other WHERE other->>'about' IS NULL)
  AND coalesce(60 * (item->>'until')::float8 > extract(epoch FROM now()), true);

-- A fact counts as unheard, so it is stated as it is now. A loss keeps its words, which are said while the fact is absent.
INSERT INTO "HeardFact" ("participationId", round, part, key, value, "createdAt", "copiedFor")
SELECT reader, round, fact.part, fact.key, fact.value, "createdAt", '{unsure}' FROM waiting_line waiting, LATERAL (
  SELECT waiting.part, waiting.key, NULL::jsonb AS value WHERE waiting.part IS NOT NULL
  UNION ALL SELECT 'remark', concat_ws(' ', waiting.part, waiting.key), jsonb_build_object('words', words)
  WHERE waiting.part IS NULL OR words::text ~* '取消|不再|退掉|撤销|cancelled|no longer|released|undone|no other car will') fact
ORDER BY "createdAt", round, nth;

UPDATE "HandMessage" m SET words = jsonb_build_object('topic', topic) || words FROM waiting_notice waiting
WHERE (m."participationId", m.round) = (reader, waiting.round) AND words->'topic' IS NULL;

UPDATE "HandMessage" SET words = words || '{"isDerived": true}'
WHERE "toldAt" IS NULL AND ("participationId", round) IN (SELECT "participationId", round FROM "HeardFact");

UPDATE "OutboxMessage" m
SET payload = payload || jsonb_build_object('derived', jsonb_build_object('topic', topic, 'answerBy', "answerBy", 'wordedAt', 0))
FROM waiting_notice waiting WHERE (payload->>'pageOf', m.round) = (reader, waiting.round) AND "sentAt" IS NULL;

UPDATE "HandMessage" SET words = words || jsonb_build_object('fullText', words->'afresh'->'body')
WHERE words->'afresh'->>'isCorrection' = 'true';

DROP TABLE waiting_notice, waiting_line;
