-- AlterTable
ALTER TABLE "PersonalLink" ADD COLUMN     "invitedAt" TIMESTAMPTZ(3);
