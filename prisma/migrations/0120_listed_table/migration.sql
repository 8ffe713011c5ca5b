-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "tableName" TEXT NOT NULL DEFAULT '';
