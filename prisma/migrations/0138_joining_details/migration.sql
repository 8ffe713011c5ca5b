-- AlterTable
ALTER TABLE "Meeting" ADD COLUMN     "joinDialIn" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "joinNumber" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "joinPasscode" TEXT NOT NULL DEFAULT '';
