-- AlterTable
ALTER TABLE "PrintedBadge" ADD COLUMN     "days" TEXT;

-- AlterTable
ALTER TABLE "QuestionAnswer" ADD COLUMN     "replacesId" TEXT;

-- CreateTable
CREATE TABLE "AnswerOrigin" (
    "id" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "part" TEXT,
    "questionId" TEXT,
    "source" TEXT NOT NULL,
    "givenAt" TIMESTAMPTZ(3),

    CONSTRAINT "AnswerOrigin_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "AnswerOrigin_participationId_idx" ON "AnswerOrigin"("participationId");

-- CreateIndex
CREATE INDEX "AnswerOrigin_questionId_idx" ON "AnswerOrigin"("questionId");

-- CreateIndex
CREATE INDEX "QuestionAnswer_replacesId_idx" ON "QuestionAnswer"("replacesId");

-- AddForeignKey
ALTER TABLE "QuestionAnswer" ADD CONSTRAINT "QuestionAnswer_replacesId_fkey" FOREIGN KEY ("replacesId") REFERENCES "QuestionAnswer"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AnswerOrigin" ADD CONSTRAINT "AnswerOrigin_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AnswerOrigin" ADD CONSTRAINT "AnswerOrigin_questionId_fkey" FOREIGN KEY ("questionId") REFERENCES "Question"("id") ON DELETE CASCADE ON UPDATE CASCADE;

SELECT note_rows_of('AnswerOrigin');

ALTER TABLE "AnswerOrigin" ADD CONSTRAINT "AnswerOrigin_part_or_question" CHECK (num_nonnulls(part, "questionId") = 1);

-- The origins of the stored answers. The newest record of an answer says who gave it: an entry of the audit log, or a reply's own
-- row. An import logged its changes under the organiser's name, so a value that equals the last file's and was written beside an
-- import is the file's. So is one that equals it and has no record at all. Any other without a record is of unknown origin.
WITH places AS (
  SELECT place.* FROM "Participation" place JOIN "Event" e ON e.id = place."eventId" WHERE e.kind NOT IN ('office', 'meeting')
), stored AS (
  SELECT place.id, 'reply' AS key, ARRAY['Reply', '回复'] AS labels, coalesce(place.imported->>'reply', '') AS filed,
    CASE WHEN said."endedAt" IS NOT NULL THEN '' WHEN said.answer = 'ATTEND' THEN 'COMING'
      WHEN said.answer = 'LEAVE' AND said."waitingSince" IS NULL THEN 'DECLINED' ELSE 'OTHER' END AS value,
    coalesce(said."endedAt", said."saidAt") AS at, CASE WHEN said."endedAt" IS NULL THEN said."saidById" END AS author
  FROM places place, LATERAL (SELECT * FROM "Presence" WHERE "participationId" = place.id
    AND num_nonnulls("noticeId", "meetingId", "from") = 0 ORDER BY "endedAt" DESC NULLS FIRST LIMIT 1) said
  -- A guest's no that only follows the host's is no answer of theirs.
  WHERE said."saidById" IS DISTINCT FROM place."guestOfId"
  UNION ALL
  SELECT id, 'days', ARRAY['Days', '参加日期'], coalesce(imported->>'days', ''), array_to_string("absentDays", E'\n'), NULL, NULL FROM places
  UNION ALL
  SELECT id, 'diet', '{}', coalesce(imported->>'diet', ''), diet, NULL, NULL FROM places
  UNION ALL
  SELECT id, 'accessNeeds', '{}', coalesce(imported->>'accessNeeds', ''), "accessNeeds", NULL, NULL FROM places
  UNION ALL
  -- Whether a file's party still stands is compared at each import, so only its having one counts here.
  SELECT place.id, 'guests', ARRAY['Guests', '同伴'], CASE WHEN place.imported->>'guests' <> '' THEN 'some' ELSE '' END,
    CASE WHEN EXISTS (SELECT FROM "Participation" WHERE "guestOfId" = place.id AND NOT imported ? 'name') THEN 'some' ELSE '' END, NULL, NULL
  FROM places place
  UNION ALL
  SELECT place.id, 'partner', ARRAY['Partner', '伴侣'], linked.value, linked.value, NULL, NULL
  FROM places place, LATERAL (SELECT CASE WHEN place."partnerId" IS NOT NULL
    OR EXISTS (SELECT FROM "Participation" WHERE "partnerId" = place.id) THEN 'some' ELSE '' END AS value) linked
  UNION ALL
  SELECT place.id, q.id, ARRAY[q.label, q.heading],
    coalesce((SELECT string_agg(line, E'\n' ORDER BY line) FROM regexp_split_to_table(place.imported->>('answer ' || q.heading), E'\n') line), ''),
    coalesce(given.value, ''), given.at, NULL
  FROM places place JOIN "Question" q ON q."eventId" = place."eventId",
    LATERAL (SELECT string_agg(coalesce(o.label, a.text), E'\n' ORDER BY coalesce(o.label, a.text)) AS value, max(a."chosenAt") AS at
      FROM "QuestionAnswer" a LEFT JOIN "QuestionOption" o ON o.id = a."optionId"
      WHERE a."participationId" = place.id AND a."questionId" = q.id) given
), imports AS MATERIALIZED (
  SELECT "eventId", "actorId", at FROM "AuditEntry" WHERE action = 'people.import'
), recorded AS (
  SELECT stored.*, place."eventId", place."createdAt", coalesce(stored.author, entry."actorId") AS "by",
    CASE WHEN stored.author IS NULL THEN coalesce(entry.at, stored.at) ELSE stored.at END AS "when", entry.at AS "loggedAt"
  FROM stored JOIN places place USING (id) LEFT JOIN LATERAL (
    SELECT "actorId", at FROM "AuditEntry" WHERE "subjectKind" = 'participation' AND "subjectId" = stored.id
      AND ((action = 'people.answer' AND "after"->'answers' ?| stored.labels)
        OR (stored.key = 'reply' AND action IN ('presence.withdraw', 'presence.return') AND stored.author IS NULL)
        OR (stored.key IN ('diet', 'accessNeeds') AND before->stored.key <> "after"->stored.key))
    ORDER BY id DESC LIMIT 1) entry ON true
), judged AS (
  SELECT recorded.*, CASE
    WHEN starts_with("by", 'link:') THEN 'PERSON'
    WHEN value = filed AND ("by" IS NULL OR EXISTS (SELECT FROM imports WHERE imports."eventId" = recorded."eventId"
      AND imports."actorId" = recorded."by" AND imports.at BETWEEN coalesce("loggedAt", "when") - interval '1 second'
        AND coalesce("loggedAt", "when") + interval '1 minute')) THEN 'FILE'
    WHEN "by" IN (SELECT id FROM "User") THEN 'ORGANISER'
    ELSE 'UNKNOWN' END AS source
  FROM recorded WHERE value <> '' OR filed <> '' OR "by" IS NOT NULL OR "when" IS NOT NULL
)
INSERT INTO "AnswerOrigin" (id, "participationId", part, "questionId", source, "givenAt")
SELECT gen_random_uuid(), judged.id, CASE WHEN q.id IS NULL THEN key END, q.id, source,
  CASE WHEN source = 'FILE' THEN coalesce("when", "createdAt") ELSE "when" END
FROM judged LEFT JOIN "Question" q ON q.id = judged.key;
