-- AlterTable
ALTER TABLE "Task" ADD COLUMN     "leadMinutes" INTEGER;
