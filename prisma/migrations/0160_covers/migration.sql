-- CreateTable
CREATE TABLE "Cover" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "holderId" TEXT NOT NULL,
    "standInId" TEXT,
    "handler" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "memo" JSONB,
    "name" JSONB NOT NULL,
    "meetingId" TEXT,
    "at" TIMESTAMPTZ(3),
    "changeId" TEXT,

    CONSTRAINT "Cover_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "Cover_eventId_idx" ON "Cover"("eventId");

-- CreateIndex
CREATE INDEX "Cover_holderId_idx" ON "Cover"("holderId");

-- CreateIndex
CREATE INDEX "Cover_standInId_idx" ON "Cover"("standInId");

-- AddForeignKey
ALTER TABLE "Cover" ADD CONSTRAINT "Cover_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Cover" ADD CONSTRAINT "Cover_holderId_fkey" FOREIGN KEY ("holderId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Cover" ADD CONSTRAINT "Cover_standInId_fkey" FOREIGN KEY ("standInId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

SELECT note_rows_of('Cover');

-- The roles that standing absences have passed on were kept in their late changes, or in steps where no review followed.
CREATE TEMPORARY TABLE passed ON COMMIT DROP AS
WITH kept AS (
  SELECT id AS "changeId", NULL::bigint AS "stepId", "eventId", at, record->'subject'->>'id' AS "holderId", record->'answers' AS answers
  FROM "LateChange" WHERE "undoneAt" IS NULL AND record->>'what' IN ('leave', 'substitute')
  UNION ALL
  SELECT NULL, id, "eventId", at, data->'subject'->>'id', data->'answers' FROM "Step" WHERE area = 'absence'
)
SELECT "changeId", "stepId", "eventId", at, "holderId", answer->>'by' AS handler, passing,
  row_number() OVER (ORDER BY at, "changeId", "stepId", nth, place) AS number
FROM kept, jsonb_array_elements(answers) WITH ORDINALITY AS given(answer, nth),
  jsonb_array_elements(CASE WHEN jsonb_typeof(answer->'kept') = 'array' THEN answer->'kept' END) WITH ORDINALITY AS role(passing, place)
WHERE answer->'atOnce' IS NULL AND passing->'from'->>'id' = "holderId" AND passing->'name' IS NOT NULL
  AND EXISTS (SELECT FROM "Presence" WHERE "participationId" = "holderId" AND decision = 'APPROVED' AND "noticeId" IS NULL AND "endedAt" IS NULL);

INSERT INTO "Cover" (id, "eventId", "holderId", "standInId", handler, key, memo, name, "meetingId", at, "changeId")
SELECT overlay(lpad(to_hex((1000 * extract(epoch FROM passed.at))::bigint), 12, '0') PLACING '-' FROM 9 FOR 0) || '-7000-8000-' || lpad(to_hex(number), 12, '0'),
  passed."eventId", passed."holderId", (SELECT id FROM "Participation" WHERE id = passing->'to'->>'id'), handler, passing->>'key',
  passing->'memo', passing->'name',
  coalesce(passing->>'meetingId', task."meetingId", CASE WHEN handler = 'meetings.roles' THEN split_part(passing->>'key', ' ', 2) END),
  coalesce(shift."startsAt", task."dueAt"), "changeId"
FROM passed
  LEFT JOIN "Task" task ON handler = 'tasks.roles' AND task.id = split_part(passing->>'key', ' ', 2)
  LEFT JOIN "DutyShift" shift ON handler = 'shifts.places' AND shift.id = passing->>'key';

UPDATE "LateChange" change SET record = jsonb_set(record, '{answers}', (
  SELECT jsonb_agg(CASE WHEN EXISTS (SELECT FROM passed WHERE "changeId" = change.id AND handler = answer->>'by')
    THEN answer || '{"kept": []}' ELSE answer END ORDER BY nth)
  FROM jsonb_array_elements(record->'answers') WITH ORDINALITY AS given(answer, nth)))
WHERE id IN (SELECT "changeId" FROM passed);

UPDATE "Step" step SET data = jsonb_set(data, '{answers}', (
  SELECT jsonb_agg(CASE WHEN EXISTS (SELECT FROM passed WHERE "stepId" = step.id AND handler = answer->>'by')
    THEN answer || '{"kept": []}' ELSE answer END ORDER BY nth)
  FROM jsonb_array_elements(data->'answers') WITH ORDINALITY AS given(answer, nth)))
WHERE id IN (SELECT "stepId" FROM passed);
