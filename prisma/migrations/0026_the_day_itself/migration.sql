-- CreateTable
CREATE TABLE "EnteredAttendance" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "meeting" TEXT NOT NULL,
    "category" TEXT NOT NULL,
    "standing" TEXT NOT NULL,
    "approved" BOOLEAN NOT NULL,
    "reason" TEXT NOT NULL,
    "askedOn" TEXT NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "EnteredAttendance_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "AbsenceDecision" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "proposalKey" TEXT NOT NULL,
    "statement" TEXT NOT NULL,
    "outcome" TEXT NOT NULL,
    "deciders" TEXT NOT NULL,
    "decidedOn" TEXT NOT NULL,
    "byName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "AbsenceDecision_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Register" (
    "meetingId" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "last" INTEGER NOT NULL DEFAULT 0,
    "endedAt" TIMESTAMPTZ(3),
    "startsAt" TIMESTAMPTZ(3),
    "versionNumber" INTEGER,
    "title" TEXT NOT NULL DEFAULT '',
    "kind" TEXT NOT NULL DEFAULT '',
    "memberIds" TEXT[] DEFAULT ARRAY[]::TEXT[],

    CONSTRAINT "Register_pkey" PRIMARY KEY ("meetingId")
);

-- CreateTable
CREATE TABLE "RegisterEntry" (
    "meetingId" TEXT NOT NULL,
    "nonce" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "participationId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "way" TEXT NOT NULL,
    "voids" TEXT NOT NULL DEFAULT '',
    "at" TIMESTAMPTZ(3) NOT NULL,
    "scannedAt" TIMESTAMPTZ(3) NOT NULL,
    "receivedAt" TIMESTAMPTZ(3) NOT NULL,
    "door" TEXT NOT NULL DEFAULT '',
    "byId" TEXT NOT NULL,
    "byName" TEXT NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "RegisterEntry_pkey" PRIMARY KEY ("meetingId","nonce")
);

-- CreateTable
CREATE TABLE "DoorDevice" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "door" TEXT NOT NULL,
    "meetingIds" TEXT[],
    "userId" TEXT,
    "pairingHash" TEXT,
    "tokenHash" TEXT,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "endedAt" TIMESTAMPTZ(3),
    "seenAt" TIMESTAMPTZ(3),
    "openMeetingId" TEXT NOT NULL DEFAULT '',
    "showsCode" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "DoorDevice_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CheckInCard" (
    "participationId" TEXT NOT NULL,
    "digest" TEXT NOT NULL,

    CONSTRAINT "CheckInCard_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "HeadCount" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "versionNumber" INTEGER NOT NULL,
    "lastEntry" INTEGER NOT NULL,
    "figures" JSONB NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "HeadCount_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MandateChange" (
    "id" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "cause" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "basis" TEXT NOT NULL,

    CONSTRAINT "MandateChange_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Vote" (
    "id" TEXT NOT NULL,
    "headCountId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "method" TEXT NOT NULL,
    "share" TEXT NOT NULL,
    "yes" INTEGER NOT NULL,
    "no" INTEGER NOT NULL,
    "abstain" INTEGER NOT NULL,
    "notVoting" INTEGER NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,
    "annulledFor" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Vote_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Election" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "colour" TEXT NOT NULL,
    "state" TEXT NOT NULL DEFAULT 'draft',
    "setup" JSONB NOT NULL,
    "followsId" TEXT,
    "headCountId" TEXT,
    "annulledFor" TEXT NOT NULL DEFAULT '',
    "createdAt" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "Election_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CountSheet" (
    "electionId" TEXT NOT NULL,
    "boxId" TEXT NOT NULL,
    "typistId" TEXT NOT NULL,
    "typistName" TEXT NOT NULL,
    "figures" JSONB NOT NULL,

    CONSTRAINT "CountSheet_pkey" PRIMARY KEY ("electionId","boxId","typistId")
);

-- CreateIndex
CREATE UNIQUE INDEX "EnteredAttendance_personId_date_meeting_key" ON "EnteredAttendance"("personId", "date", "meeting");

-- CreateIndex
CREATE INDEX "AbsenceDecision_personId_idx" ON "AbsenceDecision"("personId");

-- CreateIndex
CREATE INDEX "Register_eventId_idx" ON "Register"("eventId");

-- CreateIndex
CREATE INDEX "RegisterEntry_participationId_idx" ON "RegisterEntry"("participationId");

-- CreateIndex
CREATE UNIQUE INDEX "RegisterEntry_meetingId_number_key" ON "RegisterEntry"("meetingId", "number");

-- CreateIndex
CREATE UNIQUE INDEX "DoorDevice_pairingHash_key" ON "DoorDevice"("pairingHash");

-- CreateIndex
CREATE UNIQUE INDEX "DoorDevice_tokenHash_key" ON "DoorDevice"("tokenHash");

-- CreateIndex
CREATE INDEX "DoorDevice_eventId_idx" ON "DoorDevice"("eventId");

-- CreateIndex
CREATE INDEX "HeadCount_meetingId_idx" ON "HeadCount"("meetingId");

-- CreateIndex
CREATE UNIQUE INDEX "HeadCount_eventId_number_key" ON "HeadCount"("eventId", "number");

-- CreateIndex
CREATE INDEX "MandateChange_participationId_idx" ON "MandateChange"("participationId");

-- CreateIndex
CREATE INDEX "Vote_headCountId_idx" ON "Vote"("headCountId");

-- CreateIndex
CREATE UNIQUE INDEX "Election_followsId_key" ON "Election"("followsId");

-- CreateIndex
CREATE INDEX "Election_eventId_meetingId_idx" ON "Election"("eventId", "meetingId");

-- CreateIndex
CREATE INDEX "Election_headCountId_idx" ON "Election"("headCountId");

-- AddForeignKey
ALTER TABLE "EnteredAttendance" ADD CONSTRAINT "EnteredAttendance_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AbsenceDecision" ADD CONSTRAINT "AbsenceDecision_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Register" ADD CONSTRAINT "Register_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RegisterEntry" ADD CONSTRAINT "RegisterEntry_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Register"("meetingId") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DoorDevice" ADD CONSTRAINT "DoorDevice_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CheckInCard" ADD CONSTRAINT "CheckInCard_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HeadCount" ADD CONSTRAINT "HeadCount_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MandateChange" ADD CONSTRAINT "MandateChange_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Vote" ADD CONSTRAINT "Vote_headCountId_fkey" FOREIGN KEY ("headCountId") REFERENCES "HeadCount"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Election" ADD CONSTRAINT "Election_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Election" ADD CONSTRAINT "Election_headCountId_fkey" FOREIGN KEY ("headCountId") REFERENCES "HeadCount"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CountSheet" ADD CONSTRAINT "CountSheet_electionId_fkey" FOREIGN KEY ("electionId") REFERENCES "Election"("id") ON DELETE CASCADE ON UPDATE CASCADE;
