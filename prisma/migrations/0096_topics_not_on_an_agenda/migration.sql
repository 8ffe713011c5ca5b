-- AlterTable
ALTER TABLE "YearLine" ADD COLUMN     "notEventIds" TEXT[] DEFAULT ARRAY[]::TEXT[];
