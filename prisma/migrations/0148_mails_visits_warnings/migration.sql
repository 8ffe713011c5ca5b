-- AlterTable
ALTER TABLE "CarRequest" ADD COLUMN     "warnedMoves" TEXT[] DEFAULT ARRAY[]::TEXT[];


-- Rides get the moves of which their riders were warned, from the audit log. An entry that was erased has no values.
ALTER TABLE "CarRequest" DISABLE TRIGGER USER;

UPDATE "CarRequest" request SET "warnedMoves" = warned.moves FROM (
  SELECT "subjectId", array_agg(DISTINCT move) AS moves
  FROM "AuditEntry", jsonb_array_elements_text(after->'_moves') move
  WHERE "subjectKind" = 'car_request' AND action = 'car_request.warn' GROUP BY 1) warned
WHERE warned."subjectId" = request.id;

ALTER TABLE "CarRequest" ENABLE TRIGGER USER;


-- Mails of releases up to 0.5 have only a text. It becomes the body, and its paragraph with the reader's page becomes a button.
-- The label is `notices.mail.buttons.other` in the organisation's language.
CREATE FUNCTION with_mail_content(mail jsonb, page_of text) RETURNS jsonb LANGUAGE sql AS $$
  SELECT CASE WHEN jsonb_typeof(mail->'content') = 'object' THEN mail ELSE mail || jsonb_build_object('content', jsonb_strip_nulls(
    jsonb_build_object(
      'locale', locale,
      'title', mail->'subject',
      'body', (SELECT coalesce(string_agg(paragraph, E'\n\n' ORDER BY place), '')
        FROM unnest(string_to_array(mail->>'text', E'\n\n')) WITH ORDINALITY paragraphs (paragraph, place)
        WHERE strpos(paragraph, concat('{@', page_of, '}')) = 0),
      'button', CASE WHEN page_of <> '' THEN
        jsonb_build_object('label', CASE locale WHEN 'en' THEN 'Open my page' ELSE '打开个人页面' END, 'line', '') END))) END
  FROM (SELECT coalesce(min(settings->>'language'), 'zh-CN') AS locale FROM "OfficeSettings") office $$;

UPDATE "OutboxMessage" SET payload = with_mail_content(payload, payload->>'pageOf')
WHERE payload ? 'text' AND jsonb_typeof(payload->'content') IS DISTINCT FROM 'object';

UPDATE "OutboxMessage" SET payload = jsonb_set(payload, '{calendarMail}', with_mail_content(payload->'calendarMail', payload->>'pageOf'))
WHERE jsonb_typeof(payload->'calendarMail') = 'object';

DROP FUNCTION with_mail_content;


-- Visits that were still arranged when their round was closed became tasks, listed with the wishes. A finished one becomes the note
-- of its stop. One that is open, or has more than a note can hold, stays as an ordinary wish.
ALTER TABLE "Task" DISABLE TRIGGER USER;

WITH noted AS (
  UPDATE "RoundStop" stop
  SET note = concat_ws(' ', nullif(stop.note, ''), finished.words), "resultBy" = coalesce(nullif(stop."resultBy", ''), finished."doneBy")
  FROM (
    SELECT wish."roundId", wish."personId", array_agg(task.id) AS ids, max(task."doneBy") AS "doneBy",
      string_agg(concat_ws(' ', to_char(task."doneAt" AT TIME ZONE coalesce(
        (SELECT name FROM pg_timezone_names JOIN "OfficeSettings" ON settings->>'zone' = name LIMIT 1), 'Asia/Shanghai'), 'YYYY-MM-DD'),
        task.title, nullif(task.result, '')), ' ' ORDER BY task."doneAt") AS words
    FROM "VeteranWish" wish JOIN "Task" task ON task.id = wish."taskId"
    WHERE wish."leftOver" AND task.status = 'DONE'
      AND NOT EXISTS (SELECT FROM "TaskFile" WHERE "taskId" = task.id) AND NOT EXISTS (SELECT FROM "Problem" WHERE "taskId" = task.id)
    GROUP BY 1, 2) finished
  WHERE (stop."roundId", stop."personId") = (finished."roundId", finished."personId")
  RETURNING finished.ids)
DELETE FROM "Task" WHERE id IN (SELECT unnest(ids) FROM noted);

ALTER TABLE "Task" ENABLE TRIGGER USER;

ALTER TABLE "VeteranWish" DROP COLUMN "leftOver";
