-- CreateTable
CREATE TABLE "Archive" (
    "eventId" TEXT NOT NULL,
    "madeAt" TIMESTAMPTZ(3),
    "madeByName" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,
    "missing" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "unmade" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "sealed" BOOLEAN NOT NULL DEFAULT false,
    "runId" TEXT NOT NULL DEFAULT '',
    "beatAt" TIMESTAMPTZ(3),
    "done" INTEGER NOT NULL DEFAULT 0,
    "total" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Archive_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "ArchiveItem" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "period" TEXT NOT NULL,
    "serial" INTEGER NOT NULL,
    "title" TEXT NOT NULL,
    "number" TEXT NOT NULL,
    "author" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "secrecy" TEXT NOT NULL,
    "note" TEXT NOT NULL,
    "pages" INTEGER NOT NULL,
    "form" TEXT NOT NULL,
    "ending" TEXT NOT NULL,
    "bytes" BYTEA,

    CONSTRAINT "ArchiveItem_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ArchiveRules" (
    "id" TEXT NOT NULL,
    "rules" JSONB NOT NULL,

    CONSTRAINT "ArchiveRules_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "ArchiveItem_eventId_key_key" ON "ArchiveItem"("eventId", "key");

-- CreateIndex
CREATE UNIQUE INDEX "ArchiveItem_year_period_serial_key" ON "ArchiveItem"("year", "period", "serial");

-- AddForeignKey
ALTER TABLE "Archive" ADD CONSTRAINT "Archive_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ArchiveItem" ADD CONSTRAINT "ArchiveItem_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Archive"("eventId") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "ArchiveItem" ADD CONSTRAINT "archive_item_period" CHECK (period IN ('permanent', 'thirty', 'ten'));
ALTER TABLE "ArchiveItem" ADD CONSTRAINT "archive_item_serial" CHECK (serial >= 1);
ALTER TABLE "ArchiveItem" ADD CONSTRAINT "archive_item_file" CHECK ((form = 'listed') = (bytes IS NULL));
