-- AlterTable
ALTER TABLE "Question" ADD COLUMN     "servedAtId" TEXT;

-- CreateIndex
CREATE INDEX "Question_servedAtId_idx" ON "Question"("servedAtId");

-- AddForeignKey
ALTER TABLE "Question" ADD CONSTRAINT "Question_servedAtId_fkey" FOREIGN KEY ("servedAtId") REFERENCES "Meeting"("id") ON DELETE SET NULL ON UPDATE CASCADE;
