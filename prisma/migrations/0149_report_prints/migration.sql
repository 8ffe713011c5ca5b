-- Prints of the rota, of shift sheets and of notebooks were noted in the audit log alone. The newest of each enters the print log.
-- It has no hash, so it counts as outdated until it is printed again.
INSERT INTO "PrintRecord" (id, "eventId", kind, contents, "userId", "userName", "createdAt")
SELECT DISTINCT ON (event.id, paper.kind) gen_random_uuid(), event.id, paper.kind,
  jsonb_build_object('format', 2, 'kind', 'seats', 'section', '', 'seats', '[]'::jsonb, 'choices', jsonb_build_object('locale', paper.locale)),
  entry."actorId", entry."actorName", entry.at
FROM "AuditEntry" entry
JOIN "Event" event ON event.id = entry."eventId"
JOIN (VALUES
  ('Rota', 'rota', 'en'), ('排班表', 'rota', 'zh-CN'),
  ('Shifts by person', 'shift-sheets', 'en'), ('个人排班单', 'shift-sheets', 'zh-CN'),
  ('Pocket notebook', 'notebooks', 'en'), ('随身任务本', 'notebooks', 'zh-CN')
) paper (title, kind, locale) ON paper.title = entry."subjectTitle"
WHERE entry.action = 'document.print'
  AND NOT EXISTS (SELECT FROM "PrintRecord" known WHERE known."eventId" = event.id AND known.kind = paper.kind)
ORDER BY event.id, paper.kind, entry.id DESC;

DELETE FROM "MadePaper" WHERE starts_with(name, 'rota ');
