-- CreateTable
CREATE TABLE "ApiToken" (
    "id" TEXT NOT NULL,
    "userId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "tokenHash" TEXT NOT NULL,
    "writes" BOOLEAN NOT NULL,
    "privateFields" BOOLEAN NOT NULL,
    "areas" TEXT[],
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "expiresAt" TIMESTAMPTZ(3),
    "usedAt" TIMESTAMPTZ(3),

    CONSTRAINT "ApiToken_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ApiCall" (
    "tokenId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "fingerprint" TEXT NOT NULL,
    "answer" TEXT,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "ApiCall_pkey" PRIMARY KEY ("tokenId","key")
);

-- CreateTable
CREATE TABLE "ExternalId" (
    "userId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "externalId" TEXT NOT NULL,
    "personId" TEXT,
    "rowId" TEXT,

    CONSTRAINT "ExternalId_pkey" PRIMARY KEY ("userId","kind","externalId")
);

-- CreateTable
CREATE TABLE "ApiChange" (
    "id" UUID NOT NULL,
    "kind" TEXT NOT NULL,
    "rowId" TEXT NOT NULL,
    "scopeId" TEXT,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "ApiChange_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "ApiToken_tokenHash_key" ON "ApiToken"("tokenHash");

-- CreateIndex
CREATE INDEX "ApiToken_userId_idx" ON "ApiToken"("userId");

-- CreateIndex
CREATE INDEX "ApiCall_at_idx" ON "ApiCall"("at");

-- CreateIndex
CREATE INDEX "ExternalId_personId_idx" ON "ExternalId"("personId");

-- CreateIndex
CREATE INDEX "ExternalId_rowId_idx" ON "ExternalId"("rowId");

-- CreateIndex
CREATE INDEX "ApiChange_kind_at_idx" ON "ApiChange"("kind", "at");

-- AddForeignKey
ALTER TABLE "ApiToken" ADD CONSTRAINT "ApiToken_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ApiCall" ADD CONSTRAINT "ApiCall_tokenId_fkey" FOREIGN KEY ("tokenId") REFERENCES "ApiToken"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ExternalId" ADD CONSTRAINT "ExternalId_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ExternalId" ADD CONSTRAINT "ExternalId_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "ExternalId" ADD CONSTRAINT external_id_names_one_row
  CHECK (("personId" IS NOT NULL) = (kind = 'Person') AND ("rowId" IS NULL) = (kind = 'Person'));

-- Notes that a row has changed. The shared lock blocks nobody: it shows every reader of pg_locks since which second (counted from
-- 2020) an open transaction has been noting changes, so that changes_complete_until can stay behind it.
CREATE FUNCTION note_change_of(of_kind text, of_row text, of_scope text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF of_row IS NULL OR current_setting('huiwu.restoring', true) = 'on' THEN RETURN; END IF;
  PERFORM pg_advisory_xact_lock_shared(58058, (floor(extract(epoch FROM transaction_timestamp())) - 1577836800)::int);
  INSERT INTO "ApiChange" (id, kind, "rowId", "scopeId", at) VALUES (gen_random_uuid(), of_kind, of_row, of_scope, clock_timestamp());
END $$;

-- Every change that is noted with an earlier time has been committed, or rolled back.
CREATE FUNCTION changes_complete_until() RETURNS timestamptz LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT date_trunc('milliseconds', least(statement_timestamp(), to_timestamp(min(objid::bigint) + 1577836800)))
    FROM pg_locks WHERE locktype = 'advisory' AND classid = 58058 AND objsubid = 2
      AND database = (SELECT oid FROM pg_database WHERE datname = current_database()));
END $$;

-- The arguments are the table that the API shows, and the column that has the id of its row.
CREATE FUNCTION note_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE was jsonb := to_jsonb(OLD); becomes jsonb := to_jsonb(NEW);
BEGIN
  IF was = becomes THEN RETURN NULL; END IF;
  PERFORM note_change_of(TG_ARGV[0], becomes ->> TG_ARGV[1], becomes ->> 'eventId');
  IF was ->> TG_ARGV[1] IS DISTINCT FROM becomes ->> TG_ARGV[1] THEN
    PERFORM note_change_of(TG_ARGV[0], was ->> TG_ARGV[1], was ->> 'eventId');
  END IF;
  RETURN NULL;
END $$;

-- For rows whose meaning depends on more than one of their columns, or that are too large to be read as JSON.
CREATE FUNCTION note_change_beside() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  CASE TG_TABLE_NAME
    WHEN 'PlanVersion' THEN PERFORM note_change_of('Event', NEW."eventId", NULL);
    WHEN 'Venue' THEN PERFORM note_change_of('Room', id, NULL) FROM "Room" WHERE "venueId" = NEW.id;
    WHEN 'Vehicle' THEN PERFORM note_change_of('Trip', id, NULL) FROM "Trip" WHERE "vehicleId" = NEW.id;
    WHEN 'Trip' THEN PERFORM note_change_of('CarRequest', "requestId", NULL) FROM "TripStop" WHERE "tripId" = NEW.id;
    WHEN 'ExternalId' THEN PERFORM note_change_of(coalesce(NEW.kind, OLD.kind), coalesce(NEW."personId", NEW."rowId", OLD."personId", OLD."rowId"), NULL);
    WHEN 'Participation' THEN
      PERFORM note_change_of('Presence', id, NEW."eventId") FROM "Presence" WHERE "participationId" = NEW.id;
      PERFORM note_change_of('Task', id, NEW."eventId") FROM "Task" WHERE "ownerId" = NEW.id;
  END CASE;
  RETURN NULL;
END $$;

CREATE TRIGGER note_change_beside AFTER INSERT OR UPDATE OF number ON "PlanVersion"
  FOR EACH ROW WHEN (NEW.number IS NOT NULL) EXECUTE FUNCTION note_change_beside();
CREATE TRIGGER note_change_beside AFTER UPDATE OF name, address ON "Venue" FOR EACH ROW EXECUTE FUNCTION note_change_beside();
CREATE TRIGGER note_change_beside AFTER UPDATE OF name, plate ON "Vehicle" FOR EACH ROW EXECUTE FUNCTION note_change_beside();
CREATE TRIGGER note_change_beside AFTER UPDATE OF state ON "Trip" FOR EACH ROW EXECUTE FUNCTION note_change_beside();
CREATE TRIGGER note_change_beside AFTER UPDATE OF "personId" ON "Participation" FOR EACH ROW EXECUTE FUNCTION note_change_beside();
CREATE TRIGGER note_change_beside AFTER INSERT OR UPDATE OR DELETE ON "ExternalId" FOR EACH ROW EXECUTE FUNCTION note_change_beside();

-- Each line: a table, the columns that matter ('' = all), the table that the API shows, and the column with the id of that row.
-- Rows that are there already count as changed now.
DO $$
DECLARE noted record;
BEGIN
  FOR noted IN SELECT * FROM (VALUES
    ('Person', 'name, sex, ethnicity, unit, post, phone, email', 'Person', 'id'),
    ('Death', '', 'Person', 'personId'),
    ('Unit', '', 'Unit', 'id'),
    ('Body', 'name, kind, term, "archivedAt"', 'Body', 'id'),
    ('BodyMember', '', 'BodyMember', 'id'),
    ('Room', '"venueId", name, floor, layouts, equipment, "opensAt", "closesAt", "openDays", "setUpMinutes", "clearAwayMinutes", bookable, "needsApproval"', 'Room', 'id'),
    ('Booking', '', 'Booking', 'id'),
    ('BookingPerson', '', 'Booking', 'bookingId'),
    ('Event', 'title, "shortTitle", "startsOn", "endsOn", zone, "archivedAt", "bodyId"', 'Event', 'id'),
    ('Meeting', '', 'Meeting', 'id'),
    ('AgendaItem', '', 'Meeting', 'meetingId'),
    ('MeetingState', '', 'Meeting', 'meetingId'),
    ('Presence', '', 'Presence', 'id'),
    ('Task', '"meetingId", kind, title, standard, "ownerId", "dueAt", status, result, "doneAt"', 'Task', 'id'),
    ('Place', '', 'Place', 'id'),
    ('CarRequest', '', 'CarRequest', 'id'),
    ('CarRider', '', 'CarRequest', 'requestId'),
    ('Trip', '', 'Trip', 'id'),
    ('TripStop', '', 'Trip', 'tripId'),
    ('TripStop', '', 'CarRequest', 'requestId'),
    ('FollowUpItem', 'revision, "unitId", "ownerId", "askerId"', 'FollowUpItem', 'id'),
    ('FollowUpStep', 'text, evidence, reply, "byName"', 'FollowUpItem', 'itemId')
  ) AS lines(source, columns, kind, id_column) LOOP
    EXECUTE format('CREATE TRIGGER %I AFTER INSERT OR DELETE OR UPDATE %s ON %I FOR EACH ROW EXECUTE FUNCTION note_change(%L, %L)',
      'note_change_of_' || lower(noted.kind), coalesce('OF ' || nullif(noted.columns, ''), ''), noted.source, noted.kind, noted.id_column);
    IF noted.source = noted.kind THEN
      EXECUTE format('INSERT INTO "ApiChange" (id, kind, "rowId", at) SELECT gen_random_uuid(), %L, id, now() FROM %I', noted.kind, noted.source);
    END IF;
  END LOOP;
END $$;
