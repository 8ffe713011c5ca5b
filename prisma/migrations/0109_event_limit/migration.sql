-- AlterTable
ALTER TABLE "ReplyForm" ADD COLUMN     "places" INTEGER;

-- AlterTable
ALTER TABLE "Presence" ADD COLUMN     "waitingSince" TIMESTAMPTZ(3);

ALTER TABLE "ReplyForm" ADD CONSTRAINT "ReplyForm_places_check" CHECK (places > 0);
ALTER TABLE "Presence" ADD CONSTRAINT "Presence_waitingSince_check" CHECK ("waitingSince" IS NULL OR answer = 'LEAVE');

CREATE INDEX "Presence_waiting_idx" ON "Presence" ("waitingSince") WHERE "waitingSince" IS NOT NULL AND "endedAt" IS NULL;
