-- AlterTable
ALTER TABLE "Task" ADD COLUMN     "leadMinutes" INTEGER;

-- AlterTable
ALTER TABLE "TaskFile" ADD COLUMN     "sender" TEXT;
