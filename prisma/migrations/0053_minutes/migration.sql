-- CreateTable
CREATE TABLE "Minutes" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "head" JSONB NOT NULL,
    "authorIds" TEXT[],
    "revision" INTEGER NOT NULL DEFAULT 0,
    "outline" INTEGER NOT NULL DEFAULT 0,
    "submitted" BOOLEAN NOT NULL DEFAULT false,
    "returnedFor" TEXT NOT NULL DEFAULT '',
    "letterId" TEXT,
    "correctsId" TEXT,

    CONSTRAINT "Minutes_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MinutesPart" (
    "id" TEXT NOT NULL,
    "minutesId" TEXT NOT NULL,
    "position" INTEGER NOT NULL,
    "title" TEXT NOT NULL,
    "agendaTitle" TEXT NOT NULL DEFAULT '',
    "blocks" JSONB NOT NULL DEFAULT '[]',
    "revision" INTEGER NOT NULL DEFAULT 0,
    "removed" BOOLEAN NOT NULL DEFAULT false,
    "taken" TEXT[] DEFAULT ARRAY[]::TEXT[],

    CONSTRAINT "MinutesPart_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MinutesVersion" (
    "id" TEXT NOT NULL,
    "partId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "blocks" JSONB NOT NULL,
    "byName" TEXT NOT NULL,
    "stint" TEXT NOT NULL,
    "beganAt" TIMESTAMPTZ(3) NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "restores" INTEGER,

    CONSTRAINT "MinutesVersion_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MinutesDecision" (
    "id" TEXT NOT NULL,
    "partId" TEXT NOT NULL,
    "blockId" TEXT NOT NULL,
    "unit" TEXT NOT NULL DEFAULT '',
    "ownerId" TEXT,
    "ownerName" TEXT NOT NULL DEFAULT '',
    "supervisorId" TEXT,
    "supervisorName" TEXT NOT NULL DEFAULT '',
    "due" TEXT NOT NULL DEFAULT '',
    "dueWords" TEXT NOT NULL DEFAULT '',
    "itemId" TEXT,

    CONSTRAINT "MinutesDecision_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "BulletinRecorder" (
    "groupId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,

    CONSTRAINT "BulletinRecorder_pkey" PRIMARY KEY ("groupId")
);

-- CreateTable
CREATE TABLE "Bulletin" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "groupId" TEXT,
    "delegation" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "revision" INTEGER NOT NULL,
    "writerId" TEXT NOT NULL,
    "writtenBy" TEXT NOT NULL,
    "writtenAt" TIMESTAMPTZ(3) NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',
    "number" INTEGER,
    "confirmedBy" TEXT NOT NULL DEFAULT '',
    "confirmedAt" TIMESTAMPTZ(3),
    "enteredBy" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Bulletin_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Speech" (
    "id" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "partId" TEXT,
    "bulletinId" TEXT,

    CONSTRAINT "Speech_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "Minutes_meetingId_key" ON "Minutes"("meetingId");

-- CreateIndex
CREATE UNIQUE INDEX "Minutes_letterId_key" ON "Minutes"("letterId");

-- CreateIndex
CREATE UNIQUE INDEX "Minutes_correctsId_key" ON "Minutes"("correctsId");

-- CreateIndex
CREATE INDEX "Minutes_eventId_idx" ON "Minutes"("eventId");

-- CreateIndex
CREATE INDEX "MinutesPart_minutesId_idx" ON "MinutesPart"("minutesId");

-- CreateIndex
CREATE UNIQUE INDEX "MinutesVersion_partId_number_key" ON "MinutesVersion"("partId", "number");

-- CreateIndex
CREATE UNIQUE INDEX "MinutesDecision_itemId_key" ON "MinutesDecision"("itemId");

-- CreateIndex
CREATE INDEX "MinutesDecision_ownerId_idx" ON "MinutesDecision"("ownerId");

-- CreateIndex
CREATE INDEX "MinutesDecision_supervisorId_idx" ON "MinutesDecision"("supervisorId");

-- CreateIndex
CREATE UNIQUE INDEX "MinutesDecision_partId_blockId_key" ON "MinutesDecision"("partId", "blockId");

-- CreateIndex
CREATE INDEX "BulletinRecorder_participationId_idx" ON "BulletinRecorder"("participationId");

-- CreateIndex
CREATE UNIQUE INDEX "Bulletin_groupId_day_key" ON "Bulletin"("groupId", "day");

-- CreateIndex
CREATE UNIQUE INDEX "Bulletin_eventId_number_key" ON "Bulletin"("eventId", "number");

-- CreateIndex
CREATE INDEX "Speech_participationId_idx" ON "Speech"("participationId");

-- CreateIndex
CREATE UNIQUE INDEX "Speech_partId_participationId_key" ON "Speech"("partId", "participationId");

-- CreateIndex
CREATE UNIQUE INDEX "Speech_bulletinId_participationId_key" ON "Speech"("bulletinId", "participationId");

-- AddForeignKey
ALTER TABLE "Minutes" ADD CONSTRAINT "Minutes_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Minutes" ADD CONSTRAINT "Minutes_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Minutes" ADD CONSTRAINT "Minutes_letterId_fkey" FOREIGN KEY ("letterId") REFERENCES "Letter"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Minutes" ADD CONSTRAINT "Minutes_correctsId_fkey" FOREIGN KEY ("correctsId") REFERENCES "Letter"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MinutesPart" ADD CONSTRAINT "MinutesPart_minutesId_fkey" FOREIGN KEY ("minutesId") REFERENCES "Minutes"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MinutesVersion" ADD CONSTRAINT "MinutesVersion_partId_fkey" FOREIGN KEY ("partId") REFERENCES "MinutesPart"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MinutesDecision" ADD CONSTRAINT "MinutesDecision_partId_fkey" FOREIGN KEY ("partId") REFERENCES "MinutesPart"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MinutesDecision" ADD CONSTRAINT "MinutesDecision_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MinutesDecision" ADD CONSTRAINT "MinutesDecision_supervisorId_fkey" FOREIGN KEY ("supervisorId") REFERENCES "User"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MinutesDecision" ADD CONSTRAINT "MinutesDecision_itemId_fkey" FOREIGN KEY ("itemId") REFERENCES "FollowUpItem"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BulletinRecorder" ADD CONSTRAINT "BulletinRecorder_groupId_fkey" FOREIGN KEY ("groupId") REFERENCES "Group"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BulletinRecorder" ADD CONSTRAINT "BulletinRecorder_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Bulletin" ADD CONSTRAINT "Bulletin_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Bulletin" ADD CONSTRAINT "Bulletin_groupId_fkey" FOREIGN KEY ("groupId") REFERENCES "Group"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Speech" ADD CONSTRAINT "Speech_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Speech" ADD CONSTRAINT "Speech_partId_fkey" FOREIGN KEY ("partId") REFERENCES "MinutesPart"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Speech" ADD CONSTRAINT "Speech_bulletinId_fkey" FOREIGN KEY ("bulletinId") REFERENCES "Bulletin"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Bulletin" ADD CONSTRAINT "Bulletin_confirmed" CHECK (
  state IN ('draft', 'sent', 'returned', 'confirmed')
  AND (state = 'confirmed') = ("confirmedAt" IS NOT NULL)
  AND (state <> 'confirmed' OR number IS NOT NULL));
ALTER TABLE "Speech" ADD CONSTRAINT "Speech_one_source" CHECK (("partId" IS NULL) <> ("bulletinId" IS NULL));
