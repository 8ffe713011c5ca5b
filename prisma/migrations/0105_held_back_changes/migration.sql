-- AlterTable
ALTER TABLE "PlanVersion" ADD COLUMN     "heldBack" TEXT[] DEFAULT ARRAY[]::TEXT[];
