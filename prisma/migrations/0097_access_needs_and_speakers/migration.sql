-- AlterEnum
ALTER TYPE "Category" ADD VALUE 'SPEAKER';

-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "accessNeeds" TEXT NOT NULL DEFAULT '';
