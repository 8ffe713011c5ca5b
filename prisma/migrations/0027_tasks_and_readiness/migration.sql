-- AlterTable
ALTER TABLE "Task" ADD COLUMN     "afterIds" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "area" TEXT NOT NULL DEFAULT 'logistics',
ADD COLUMN     "assignedAt" TIMESTAMPTZ(3),
ADD COLUMN     "backupId" TEXT,
ADD COLUMN     "doneBy" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "leadDays" INTEGER,
ADD COLUMN     "leaderId" TEXT,
ADD COLUMN     "position" INTEGER NOT NULL DEFAULT 0,
ADD COLUMN     "proof" TEXT NOT NULL DEFAULT 'words',
ADD COLUMN     "stage" TEXT NOT NULL DEFAULT 'before',
ADD COLUMN     "told" JSONB NOT NULL DEFAULT '{}';

-- CreateTable
CREATE TABLE "Wording" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "meetingId" TEXT,
    "kind" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Wording_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "RostrumConfirmation" (
    "meetingId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "RostrumConfirmation_pkey" PRIMARY KEY ("meetingId","participationId")
);

-- CreateTable
CREATE TABLE "GateClosing" (
    "meetingId" TEXT NOT NULL,
    "gate" TEXT NOT NULL,
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "redKeys" TEXT[],
    "reason" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "GateClosing_pkey" PRIMARY KEY ("meetingId","gate")
);

-- CreateTable
CREATE TABLE "TaskFile" (
    "id" TEXT NOT NULL,
    "taskId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "bytes" BYTEA NOT NULL,

    CONSTRAINT "TaskFile_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "TaskTemplate" (
    "name" TEXT NOT NULL,
    "rows" JSONB NOT NULL,

    CONSTRAINT "TaskTemplate_pkey" PRIMARY KEY ("name")
);

-- CreateTable
CREATE TABLE "AreaLead" (
    "eventId" TEXT NOT NULL,
    "area" TEXT NOT NULL,
    "ownerId" TEXT,
    "backupId" TEXT,
    "leaderId" TEXT,

    CONSTRAINT "AreaLead_pkey" PRIMARY KEY ("eventId","area")
);

-- CreateIndex
CREATE INDEX "Wording_eventId_idx" ON "Wording"("eventId");

-- CreateIndex
CREATE INDEX "Wording_meetingId_idx" ON "Wording"("meetingId");

-- CreateIndex
CREATE INDEX "RostrumConfirmation_participationId_idx" ON "RostrumConfirmation"("participationId");

-- CreateIndex
CREATE INDEX "TaskFile_taskId_idx" ON "TaskFile"("taskId");

-- CreateIndex
CREATE INDEX "Task_backupId_idx" ON "Task"("backupId");

-- CreateIndex
CREATE INDEX "Task_leaderId_idx" ON "Task"("leaderId");

-- AddForeignKey
ALTER TABLE "Wording" ADD CONSTRAINT "Wording_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Wording" ADD CONSTRAINT "Wording_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RostrumConfirmation" ADD CONSTRAINT "RostrumConfirmation_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RostrumConfirmation" ADD CONSTRAINT "RostrumConfirmation_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "GateClosing" ADD CONSTRAINT "GateClosing_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Task" ADD CONSTRAINT "Task_backupId_fkey" FOREIGN KEY ("backupId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Task" ADD CONSTRAINT "Task_leaderId_fkey" FOREIGN KEY ("leaderId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TaskFile" ADD CONSTRAINT "TaskFile_taskId_fkey" FOREIGN KEY ("taskId") REFERENCES "Task"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AreaLead" ADD CONSTRAINT "AreaLead_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AreaLead" ADD CONSTRAINT "AreaLead_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AreaLead" ADD CONSTRAINT "AreaLead_backupId_fkey" FOREIGN KEY ("backupId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "AreaLead" ADD CONSTRAINT "AreaLead_leaderId_fkey" FOREIGN KEY ("leaderId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- Key tasks that exist belong to their areas.
UPDATE "Task" SET area = CASE kind WHEN 'NOTICE' THEN 'notice' WHEN 'MATERIALS' THEN 'materials' ELSE 'cards' END
WHERE kind IN ('NOTICE', 'MATERIALS', 'NAME_CARDS');
