-- AlterTable
ALTER TABLE "RowChange" ADD COLUMN     "ofPlan" BOOLEAN NOT NULL DEFAULT false;

-- While a transaction edits a plan, the columns that can have consequences are noted. The trigger's arguments name them.
CREATE FUNCTION note_plan_row() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO "RowChange" ("transactionId", "tableName", was, becomes, "ofPlan") VALUES (
    txid_current(), TG_TABLE_NAME,
    (SELECT jsonb_object_agg(key, value) FROM jsonb_each(to_jsonb(OLD)) WHERE key = ANY(TG_ARGV)),
    (SELECT jsonb_object_agg(key, value) FROM jsonb_each(to_jsonb(NEW)) WHERE key = ANY(TG_ARGV)),
    true);
  RETURN NULL;
END $$;

CREATE TRIGGER note_plan_row AFTER INSERT OR DELETE OR UPDATE OF answer, decision, "endedAt", "returnedAt", "substituteId" ON "Presence"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'participationId', 'answer', 'decision', 'noticeId', 'endedAt', 'returnedAt', 'substituteId');

CREATE TRIGGER note_plan_row AFTER INSERT OR DELETE OR UPDATE OF "groupId", duty, category, "listedUntil", "tasksOnly" ON "Participation"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'eventId', 'groupId', 'duty', 'category', 'listedUntil', 'standsForId', 'tasksOnly');

CREATE TRIGGER note_plan_row AFTER INSERT OR DELETE ON "Death"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('personId', 'day');

CREATE TRIGGER note_plan_row AFTER INSERT OR UPDATE OF "ownerId" ON "Task"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'eventId', 'meetingId', 'ownerId', 'told');

CREATE TRIGGER note_absence AFTER INSERT ON "Occupancy"
  FOR EACH ROW WHEN (NEW.cause = 'APPOINTMENT' AND NEW.role = 'ABSENT' AND current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'subjectId', 'from', 'to');

CREATE TRIGGER note_end_of_absence AFTER DELETE ON "Occupancy"
  FOR EACH ROW WHEN (OLD.cause = 'APPOINTMENT' AND OLD.role = 'ABSENT' AND current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'subjectId', 'from', 'to');

-- The car requests of a cancelled meeting were kept with its undo step. They now come back however the meeting is restored.
INSERT INTO "Step" ("eventId", area, at, "byId", "byName", words, touched, data)
SELECT "eventId", 'removal', at, "byId", "byName", '{"code": "other", "action": "change.gone", "title": ""}',
  ARRAY['removal ' || (data #>> '{atOnce,meetingId}')],
  jsonb_build_object(
    'subject', jsonb_build_object('id', data #> '{atOnce,meetingId}', 'name', ''),
    'answers', jsonb_build_array(jsonb_build_object('by', 'cars.rides', 'kept', data #> '{atOnce,kept,cars}')))
FROM "Step" WHERE "undoneAt" IS NULL AND data #> '{atOnce,kept,cars}' IS NOT NULL ORDER BY id;
