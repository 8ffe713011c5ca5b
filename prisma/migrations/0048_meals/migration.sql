-- CreateTable
CREATE TABLE "Sitting" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "place" TEXT NOT NULL DEFAULT '',
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,
    "meetingId" TEXT,
    "style" TEXT NOT NULL DEFAULT 'buffet',
    "audience" TEXT NOT NULL DEFAULT 'everybody',
    "categories" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "extra" INTEGER NOT NULL DEFAULT 0,
    "extraPacked" INTEGER NOT NULL DEFAULT 0,
    "waveSize" INTEGER NOT NULL DEFAULT 0,
    "waves" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "priceFen" INTEGER NOT NULL DEFAULT 0,
    "note" TEXT NOT NULL DEFAULT '',
    "kitchenOrder" JSONB,
    "amended" BOOLEAN NOT NULL DEFAULT false,
    "served" INTEGER,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Sitting_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MealChoice" (
    "sittingId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "choice" TEXT NOT NULL,

    CONSTRAINT "MealChoice_pkey" PRIMARY KEY ("sittingId","participationId")
);

-- CreateIndex
CREATE UNIQUE INDEX "Sitting_meetingId_key" ON "Sitting"("meetingId");

-- CreateIndex
CREATE INDEX "Sitting_eventId_startsAt_idx" ON "Sitting"("eventId", "startsAt");

-- CreateIndex
CREATE INDEX "MealChoice_participationId_idx" ON "MealChoice"("participationId");

-- AddForeignKey
ALTER TABLE "Sitting" ADD CONSTRAINT "Sitting_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Sitting" ADD CONSTRAINT "Sitting_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MealChoice" ADD CONSTRAINT "MealChoice_sittingId_fkey" FOREIGN KEY ("sittingId") REFERENCES "Sitting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MealChoice" ADD CONSTRAINT "MealChoice_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Sitting" ADD CONSTRAINT "sitting_ends_after_start" CHECK ("startsAt" < "endsAt");
ALTER TABLE "Sitting" ADD CONSTRAINT "sitting_counts_not_negative"
  CHECK (least("extra", "extraPacked", "waveSize", "priceFen", "served") >= 0);
