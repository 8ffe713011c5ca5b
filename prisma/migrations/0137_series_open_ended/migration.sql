-- AlterTable
ALTER TABLE "MeetingSeries" ADD COLUMN     "isOpenEnded" BOOLEAN NOT NULL DEFAULT false;
