-- AlterTable
ALTER TABLE "OutboxMessage" ADD COLUMN     "isBulk" BOOLEAN NOT NULL DEFAULT false;

DROP INDEX "OutboxMessage_queue";
CREATE INDEX "OutboxMessage_queue" ON "OutboxMessage" (channel, ("urgentBy" IS NULL), ("orderKey" IS NOT NULL), "isBulk", number) WHERE "sentAt" IS NULL AND "failedAt" IS NULL;
