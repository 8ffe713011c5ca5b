-- AlterTable
ALTER TABLE "Waiver" ADD COLUMN     "members" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- AlterTable
ALTER TABLE "GateClosing" ADD COLUMN     "redMembers" JSONB NOT NULL DEFAULT '{}';

-- CreateTable
CREATE TABLE "PrintedBadge" (
    "participationId" TEXT NOT NULL,
    "mark" TEXT NOT NULL,

    CONSTRAINT "PrintedBadge_pkey" PRIMARY KEY ("participationId")
);

-- AddForeignKey
ALTER TABLE "PrintedBadge" ADD CONSTRAINT "PrintedBadge_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;
