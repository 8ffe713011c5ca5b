-- AlterTable
ALTER TABLE "MeetingScope" ADD COLUMN     "agendaItems" INTEGER[] DEFAULT ARRAY[]::INTEGER[],
ADD COLUMN     "arrivalMinutes" INTEGER;

-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "isPlaceholder" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "tasksOnly" BOOLEAN NOT NULL DEFAULT false;

-- This duty marked staff who were listed only to own tasks.
UPDATE "Participation" SET "tasksOnly" = true, duty = '' WHERE category = 'STAFF' AND duty IN ('仅负责任务', 'Tasks only');
