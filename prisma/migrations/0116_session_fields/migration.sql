-- AlterTable
ALTER TABLE "Meeting" ADD COLUMN     "description" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "freeSeating" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "otherRoomIds" TEXT[] DEFAULT ARRAY[]::TEXT[],
ADD COLUMN     "track" TEXT NOT NULL DEFAULT '';

-- AlterTable
ALTER TABLE "MeetingScope" ADD COLUMN     "moderator" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "sessionsOnly" BOOLEAN NOT NULL DEFAULT false;
