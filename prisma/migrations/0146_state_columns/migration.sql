-- AlterTable
ALTER TABLE "CarRequest" ADD COLUMN     "keptLeaveKeys" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- AlterTable
ALTER TABLE "Incident" ADD COLUMN     "reporterId" TEXT;

-- AlterTable
ALTER TABLE "Lesson" ADD COLUMN     "keptAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "Task" ADD COLUMN     "assignerId" TEXT,
ADD COLUMN     "cardMoves" JSONB,
ADD COLUMN     "typedDue" JSONB,
ADD COLUMN     "wasReopened" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "AcceptedHandbookGap" (
    "eventId" TEXT NOT NULL,
    "key" TEXT NOT NULL,

    CONSTRAINT "AcceptedHandbookGap_pkey" PRIMARY KEY ("eventId","key")
);

-- CreateTable
CREATE TABLE "MadePaper" (
    "name" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "printedAt" TIMESTAMPTZ(3) NOT NULL,
    "locale" TEXT NOT NULL,
    "fingerprint" TEXT NOT NULL,

    CONSTRAINT "MadePaper_pkey" PRIMARY KEY ("name")
);

-- CreateIndex
CREATE INDEX "MadePaper_eventId_idx" ON "MadePaper"("eventId");

-- AddForeignKey
ALTER TABLE "AcceptedHandbookGap" ADD CONSTRAINT "AcceptedHandbookGap_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MadePaper" ADD CONSTRAINT "MadePaper_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

SELECT note_rows_of('AcceptedHandbookGap');
SELECT note_rows_of('MadePaper');

-- The new columns are filled from the audit log. An entry that was erased has no values, and its subject may be gone.
ALTER TABLE "Task" DISABLE TRIGGER USER;
ALTER TABLE "CarRequest" DISABLE TRIGGER USER;

UPDATE "Task" task SET "typedDue" = entry.after->'_typed' FROM "AuditEntry" entry
WHERE entry."subjectKind" = 'task' AND entry."subjectId" = task.id AND entry.action = 'task.create'
  AND jsonb_typeof(entry.after->'_typed') = 'object';

UPDATE "Task" SET "wasReopened" = true
WHERE id IN (SELECT "subjectId" FROM "AuditEntry" WHERE "subjectKind" = 'task' AND action = 'task.reopen');

UPDATE "Task" task SET "assignerId" = given."actorId" FROM (
  SELECT DISTINCT ON (entry."subjectId") entry."subjectId", entry."actorId"
  FROM "AuditEntry" entry JOIN "User" account ON account.id = entry."actorId"
  WHERE entry."subjectKind" = 'task' AND account."disabledAt" IS NULL
    AND entry.after->>'ownerId' <> coalesce(entry.before->>'ownerId', '')
  ORDER BY entry."subjectId", entry.id DESC) given
WHERE given."subjectId" = task.id;

-- A task has its last list of moves. If it was accepted or reopened since, that list passes through `asAcceptedSteps` of
-- lib/session/tasks/rules/card-moves.ts.
UPDATE "Task" task SET "cardMoves" = CASE
  WHEN EXISTS (SELECT FROM "AuditEntry" later WHERE later."subjectKind" = 'task' AND later."subjectId" = task.id
    AND later.id > listed.id AND later.action IN ('task.accept', 'task.reopen'))
  THEN (
    SELECT coalesce(jsonb_agg(CASE WHEN move ? 'isUnpublished' THEN move ELSE jsonb_build_object('part', next_part) || move END ORDER BY place), '[]')
    FROM (SELECT move, place, coalesce(max((move->>'part')::int) OVER (), 0) + 1 AS next_part
      FROM jsonb_array_elements(listed.moves) WITH ORDINALITY moves (move, place)) numbered)
  ELSE listed.moves END
FROM (
  SELECT DISTINCT ON ("subjectId") "subjectId", id, after->'_cards' AS moves FROM "AuditEntry"
  WHERE "subjectKind" = 'task' AND action IN ('task.create', 'task.update') AND jsonb_typeof(after->'_cards') = 'array'
  ORDER BY "subjectId", id DESC) listed
WHERE listed."subjectId" = task.id;

UPDATE "CarRequest" request SET "keptLeaveKeys" = kept.keys FROM (
  SELECT "subjectId", array_agg(DISTINCT leave_id || ' ' || floor(extract(epoch FROM (after->>'startsAt')::timestamptz) / 60)::bigint) AS keys
  FROM "AuditEntry", jsonb_array_elements_text(after->'_leaveIds') leave_id
  WHERE "subjectKind" = 'car_request' AND action = 'car_request.keep' GROUP BY 1) kept
WHERE kept."subjectId" = request.id;

ALTER TABLE "CarRequest" ENABLE TRIGGER USER;
ALTER TABLE "Task" ENABLE TRIGGER USER;

UPDATE "Incident" incident SET "reporterId" = entry."actorId" FROM "AuditEntry" entry
WHERE entry."subjectKind" = 'incident' AND entry."subjectId" = incident.id AND entry.action = 'incident.create';

-- The subject of these entries is the event, so all its kept lessons get the time of the last.
UPDATE "Lesson" lesson SET "keptAt" = decided.at FROM (
  SELECT DISTINCT ON ("subjectId") "subjectId", at FROM "AuditEntry"
  WHERE "subjectKind" = 'lesson' AND action = 'lesson.keep' ORDER BY "subjectId", id DESC) decided
WHERE decided."subjectId" = lesson."eventId" AND lesson.kept;

INSERT INTO "AcceptedHandbookGap" ("eventId", key)
SELECT DISTINCT event.id, key FROM "AuditEntry" entry JOIN "Event" event ON event.id = entry."eventId",
  unnest((string_to_array(entry.after->>'_accepted', ' '))[2:]) key
WHERE entry."subjectKind" = 'document' AND starts_with(entry.after->>'_accepted', 'handbook ') AND key <> '';

INSERT INTO "MadePaper" (name, "eventId", "printedAt", locale, fingerprint)
SELECT DISTINCT ON (entry.after->>'_made')
  entry.after->>'_made', event.id, (entry.after->>'_at')::timestamptz, entry.after->>'_locale', entry.after->>'_mark'
FROM "AuditEntry" entry JOIN "Event" event ON event.id = entry."eventId"
WHERE entry."subjectKind" = 'document' AND entry.after ?& ARRAY['_made', '_at', '_locale', '_mark']
ORDER BY entry.after->>'_made', entry.id DESC;
