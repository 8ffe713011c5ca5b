-- AlterTable
ALTER TABLE "DutyShift" ADD COLUMN     "cancelled" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "inMeetingRoom" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "instructions" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "meetingEndsAt" TIMESTAMPTZ(3),
ADD COLUMN     "meetingId" TEXT,
ADD COLUMN     "meetingStartsAt" TIMESTAMPTZ(3),
ADD COLUMN     "needed" INTEGER NOT NULL DEFAULT 1,
ADD COLUMN     "place" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "post" TEXT NOT NULL DEFAULT '';

-- CreateTable
CREATE TABLE "Problem" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "taskId" TEXT,
    "shiftId" TEXT,
    "participationId" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "reportedAt" TIMESTAMPTZ(3) NOT NULL,
    "answer" TEXT NOT NULL DEFAULT '',
    "answeredAt" TIMESTAMPTZ(3),
    "answeredBy" TEXT NOT NULL DEFAULT '',
    "answerReadAt" TIMESTAMPTZ(3),

    CONSTRAINT "Problem_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ShiftHolder" (
    "shiftId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "askedAt" TIMESTAMPTZ(3),
    "confirmedAt" TIMESTAMPTZ(3),
    "remindedAt" TIMESTAMPTZ(3),

    CONSTRAINT "ShiftHolder_pkey" PRIMARY KEY ("shiftId","participationId")
);

-- CreateTable
CREATE TABLE "ShiftHelper" (
    "participationId" TEXT NOT NULL,

    CONSTRAINT "ShiftHelper_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "Rota" (
    "eventId" TEXT NOT NULL,
    "sentAt" TIMESTAMPTZ(3),
    "allowsSignUp" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Rota_pkey" PRIMARY KEY ("eventId")
);

-- CreateIndex
CREATE INDEX "Problem_eventId_answeredAt_idx" ON "Problem"("eventId", "answeredAt");

-- CreateIndex
CREATE INDEX "Problem_taskId_idx" ON "Problem"("taskId");

-- CreateIndex
CREATE INDEX "Problem_shiftId_idx" ON "Problem"("shiftId");

-- CreateIndex
CREATE INDEX "Problem_participationId_idx" ON "Problem"("participationId");

-- CreateIndex
CREATE INDEX "ShiftHolder_participationId_idx" ON "ShiftHolder"("participationId");

-- AddForeignKey
ALTER TABLE "Problem" ADD CONSTRAINT "Problem_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Problem" ADD CONSTRAINT "Problem_taskId_fkey" FOREIGN KEY ("taskId") REFERENCES "Task"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Problem" ADD CONSTRAINT "Problem_shiftId_fkey" FOREIGN KEY ("shiftId") REFERENCES "DutyShift"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Problem" ADD CONSTRAINT "Problem_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ShiftHolder" ADD CONSTRAINT "ShiftHolder_shiftId_fkey" FOREIGN KEY ("shiftId") REFERENCES "DutyShift"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ShiftHolder" ADD CONSTRAINT "ShiftHolder_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ShiftHelper" ADD CONSTRAINT "ShiftHelper_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Rota" ADD CONSTRAINT "Rota_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Shifts of the rota may overlap. They name a post, and have their holders in "ShiftHolder".
ALTER TABLE "DutyShift" DROP CONSTRAINT "DutyShift_no_double",
  ADD CONSTRAINT "DutyShift_no_double" EXCLUDE USING gist ("eventId" WITH =, role WITH =, tstzrange("startsAt", "endsAt", '[)') WITH &&)
    WHERE (role <> 'post'),
  ADD CONSTRAINT "DutyShift_of_rota" CHECK (needed > 0 AND (role <> 'post' OR "holderId" IS NULL));
ALTER TABLE "Problem" ADD CONSTRAINT "Problem_has_one_subject" CHECK (("taskId" IS NULL) <> ("shiftId" IS NULL));

SELECT note_rows_of('ShiftHolder');
SELECT note_rows_of('ShiftHelper');
SELECT note_rows_of('Rota');
SELECT note_rows_of('Problem');

-- The API tells which shifts have changed. Those that are there already count as changed now.
CREATE TRIGGER note_change_of_dutyshift
  AFTER INSERT OR DELETE OR UPDATE OF role, "startsAt", "endsAt", "holderId", post, place, instructions, needed, "meetingId", cancelled
  ON "DutyShift" FOR EACH ROW EXECUTE FUNCTION note_change('DutyShift', 'id');
CREATE TRIGGER note_change_of_dutyshift AFTER INSERT OR DELETE OR UPDATE OF "shiftId", "participationId"
  ON "ShiftHolder" FOR EACH ROW EXECUTE FUNCTION note_change('DutyShift', 'shiftId');

CREATE FUNCTION note_change_of_holder() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM note_change_of('DutyShift', id, NEW."eventId") FROM "DutyShift" WHERE "holderId" = NEW.id;
  PERFORM note_change_of('DutyShift', "shiftId", NEW."eventId") FROM "ShiftHolder" WHERE "participationId" = NEW.id;
  RETURN NULL;
END $$;
CREATE TRIGGER note_change_of_holder AFTER UPDATE OF "personId" ON "Participation" FOR EACH ROW EXECUTE FUNCTION note_change_of_holder();

INSERT INTO "ApiChange" (id, kind, "rowId", at) SELECT gen_random_uuid(), 'DutyShift', id, now() FROM "DutyShift";
