-- AlterTable
ALTER TABLE "Presence" ADD COLUMN     "substituteAccessNeeds" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "substituteDiet" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "substituteEmail" TEXT NOT NULL DEFAULT '';
