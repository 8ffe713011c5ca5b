-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "unlistedAt" TIMESTAMPTZ(3);
