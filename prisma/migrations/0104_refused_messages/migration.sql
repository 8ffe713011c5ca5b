-- AlterTable
ALTER TABLE "OutboxMessage" ADD COLUMN     "refusedAt" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "Channel" ADD COLUMN     "refusedAt" TIMESTAMPTZ(3),
ADD COLUMN     "trialAt" TIMESTAMPTZ(3);
