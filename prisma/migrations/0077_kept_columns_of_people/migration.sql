-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';
