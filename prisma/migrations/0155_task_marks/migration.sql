-- A task no longer keeps a copy of what its owner was told.
DROP TRIGGER note_plan_row ON "Task";
ALTER TABLE "Task" DISABLE TRIGGER USER;

-- The marks applied only to the owner, the assignment and the leading official that they named.
UPDATE "Task" SET "announcedMeetingStart" = NULL, "announcedRoomId" = NULL,
  "formerRoomId" = NULL, "formerDoneAt" = NULL, "movedAfterFinishAt" = NULL
WHERE "announcedToId" IS DISTINCT FROM "ownerId";
UPDATE "Task" SET "announcedAt" = NULL, "dueSoonRemindedAt" = NULL, "unacceptedRemindedAt" = NULL, "overdueRemindedAt" = NULL
WHERE ("announcedToId", "announcedAssignedAt") IS DISTINCT FROM ("ownerId", "assignedAt");
UPDATE "Task" SET "unacceptedEscalatedAt" = NULL, "overdueEscalatedAt" = NULL
WHERE ("announcedToId", "announcedAssignedAt", "escalatedToId") IS DISTINCT FROM ("ownerId", "assignedAt", "leaderId");

-- What differs from the draft may still be untold. lib/session/tasks/store/untold-at-upgrade.ts compares it with what is published.
INSERT INTO "HeardFact" ("participationId", round, part, key, value, "createdAt")
SELECT reader.id, '', 'task-at-upgrade', task.id, CASE WHEN reader.knows THEN jsonb_build_object(
    'startsAt', to_char(task."announcedStartsAt" AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
    'dueAt', to_char(task."announcedDueAt" AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
    'calledOff', task."announcedCalledOff",
    'occasion', CASE WHEN task."announcedMeetingId" IS NULL THEN coalesce('event ' || task."announcedFirstDay", '')
      ELSE concat_ws(' ', task."announcedMeetingId", round(extract(epoch FROM task."announcedMeetingStart")), task."announcedRoomId") END,
    'place', (SELECT jsonb_build_object('venueName', venue.name, 'name', room.name)
      FROM "Room" room JOIN "Venue" venue ON venue.id = room."venueId" WHERE room.id = task."announcedRoomId")) END, now()
FROM "Task" task JOIN "Event" e ON e.id = task."eventId"
  LEFT JOIN "Meeting" m ON m.id = coalesce(task."meetingId", task."announcedMeetingId")
  CROSS JOIN LATERAL (SELECT task."ownerId", true
    UNION ALL SELECT "participationId", "announcedAt" IS NOT NULL FROM "TaskHelper" WHERE "taskId" = task.id) reader (id, knows)
WHERE task."announcedAt" IS NOT NULL AND task."ownerId" IS NOT NULL AND task.status <> 'DONE' AND e."archivedAt" IS NULL
  AND (e.kind = 'office' OR e."endsOn" >= to_char(now() - interval '180 days', 'YYYY-MM-DD'))
  AND (NOT reader.knows
    OR (task."announcedStartsAt", task."announcedDueAt", task."announcedCalledOff", task."announcedMeetingStart", task."announcedRoomId")
      IS DISTINCT FROM (task."startsAt", task."dueAt", m."cancelledAt" IS NOT NULL, m."startsAt", m."roomId")
    OR task."announcedFirstDay" <> e."startsOn");

UPDATE "Task" SET "announcedMeetingStart" = NULL, "announcedRoomId" = NULL
WHERE status <> 'DONE' OR "announcedMeetingId" <> "meetingId";

ALTER TABLE "Task" ENABLE TRIGGER USER;
ALTER TABLE "Task" RENAME COLUMN "announcedAt" TO "sentAt";
ALTER TABLE "Task" RENAME COLUMN "announcedMeetingStart" TO "doneForStart";
ALTER TABLE "Task" RENAME COLUMN "announcedRoomId" TO "doneForRoomId";
ALTER TABLE "Task"
  DROP COLUMN "announcedToId",
  DROP COLUMN "announcedAssignedAt",
  DROP COLUMN "announcedStartsAt",
  DROP COLUMN "announcedDueAt",
  DROP COLUMN "announcedCalledOff",
  DROP COLUMN "announcedMeetingId",
  DROP COLUMN "announcedFirstDay",
  DROP COLUMN "escalatedToId";
ALTER TABLE "TaskHelper" DROP COLUMN "announcedAt";

CREATE TRIGGER note_plan_row AFTER INSERT OR UPDATE OF "ownerId" ON "Task"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'eventId', 'meetingId', 'ownerId', 'sentAt');
