-- AlterTable
ALTER TABLE "OutboxMessage" ADD COLUMN     "channel" TEXT NOT NULL DEFAULT 'mail',
ADD COLUMN     "deliveredAt" TIMESTAMPTZ(3),
ADD COLUMN     "fallback" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "number" BIGSERIAL NOT NULL,
ADD COLUMN     "orderKey" TEXT,
ADD COLUMN     "paused" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "providerId" TEXT,
ADD COLUMN     "readAt" TIMESTAMPTZ(3),
ADD COLUMN     "round" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "takenAt" TIMESTAMPTZ(3),
ADD COLUMN     "unsureAt" TIMESTAMPTZ(3),
ADD COLUMN     "urgentBy" TEXT;

-- AlterTable
ALTER TABLE "Notice" ADD COLUMN     "chasedAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "Presence" ADD COLUMN     "endorsedBy" TEXT NOT NULL DEFAULT '';

-- CreateTable
CREATE TABLE "Channel" (
    "kind" TEXT NOT NULL,
    "sealed" TEXT NOT NULL DEFAULT '',
    "downSince" TIMESTAMPTZ(3),
    "lastError" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Channel_pkey" PRIMARY KEY ("kind")
);

-- CreateTable
CREATE TABLE "ChannelChoice" (
    "participationId" TEXT NOT NULL,
    "channels" TEXT[],

    CONSTRAINT "ChannelChoice_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "Invitation" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "email" TEXT NOT NULL,
    "sequence" INTEGER NOT NULL,
    "cancelled" BOOLEAN NOT NULL,
    "timing" TEXT NOT NULL,
    "wording" TEXT NOT NULL,

    CONSTRAINT "Invitation_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Letter" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "content" JSONB NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,
    "authorIds" TEXT[],
    "number" TEXT NOT NULL DEFAULT '',
    "signedBy" TEXT NOT NULL DEFAULT '',
    "signedAt" TIMESTAMPTZ(3),
    "paper" JSONB,
    "noticeId" TEXT,

    CONSTRAINT "Letter_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "LetterFile" (
    "id" TEXT NOT NULL,
    "letterId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "bytes" BYTEA NOT NULL,

    CONSTRAINT "LetterFile_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "LetterSeries" (
    "name" TEXT NOT NULL,
    "last" INTEGER NOT NULL,

    CONSTRAINT "LetterSeries_pkey" PRIMARY KEY ("name")
);

-- CreateTable
CREATE TABLE "UnitAgent" (
    "eventId" TEXT NOT NULL,
    "unit" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,

    CONSTRAINT "UnitAgent_pkey" PRIMARY KEY ("eventId","unit","role")
);

-- CreateTable
CREATE TABLE "UnitReply" (
    "participationId" TEXT NOT NULL,
    "content" JSONB NOT NULL,
    "authorName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "presenceId" TEXT NOT NULL DEFAULT '',
    "yieldsToId" TEXT NOT NULL DEFAULT '',
    "adopted" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "UnitReply_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "PhoneCall" (
    "id" TEXT NOT NULL,
    "recipientId" TEXT NOT NULL,
    "result" TEXT NOT NULL,
    "note" TEXT NOT NULL,
    "nextAt" TIMESTAMPTZ(3),
    "authorId" TEXT NOT NULL,
    "authorName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "PhoneCall_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "Invitation_eventId_idx" ON "Invitation"("eventId");

-- CreateIndex
CREATE UNIQUE INDEX "Invitation_participationId_meetingId_key" ON "Invitation"("participationId", "meetingId");

-- CreateIndex
CREATE UNIQUE INDEX "Letter_noticeId_key" ON "Letter"("noticeId");

-- CreateIndex
CREATE INDEX "Letter_eventId_idx" ON "Letter"("eventId");

-- CreateIndex
CREATE INDEX "LetterFile_letterId_idx" ON "LetterFile"("letterId");

-- CreateIndex
CREATE INDEX "UnitAgent_participationId_idx" ON "UnitAgent"("participationId");

-- CreateIndex
CREATE INDEX "PhoneCall_recipientId_idx" ON "PhoneCall"("recipientId");

-- CreateIndex
CREATE INDEX "OutboxMessage_round_idx" ON "OutboxMessage"("round");

-- AddForeignKey
ALTER TABLE "ChannelChoice" ADD CONSTRAINT "ChannelChoice_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Invitation" ADD CONSTRAINT "Invitation_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Letter" ADD CONSTRAINT "Letter_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Letter" ADD CONSTRAINT "Letter_noticeId_fkey" FOREIGN KEY ("noticeId") REFERENCES "Notice"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "LetterFile" ADD CONSTRAINT "LetterFile_letterId_fkey" FOREIGN KEY ("letterId") REFERENCES "Letter"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "UnitAgent" ADD CONSTRAINT "UnitAgent_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "UnitAgent" ADD CONSTRAINT "UnitAgent_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "UnitReply" ADD CONSTRAINT "UnitReply_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PhoneCall" ADD CONSTRAINT "PhoneCall_recipientId_fkey" FOREIGN KEY ("recipientId") REFERENCES "NoticeRecipient"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- The queue of each channel in the order in which it is taken, and what quotas and pages ask for.
CREATE INDEX "OutboxMessage_queue" ON "OutboxMessage" (channel, ("urgentBy" IS NULL), ("orderKey" IS NOT NULL), number) WHERE "sentAt" IS NULL AND "failedAt" IS NULL;
CREATE INDEX "OutboxMessage_phone" ON "OutboxMessage" ((payload->>'phone')) WHERE "takenAt" IS NOT NULL;
CREATE INDEX "OutboxMessage_event" ON "OutboxMessage" ((payload->>'eventId'));
CREATE INDEX "OutboxMessage_taken" ON "OutboxMessage" (channel, "takenAt") WHERE "takenAt" IS NOT NULL;
CREATE INDEX "OutboxMessage_order" ON "OutboxMessage" ("orderKey") WHERE "orderKey" IS NOT NULL;
CREATE INDEX "OutboxMessage_provider" ON "OutboxMessage" ("providerId") WHERE "providerId" IS NOT NULL;
