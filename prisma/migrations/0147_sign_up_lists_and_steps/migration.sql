-- No trigger is to report these conversions as edits.
ALTER TABLE "MeetingScope" DISABLE TRIGGER USER;
ALTER TABLE "Step" DISABLE TRIGGER USER;

-- Release 0.5 stored sign-ups and day tickets as lists of people under a label. They become people whom the session names singly,
-- each once. Published plans hold no labels, so nothing differs from them.
DELETE FROM "MeetingScope" WHERE id IN (
  SELECT id FROM (
    SELECT id, ref, row_number() OVER (
      PARTITION BY "meetingId", role, "participationId", optional, "agendaItems", "arrivalMinutes" ORDER BY ref <> '', position, id) AS nth
    FROM "MeetingScope" WHERE kind = 'PERSON') numbered
  WHERE nth > 1 AND ref <> '');

UPDATE "MeetingScope" SET ref = '' WHERE kind = 'PERSON' AND ref <> '';

-- Undo steps hold copies of these rows at several depths. jsonb orders keys by their length, so "ref" stands right before "kind".
UPDATE "Step" SET data = regexp_replace(data::text, '"ref": "(?:[^"\\]|\\.)+", "kind": "PERSON"', '"ref": "", "kind": "PERSON"', 'g')::jsonb
WHERE data @? 'strict $.** ? (@.kind == "PERSON" && @.ref != "")';

-- A step that added or removed people holds all their fields on one side. It gets those that came after its release.
UPDATE "Step" SET data = jsonb_set(data, '{people}', (
  SELECT jsonb_agg(CASE
    WHEN person->'before' = 'null' THEN jsonb_set(person, '{after}', blank || (person->'after'))
    WHEN person->'after' = 'null' THEN jsonb_set(person, '{before}', blank || (person->'before'))
    ELSE person END ORDER BY place)
  FROM jsonb_array_elements(data->'people') WITH ORDINALITY people (person, place),
    CAST('{"accessNeeds": "", "tableName": "", "honorific": "", "attendsOnline": false}' AS jsonb) blank))
WHERE area = 'people' AND data @? '$.people[*] ? (@.before == null || @.after == null)';

ALTER TABLE "Step" ENABLE TRIGGER USER;
ALTER TABLE "MeetingScope" ENABLE TRIGGER USER;
