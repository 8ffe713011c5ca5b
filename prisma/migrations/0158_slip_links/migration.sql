-- AlterTable
ALTER TABLE "PersonalLink" ADD COLUMN     "slipHash" TEXT;

-- CreateIndex
CREATE UNIQUE INDEX "PersonalLink_slipHash_key" ON "PersonalLink"("slipHash");
