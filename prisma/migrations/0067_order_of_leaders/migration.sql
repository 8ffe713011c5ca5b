-- AlterTable
ALTER TABLE "BodyMember" ADD COLUMN     "listNumber" INTEGER;

-- CreateTable
CREATE TABLE "LeaderRank" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "position" INTEGER,
    "title" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "LeaderRank_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "LeaderRank_personId_idx" ON "LeaderRank"("personId");

-- AddForeignKey
ALTER TABLE "LeaderRank" ADD CONSTRAINT "LeaderRank_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;
