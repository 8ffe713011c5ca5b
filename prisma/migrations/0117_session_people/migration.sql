-- Somebody who is listed only for their own sessions comes on no day of the event, whichever days it has.
CREATE FUNCTION days_of_event(event_id text) RETURNS text[] LANGUAGE sql STABLE AS $$
  SELECT ARRAY(SELECT to_char(e."startsOn"::date + n, 'YYYY-MM-DD')
    FROM "Event" e, generate_series(0, least(e."endsOn"::date - e."startsOn"::date, 59)) n WHERE e.id = event_id ORDER BY n)
$$;

-- Another category, or a day on which they come, makes them an ordinary attendee.
CREATE FUNCTION keep_sessions_only() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  days text[] := days_of_event(NEW."eventId");
BEGIN
  IF TG_OP = 'UPDATE' AND OLD."sessionsOnly" AND NEW.category <> OLD.category THEN
    NEW."sessionsOnly" := false;
    NEW."absentDays" := '{}';
  ELSIF TG_OP = 'UPDATE' AND OLD."sessionsOnly" AND NEW."absentDays" <> OLD."absentDays" AND NEW."absentDays" <> days THEN
    NEW."sessionsOnly" := false;
  ELSIF days <> '{}' THEN
    NEW."absentDays" := days;
  END IF;
  RETURN NEW;
END $$;

CREATE TRIGGER keep_sessions_only BEFORE INSERT OR UPDATE OF category, "absentDays", "sessionsOnly" ON "Participation"
  FOR EACH ROW WHEN (NEW."sessionsOnly") EXECUTE FUNCTION keep_sessions_only();

CREATE FUNCTION follow_event_days() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE "Participation" SET "absentDays" = days_of_event(NEW.id) WHERE "eventId" = NEW.id AND "sessionsOnly";
  RETURN NULL;
END $$;

CREATE TRIGGER follow_event_days AFTER UPDATE OF "startsOn", "endsOn" ON "Event"
  FOR EACH ROW WHEN (OLD."startsOn" <> NEW."startsOn" OR OLD."endsOn" <> NEW."endsOn") EXECUTE FUNCTION follow_event_days();

-- Free seating was read from the kind, the length and the title. A session that has a seat chart keeps assigned seats.
UPDATE "Meeting" m SET "freeSeating" = true
WHERE NOT EXISTS (SELECT FROM "SeatingPlan" WHERE "meetingId" = m.id) AND (
  kind = 'REGISTRATION'
  OR kind = 'MEAL' AND "endsAt" - "startsAt" < interval '45 minutes'
  OR title ~* '(^|[^a-z0-9_])(tour|site visit|excursion|buffet)($|[^a-z0-9_])|参观|观摩|自助'
  OR title ~* '(^|[^a-z0-9_])(breakfast|brunch|lunch|coffee|tea|refreshments|break|reception|drinks|networking|registration)($| ?[,:(/&+]| ([-–—]|and|with|in|at) )|([早午中]餐|茶歇|休息|酒会|报到|签到)($|[：（(、及与和])'
    AND title !~* '(^|[^a-z0-9_])(dinner|banquet)($|[^a-z0-9_])|宴');

-- The speakers of an agenda were found by their names. An item is linked unless one of its names can mean two people.
WITH named AS (
  SELECT item.id, person.name, min(place.id) AS "participationId", count(*) AS bearers
  FROM "AgendaItem" item JOIN "Meeting" m ON m.id = item."meetingId"
  JOIN "Participation" place ON place."eventId" = m."eventId" AND NOT place."tasksOnly"
  JOIN "Person" person ON person.id = place."personId" AND strpos(item.speaker, person.name) > 0
  WHERE item.speaker <> '' AND item."reporterIds" = '{}' AND person.name = ANY(
    regexp_split_to_array(btrim(item.speaker), '\s*[、，,；;/（）()]\s*') || regexp_split_to_array(item.speaker, '[、，,；;/（）()\s]'))
  GROUP BY item.id, person.name)
UPDATE "AgendaItem" item SET "reporterIds" = linked.ids
FROM (SELECT id, array_agg("participationId" ORDER BY "participationId") AS ids FROM named GROUP BY id HAVING max(bearers) = 1) linked
WHERE item.id = linked.id;
