-- CreateTable
CREATE TABLE "DutyShift" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,
    "holderId" TEXT,
    "plannedAs" TEXT NOT NULL,
    "swapWithId" TEXT,
    "takenAt" TIMESTAMPTZ(3),
    "note" TEXT NOT NULL DEFAULT '',
    "incidentIds" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "DutyShift_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "DutyMember" (
    "participationId" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "since" TIMESTAMPTZ(3),

    CONSTRAINT "DutyMember_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "DutyLeave" (
    "id" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "DutyLeave_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ContingencyPlan" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "trigger" TEXT NOT NULL,
    "steps" TEXT[],
    "ownerId" TEXT,
    "backupId" TEXT,
    "phone" TEXT NOT NULL DEFAULT '',
    "reportMinutes" INTEGER NOT NULL,
    "drillOn" TEXT NOT NULL DEFAULT '',
    "drilledOn" TEXT NOT NULL DEFAULT '',
    "version" INTEGER NOT NULL DEFAULT 1,

    CONSTRAINT "ContingencyPlan_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ContingencyNote" (
    "id" TEXT NOT NULL,
    "planId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "text" TEXT NOT NULL,
    "authorName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "ContingencyNote_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Incident" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "place" TEXT NOT NULL,
    "planVersion" INTEGER,
    "reportMinutes" INTEGER NOT NULL,
    "taskIds" TEXT[] DEFAULT ARRAY[]::TEXT[],

    CONSTRAINT "Incident_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "IncidentEntry" (
    "id" TEXT NOT NULL,
    "incidentId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "who" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "authorName" TEXT NOT NULL,
    "photo" BYTEA,

    CONSTRAINT "IncidentEntry_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "RunSheet" (
    "meetingId" TEXT NOT NULL,
    "content" JSONB NOT NULL,
    "printed" JSONB NOT NULL DEFAULT '{}',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "RunSheet_pkey" PRIMARY KEY ("meetingId")
);

-- CreateTable
CREATE TABLE "RunMark" (
    "meetingId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "nonce" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "stepId" TEXT NOT NULL,
    "minutes" INTEGER NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "authorName" TEXT NOT NULL,

    CONSTRAINT "RunMark_pkey" PRIMARY KEY ("meetingId","number")
);

-- CreateIndex
CREATE INDEX "DutyShift_eventId_startsAt_idx" ON "DutyShift"("eventId", "startsAt");

-- CreateIndex
CREATE INDEX "DutyShift_holderId_idx" ON "DutyShift"("holderId");

-- CreateIndex
CREATE INDEX "DutyLeave_participationId_idx" ON "DutyLeave"("participationId");

-- CreateIndex
CREATE UNIQUE INDEX "ContingencyPlan_eventId_title_key" ON "ContingencyPlan"("eventId", "title");

-- CreateIndex
CREATE INDEX "ContingencyNote_planId_idx" ON "ContingencyNote"("planId");

-- CreateIndex
CREATE INDEX "Incident_eventId_idx" ON "Incident"("eventId");

-- CreateIndex
CREATE INDEX "IncidentEntry_incidentId_idx" ON "IncidentEntry"("incidentId");

-- AddForeignKey
ALTER TABLE "DutyShift" ADD CONSTRAINT "DutyShift_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DutyShift" ADD CONSTRAINT "DutyShift_holderId_fkey" FOREIGN KEY ("holderId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DutyMember" ADD CONSTRAINT "DutyMember_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DutyLeave" ADD CONSTRAINT "DutyLeave_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ContingencyPlan" ADD CONSTRAINT "ContingencyPlan_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ContingencyPlan" ADD CONSTRAINT "ContingencyPlan_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ContingencyPlan" ADD CONSTRAINT "ContingencyPlan_backupId_fkey" FOREIGN KEY ("backupId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ContingencyNote" ADD CONSTRAINT "ContingencyNote_planId_fkey" FOREIGN KEY ("planId") REFERENCES "ContingencyPlan"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Incident" ADD CONSTRAINT "Incident_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "IncidentEntry" ADD CONSTRAINT "IncidentEntry_incidentId_fkey" FOREIGN KEY ("incidentId") REFERENCES "Incident"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RunSheet" ADD CONSTRAINT "RunSheet_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RunMark" ADD CONSTRAINT "RunMark_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "RunSheet"("meetingId") ON DELETE CASCADE ON UPDATE CASCADE;

-- No minute has two shifts of one role.
ALTER TABLE "DutyShift"
  ADD CONSTRAINT "DutyShift_has_length" CHECK ("startsAt" < "endsAt"),
  ADD CONSTRAINT "DutyShift_no_double" EXCLUDE USING gist ("eventId" WITH =, role WITH =, tstzrange("startsAt", "endsAt", '[)') WITH &&);
