-- AlterTable
ALTER TABLE "CarRequest" ADD COLUMN     "onwardIds" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- AlterTable
ALTER TABLE "Visit" ADD COLUMN     "rollCall" JSONB NOT NULL DEFAULT '{}';
