-- CreateTable
CREATE TABLE "Visit" (
    "eventId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "unit" TEXT NOT NULL,
    "purpose" TEXT NOT NULL,
    "contact" TEXT NOT NULL DEFAULT '',
    "handlerName" TEXT NOT NULL,
    "cancelledAt" TIMESTAMPTZ(3),
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Visit_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "VisitLetter" (
    "eventId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "number" TEXT NOT NULL,
    "datedOn" TEXT NOT NULL,
    "guests" INTEGER NOT NULL,
    "fileName" TEXT NOT NULL DEFAULT '',
    "file" BYTEA,

    CONSTRAINT "VisitLetter_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "VisitApproval" (
    "eventId" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "approverId" TEXT,
    "approverName" TEXT NOT NULL,
    "askedByName" TEXT NOT NULL,
    "opinion" TEXT NOT NULL DEFAULT '',
    "decidedAt" TIMESTAMPTZ(3),
    "visitors" INTEGER NOT NULL DEFAULT 0,
    "officeFen" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "VisitApproval_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "VisitStop" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "place" TEXT NOT NULL DEFAULT '',
    "note" TEXT NOT NULL DEFAULT '',
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,
    "sittingId" TEXT,
    "working" BOOLEAN NOT NULL DEFAULT false,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "VisitStop_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "VisitAttendee" (
    "id" TEXT NOT NULL,
    "stopId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,

    CONSTRAINT "VisitAttendee_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ReceptionStandard" (
    "validFrom" TEXT NOT NULL,
    "breakfastFen" INTEGER NOT NULL,
    "lunchFen" INTEGER NOT NULL,
    "dinnerFen" INTEGER NOT NULL,
    "fewerHosts" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "ReceptionStandard_pkey" PRIMARY KEY ("validFrom")
);

-- CreateIndex
CREATE INDEX "VisitApproval_approverId_idx" ON "VisitApproval"("approverId");

-- CreateIndex
CREATE UNIQUE INDEX "VisitStop_sittingId_key" ON "VisitStop"("sittingId");

-- CreateIndex
CREATE INDEX "VisitStop_eventId_idx" ON "VisitStop"("eventId");

-- CreateIndex
CREATE INDEX "VisitStop_startsAt_idx" ON "VisitStop"("startsAt");

-- CreateIndex
CREATE INDEX "VisitAttendee_participationId_idx" ON "VisitAttendee"("participationId");

-- CreateIndex
CREATE UNIQUE INDEX "VisitAttendee_stopId_participationId_key" ON "VisitAttendee"("stopId", "participationId");

-- AddForeignKey
ALTER TABLE "Visit" ADD CONSTRAINT "Visit_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitLetter" ADD CONSTRAINT "VisitLetter_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitApproval" ADD CONSTRAINT "VisitApproval_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitApproval" ADD CONSTRAINT "VisitApproval_approverId_fkey" FOREIGN KEY ("approverId") REFERENCES "User"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitStop" ADD CONSTRAINT "VisitStop_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitStop" ADD CONSTRAINT "VisitStop_sittingId_fkey" FOREIGN KEY ("sittingId") REFERENCES "Sitting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitAttendee" ADD CONSTRAINT "VisitAttendee_stopId_fkey" FOREIGN KEY ("stopId") REFERENCES "VisitStop"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VisitAttendee" ADD CONSTRAINT "VisitAttendee_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "VisitStop" ADD CONSTRAINT visit_stop_sound CHECK ("startsAt" < "endsAt" AND (NOT working OR "sittingId" IS NOT NULL));
ALTER TABLE "VisitLetter" ADD CONSTRAINT visit_letter_guests CHECK (guests >= 1);
ALTER TABLE "ReceptionStandard" ADD CONSTRAINT reception_standard_sound CHECK (least("breakfastFen", "lunchFen", "dinnerFen") >= 0);

-- Triggers keep the ledger, so that no way of writing or removing an attendee can forget it. A hold has the id of its attendee. One
-- that is there already comes from a back-up, which loads "Occupancy" first.
CREATE FUNCTION hold_visit_attendees(ids text[]) RETURNS void LANGUAGE sql AS $$
  INSERT INTO "Occupancy" (id, "eventId", "subjectKind", "subjectId", "from", "to", cause, "causeId", title, exclusive)
  SELECT attendee.id, stop."eventId", 'PERSON', place."personId", stop."startsAt", stop."endsAt", 'VISIT', stop.id,
    event."shortTitle" || ' · ' || stop.title, false
  FROM "VisitAttendee" attendee JOIN "VisitStop" stop ON stop.id = attendee."stopId"
    JOIN "Participation" place ON place.id = attendee."participationId" JOIN "Event" event ON event.id = stop."eventId"
  WHERE attendee.id = ANY(ids) AND NOT EXISTS (SELECT FROM "Visit" WHERE "eventId" = event.id AND "cancelledAt" IS NOT NULL)
  ON CONFLICT DO NOTHING
$$;

CREATE FUNCTION hold_visit_attendee() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP <> 'INSERT' THEN DELETE FROM "Occupancy" WHERE id = OLD.id; END IF;
  IF TG_OP <> 'DELETE' THEN PERFORM hold_visit_attendees(ARRAY[NEW.id]); END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER hold_attendee AFTER INSERT OR UPDATE OR DELETE ON "VisitAttendee"
  FOR EACH ROW EXECUTE FUNCTION hold_visit_attendee();

CREATE FUNCTION hold_visit_anew() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM "Occupancy" WHERE "eventId" = NEW."eventId" AND cause = 'VISIT';
  PERFORM hold_visit_attendees(ARRAY(
    SELECT attendee.id FROM "VisitAttendee" attendee JOIN "VisitStop" stop ON stop.id = attendee."stopId"
    WHERE stop."eventId" = NEW."eventId"));
  RETURN NULL;
END $$;
CREATE TRIGGER hold_anew AFTER UPDATE ON "VisitStop" FOR EACH ROW EXECUTE FUNCTION hold_visit_anew();
CREATE TRIGGER hold_anew AFTER UPDATE ON "Visit" FOR EACH ROW EXECUTE FUNCTION hold_visit_anew();
