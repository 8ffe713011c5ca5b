-- AlterTable
ALTER TABLE "Round" DROP COLUMN "lastPlan";

-- DropTable
DROP TABLE "CarChange";

-- What a waiting message's reader had heard of a task was a list of marks. It becomes the times of the reminders that the marks
-- name, and the former room.
CREATE FUNCTION text_in_mark(at timestamptz) RETURNS text LANGUAGE sql AS $$
  SELECT coalesce(to_char(at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'), 'null') $$;

UPDATE "HeardFact" fact SET value = jsonb_set(value, '{sentence,values}', (value #> '{sentence,values}') - 'marks' || coalesce((
  SELECT jsonb_build_object(
    'formerRoomId', CASE WHEN marks ? ('redo ' || "ownerId" || ' ' || "formerRoomId") THEN "formerRoomId" ELSE '' END,
    'reminders', jsonb_build_object('list', (
      SELECT coalesce(jsonb_agg(text_in_mark(at)), '[]') FROM (VALUES
        ("dueSoonRemindedAt", concat_ws(' ', 'soon', given, text_in_mark("dueAt"))),
        ("unacceptedRemindedAt", concat_ws(' ', 'unaccepted', given)),
        ("overdueRemindedAt", concat_ws(' ', 'overdue', given, text_in_mark("dueAt"))),
        ("unacceptedEscalatedAt", concat_ws(' ', 'unaccepted', given, "leaderId")),
        ("overdueEscalatedAt", concat_ws(' ', 'overdue', given, text_in_mark("dueAt"), "leaderId"))) reminder(at, mark)
      WHERE at IS NOT NULL AND marks ? mark)))
  FROM "Task" task, LATERAL (SELECT "ownerId" || ' ' || text_in_mark("assignedAt") AS given, value #> '{sentence,values,marks,list}' AS marks) own
  WHERE task.id = fact.key), '{}'))
WHERE part = 'tasks' AND value #> '{sentence,values}' ? 'marks';

DROP FUNCTION text_in_mark;
