-- AlterTable
ALTER TABLE "OutboxMessage" ADD COLUMN     "byJob" BOOLEAN NOT NULL DEFAULT false;
