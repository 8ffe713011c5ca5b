-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "partnerId" TEXT;

-- CreateIndex
CREATE INDEX "Participation_partnerId_idx" ON "Participation"("partnerId");

-- AddForeignKey
ALTER TABLE "Participation" ADD CONSTRAINT "Participation_partnerId_fkey" FOREIGN KEY ("partnerId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;
