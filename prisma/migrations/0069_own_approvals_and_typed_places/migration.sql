-- AlterTable
ALTER TABLE "Place" ADD COLUMN     "unlisted" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "CarRequest" ADD COLUMN     "selfApproved" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "FollowUpStep" ADD COLUMN     "selfApproved" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "FollowUpCircular" ADD COLUMN     "authorIds" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "selfApproved" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Presence" ADD COLUMN     "enteredByName" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "selfApproved" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "VisitApproval" ADD COLUMN     "enteredByName" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "selfApproved" BOOLEAN NOT NULL DEFAULT false;

-- An office that is in use could approve its own requests until now, and its programs may rely on that.
INSERT INTO "OfficeSettings" (id, settings, "updatedAt")
SELECT 'office', '{"selfApproval": true}', now() WHERE EXISTS (SELECT FROM "User")
ON CONFLICT (id) DO UPDATE SET settings = "OfficeSettings".settings || EXCLUDED.settings;
