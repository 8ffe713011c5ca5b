-- CreateTable
CREATE TABLE "Handbook" (
    "eventId" TEXT NOT NULL,
    "notes" TEXT NOT NULL,
    "off" TEXT[] DEFAULT ARRAY[]::TEXT[],

    CONSTRAINT "Handbook_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "HandbookPrint" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "readers" "Category" NOT NULL,
    "locale" TEXT NOT NULL,
    "versionNumber" INTEGER NOT NULL,
    "rows" JSONB NOT NULL,
    "userName" TEXT NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "HandbookPrint_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "HandbookPrint_eventId_readers_idx" ON "HandbookPrint"("eventId", "readers");

-- AddForeignKey
ALTER TABLE "Handbook" ADD CONSTRAINT "Handbook_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HandbookPrint" ADD CONSTRAINT "HandbookPrint_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;
