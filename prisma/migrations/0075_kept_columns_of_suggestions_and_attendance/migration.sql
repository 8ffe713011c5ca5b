-- AlterTable
ALTER TABLE "EnteredAttendance" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Suggestion" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';
