-- AlterTable
ALTER TABLE "Meeting" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';
