ALTER TABLE "PlanVersion"
  ADD COLUMN "coAuthorIds" TEXT[] DEFAULT ARRAY[]::TEXT[],
  ADD COLUMN "lateChangeIds" TEXT[] DEFAULT ARRAY[]::TEXT[];

UPDATE "PlanVersion" SET "lateChangeIds" = ARRAY["lateChangeId"] WHERE "lateChangeId" IS NOT NULL;

ALTER TABLE "PlanVersion" DROP COLUMN "lateChangeId";
