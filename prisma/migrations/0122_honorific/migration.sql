-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "honorific" TEXT NOT NULL DEFAULT '';
