-- AlterTable
ALTER TABLE "DutyShift" ADD COLUMN     "opensDesk" BOOLEAN NOT NULL DEFAULT false;
