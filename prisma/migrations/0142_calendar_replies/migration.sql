-- AlterTable
ALTER TABLE "SeriesInvitation" ADD COLUMN     "declinedIds" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- CreateTable
CREATE TABLE "UnusedReply" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "isForSeries" BOOLEAN NOT NULL,
    "recurrenceId" TEXT NOT NULL,
    "email" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "comment" TEXT NOT NULL,
    "receivedAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "UnusedReply_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "UnusedReply_eventId_idx" ON "UnusedReply"("eventId");

-- CreateIndex
CREATE INDEX "UnusedReply_participationId_idx" ON "UnusedReply"("participationId");

-- AddForeignKey
ALTER TABLE "UnusedReply" ADD CONSTRAINT "UnusedReply_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "UnusedReply" ADD CONSTRAINT "UnusedReply_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

SELECT note_rows_of('UnusedReply');
