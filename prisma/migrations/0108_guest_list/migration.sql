-- AlterTable
ALTER TABLE "MeetingScope" ADD COLUMN     "optionId" TEXT;

-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "absentDays" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "guestOfId" TEXT,
ADD COLUMN     "isUnnamed" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "Question" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "label" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "heading" TEXT NOT NULL DEFAULT '',
    "isAsked" BOOLEAN NOT NULL DEFAULT true,
    "position" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Question_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "QuestionOption" (
    "id" TEXT NOT NULL,
    "questionId" TEXT NOT NULL,
    "label" TEXT NOT NULL,
    "places" INTEGER,
    "position" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "QuestionOption_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "QuestionAnswer" (
    "id" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "questionId" TEXT NOT NULL,
    "optionId" TEXT,
    "text" TEXT NOT NULL DEFAULT '',
    "chosenAt" TIMESTAMPTZ(3) NOT NULL,
    "isWaiting" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "QuestionAnswer_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ReplyForm" (
    "eventId" TEXT NOT NULL,
    "isOpen" BOOLEAN NOT NULL DEFAULT false,
    "lastDay" TEXT NOT NULL DEFAULT '',
    "mostGuests" INTEGER NOT NULL DEFAULT 0,
    "guestsAtId" TEXT,

    CONSTRAINT "ReplyForm_pkey" PRIMARY KEY ("eventId")
);

-- CreateIndex
CREATE INDEX "Question_eventId_idx" ON "Question"("eventId");

-- CreateIndex
CREATE INDEX "QuestionOption_questionId_idx" ON "QuestionOption"("questionId");

-- CreateIndex
CREATE INDEX "QuestionAnswer_questionId_idx" ON "QuestionAnswer"("questionId");

-- CreateIndex
CREATE INDEX "QuestionAnswer_optionId_idx" ON "QuestionAnswer"("optionId");

-- CreateIndex
CREATE UNIQUE INDEX "QuestionAnswer_participationId_optionId_key" ON "QuestionAnswer"("participationId", "optionId");

-- CreateIndex
CREATE INDEX "MeetingScope_optionId_idx" ON "MeetingScope"("optionId");

-- CreateIndex
CREATE INDEX "Participation_guestOfId_idx" ON "Participation"("guestOfId");

-- AddForeignKey
ALTER TABLE "Question" ADD CONSTRAINT "Question_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "QuestionOption" ADD CONSTRAINT "QuestionOption_questionId_fkey" FOREIGN KEY ("questionId") REFERENCES "Question"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "QuestionAnswer" ADD CONSTRAINT "QuestionAnswer_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "QuestionAnswer" ADD CONSTRAINT "QuestionAnswer_questionId_fkey" FOREIGN KEY ("questionId") REFERENCES "Question"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "QuestionAnswer" ADD CONSTRAINT "QuestionAnswer_optionId_fkey" FOREIGN KEY ("optionId") REFERENCES "QuestionOption"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ReplyForm" ADD CONSTRAINT "ReplyForm_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MeetingScope" ADD CONSTRAINT "MeetingScope_optionId_fkey" FOREIGN KEY ("optionId") REFERENCES "QuestionOption"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Participation" ADD CONSTRAINT "Participation_guestOfId_fkey" FOREIGN KEY ("guestOfId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

CREATE INDEX "ReplyForm_guestsAtId_idx" ON "ReplyForm"("guestsAtId");
ALTER TABLE "ReplyForm" ADD CONSTRAINT "ReplyForm_guestsAtId_fkey" FOREIGN KEY ("guestsAtId") REFERENCES "Question"("id") ON DELETE SET NULL ON UPDATE CASCADE;

ALTER TABLE "QuestionOption" ADD CONSTRAINT "QuestionOption_places_check" CHECK (places >= 0);

SELECT note_rows_of('Question');
SELECT note_rows_of('QuestionOption');
SELECT note_rows_of('QuestionAnswer');
SELECT note_rows_of('ReplyForm');

CREATE TRIGGER note_plan_row AFTER INSERT OR DELETE OR UPDATE OF "isWaiting" ON "QuestionAnswer"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'participationId', 'questionId', 'optionId', 'isWaiting');

CREATE TRIGGER note_plan_row AFTER UPDATE OF places ON "QuestionOption"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'questionId', 'places');

DROP TRIGGER note_plan_row ON "Participation";
CREATE TRIGGER note_plan_row AFTER INSERT OR DELETE OR UPDATE OF "groupId", duty, category, "listedUntil", "tasksOnly", "absentDays" ON "Participation"
  FOR EACH ROW WHEN (current_setting('huiwu.editing', true) = 'on')
  EXECUTE FUNCTION note_plan_row('id', 'eventId', 'groupId', 'duty', 'category', 'listedUntil', 'standsForId', 'tasksOnly', 'absentDays', 'guestOfId');

CREATE FUNCTION name_guest() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE "Participation" SET "isUnnamed" = false WHERE "personId" = NEW.id AND "isUnnamed";
  RETURN NULL;
END $$;

CREATE TRIGGER name_guest AFTER UPDATE OF name ON "Person" FOR EACH ROW WHEN (OLD.name <> NEW.name) EXECUTE FUNCTION name_guest();

-- Day tickets were read from imported columns at each use. The newest published plan says what they meant.
WITH sessions AS (
  SELECT line.*, to_char(line."startsAt" AT TIME ZONE e.zone, 'YYYY-MM-DD') AS day, e.id AS "eventId"
  FROM "Event" e,
    LATERAL (SELECT snapshot FROM "PlanVersion" WHERE "eventId" = e.id AND status = 'PUBLISHED' ORDER BY number DESC LIMIT 1) latest,
    jsonb_to_recordset(snapshot->'meetings') AS line (id text, "startsAt" timestamptz, attend jsonb, "notOpenTo" jsonb)
  WHERE e.settings->>'eventType' = 'ordinary'
), missed AS (
  SELECT person.id, array_agg(DISTINCT day ORDER BY day) AS days
  FROM sessions own, jsonb_array_elements_text("notOpenTo") AS person (id)
  WHERE NOT EXISTS (
    SELECT FROM sessions other JOIN "MeetingScope" scope ON scope."meetingId" = other.id AND scope.role = 'ATTEND' AND scope.kind <> 'PERSON'
    WHERE other."eventId" = own."eventId" AND other.day = own.day AND other.attend ? person.id)
  GROUP BY person.id
)
UPDATE "Participation" place SET "absentDays" = missed.days FROM missed WHERE place.id = missed.id;
