-- AlterTable
ALTER TABLE "SeatingPlan" ADD COLUMN     "layout" JSONB;
