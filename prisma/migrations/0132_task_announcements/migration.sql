-- AlterTable
ALTER TABLE "Task"
ADD COLUMN     "announcedAssignedAt" TIMESTAMPTZ(3),
ADD COLUMN     "announcedAt" TIMESTAMPTZ(3),
ADD COLUMN     "announcedCalledOff" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "announcedDueAt" TIMESTAMPTZ(3),
ADD COLUMN     "announcedFirstDay" TEXT,
ADD COLUMN     "announcedMeetingId" TEXT,
ADD COLUMN     "announcedMeetingStart" TIMESTAMPTZ(3),
ADD COLUMN     "announcedRoomId" TEXT,
ADD COLUMN     "announcedStartsAt" TIMESTAMPTZ(3),
ADD COLUMN     "announcedToId" TEXT,
ADD COLUMN     "dueSoonRemindedAt" TIMESTAMPTZ(3),
ADD COLUMN     "escalatedToId" TEXT,
ADD COLUMN     "formerDoneAt" TIMESTAMPTZ(3),
ADD COLUMN     "formerRoomId" TEXT,
ADD COLUMN     "movedAfterFinishAt" TIMESTAMPTZ(3),
ADD COLUMN     "needsAccepting" BOOLEAN NOT NULL DEFAULT true,
ADD COLUMN     "overdueEscalatedAt" TIMESTAMPTZ(3),
ADD COLUMN     "overdueRemindedAt" TIMESTAMPTZ(3),
ADD COLUMN     "startsAt" TIMESTAMPTZ(3),
ADD COLUMN     "unacceptedEscalatedAt" TIMESTAMPTZ(3),
ADD COLUMN     "unacceptedRemindedAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "TaskHelper" ADD COLUMN     "announcedAt" TIMESTAMPTZ(3);

-- CreateTable
CREATE TABLE "LastReminder" (
    "personId" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "LastReminder_pkey" PRIMARY KEY ("personId")
);

DROP TRIGGER note_plan_row ON "Task";
CREATE TRIGGER note_plan_row AFTER INSERT OR UPDATE OF "ownerId" ON "Task"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'eventId', 'meetingId', 'ownerId', 'announcedToId');

-- The marks become columns, as in lib/session/tasks/rules/released-marks.ts. An event file may have brought marks that cannot be read.
ALTER TABLE "Task" DISABLE TRIGGER USER;

CREATE FUNCTION time_of_mark(written text) RETURNS timestamptz LANGUAGE plpgsql AS $$
BEGIN
  RETURN CASE WHEN written ~ '^[0-9]{1,14}$' THEN timestamptz 'epoch' + written::bigint * interval '1 millisecond'
    WHEN written ~ '^[0-9]{4}-[0-9]{2}-[0-9]{2}T' THEN written::timestamptz END;
EXCEPTION WHEN data_exception THEN RETURN NULL;
END $$;

CREATE FUNCTION text_in_mark(at timestamptz) RETURNS text LANGUAGE sql AS $$
  SELECT coalesce(to_char(at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'), 'null') $$;

CREATE FUNCTION latest_mark(marks jsonb, prefix text) RETURNS TABLE (rest text, at timestamptz) LANGUAGE sql AS $$
  SELECT substr(key, length(prefix) + 1), time_of_mark(value) FROM jsonb_each_text(marks)
  WHERE starts_with(key, prefix) ORDER BY 2 DESC NULLS LAST LIMIT 1 $$;

UPDATE "Task" SET
  "announcedToId" = "ownerId", "announcedAssignedAt" = "assignedAt", "announcedAt" = marks.at, "announcedDueAt" = marks.due,
  "announcedCalledOff" = marks.is_off,
  "announcedMeetingId" = substring(nullif(marks.occasion[1], 'event') FROM '^[A-Za-z0-9_-]{5,64}$'),
  "announcedMeetingStart" = CASE WHEN marks.occasion[2] ~ '^[0-9]+$' THEN time_of_mark(marks.occasion[2] || '000') END,
  "announcedRoomId" = CASE WHEN marks.occasion[1] <> 'event' THEN
    (SELECT part FROM unnest(marks.occasion[2:]) part WHERE part ~ '^[A-Za-z0-9_-]{5,64}$' AND part !~ '^[0-9]+$' LIMIT 1) END,
  "announcedFirstDay" = CASE WHEN marks.occasion[1] = 'event' AND time_of_mark(marks.occasion[2] || 'T00:00:00Z') IS NOT NULL
    THEN substring(marks.occasion[2] FROM '^[0-9-]{10}$') END,
  "dueSoonRemindedAt" = time_of_mark(told ->> concat_ws(' ', 'soon', marks.given, text_in_mark(marks.due))),
  "unacceptedRemindedAt" = time_of_mark(told ->> concat_ws(' ', 'unaccepted', marks.given)),
  "overdueRemindedAt" = time_of_mark(told ->> concat_ws(' ', 'overdue', marks.given, text_in_mark(marks.due))),
  "escalatedToId" = "leaderId",
  "unacceptedEscalatedAt" = time_of_mark(told ->> ('unaccepted ' || marks.given || ' ' || "leaderId")),
  "overdueEscalatedAt" = time_of_mark(told ->> ('overdue ' || marks.given || ' ' || text_in_mark(marks.due) || ' ' || "leaderId")),
  "formerRoomId" = substring(marks.former_room FROM '^[A-Za-z0-9_-]{5,64}$'), "formerDoneAt" = marks.former_done,
  "movedAfterFinishAt" = time_of_mark(told ->> ('moved ' || "ownerId" || ' '))
FROM (
  SELECT task.id, given, deadline.at, coalesce(deadline.rest = 'off', false) AS is_off,
    CASE WHEN deadline.rest = 'off' THEN task."dueAt" ELSE time_of_mark(deadline.rest) END AS due,
    string_to_array(occasion.rest, ' ') AS occasion, redo.rest AS former_room, redo.at AS former_done
  FROM "Task" task CROSS JOIN LATERAL (SELECT task."ownerId" || ' ' || text_in_mark(task."assignedAt") AS given) assignment
    LEFT JOIN LATERAL latest_mark(task.told, 'due ' || given || ' ') deadline ON true
    LEFT JOIN LATERAL latest_mark(task.told, 'for ' || task."ownerId" || ' ') occasion ON true
    LEFT JOIN LATERAL latest_mark(task.told, 'redo ' || task."ownerId" || ' ') redo ON true
  WHERE coalesce(deadline.rest, occasion.rest) IS NOT NULL) marks
WHERE "Task".id = marks.id;

UPDATE "TaskHelper" SET "announcedAt" = time_of_mark(told ->> ('with ' || "participationId")) FROM "Task" WHERE id = "taskId";

INSERT INTO "LastReminder" ("personId", at)
SELECT place."personId", max(sent.at) FROM "Task" task
  CROSS JOIN LATERAL (VALUES ("ownerId", greatest("dueSoonRemindedAt", "unacceptedRemindedAt", "overdueRemindedAt")),
    ("leaderId", greatest("unacceptedEscalatedAt", "overdueEscalatedAt"))) sent (id, at)
  JOIN "Participation" place ON place.id = sent.id
WHERE sent.at IS NOT NULL GROUP BY 1;

-- Only a secretariat had accepting. The office's own tasks followed its usual events.
UPDATE "Task" SET "needsAccepting" = false FROM "Event" e
WHERE e.id = "eventId" AND CASE WHEN e.kind = 'office'
  THEN EXISTS (SELECT FROM "OfficeSettings" WHERE settings->>'organisation' <> 'congress')
  ELSE e.settings->>'eventType' = 'ordinary' END;

DROP FUNCTION latest_mark, text_in_mark, time_of_mark;
ALTER TABLE "Task" ENABLE TRIGGER USER;
ALTER TABLE "Task" DROP COLUMN "told";
