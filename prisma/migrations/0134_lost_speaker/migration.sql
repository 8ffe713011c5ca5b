-- AlterTable
ALTER TABLE "Meeting" ADD COLUMN     "lostSpeaker" BOOLEAN NOT NULL DEFAULT false;
