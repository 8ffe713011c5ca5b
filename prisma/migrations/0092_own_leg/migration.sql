-- AlterTable
ALTER TABLE "RoundStop" ADD COLUMN     "ownLeg" TEXT NOT NULL DEFAULT '';
