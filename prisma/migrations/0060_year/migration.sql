-- CreateTable
CREATE TABLE "YearPlan" (
    "year" INTEGER NOT NULL,
    "intro" TEXT NOT NULL DEFAULT '',
    "adoptedOn" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "YearPlan_pkey" PRIMARY KEY ("year")
);

-- CreateTable
CREATE TABLE "YearLine" (
    "id" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "parentId" TEXT,
    "kind" TEXT NOT NULL,
    "span" TEXT NOT NULL,
    "source" TEXT NOT NULL,
    "origin" TEXT,
    "day" TEXT NOT NULL,
    "days" INTEGER NOT NULL,
    "from" TEXT NOT NULL,
    "to" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "note" TEXT NOT NULL,
    "unit" TEXT NOT NULL,
    "owner" TEXT NOT NULL,
    "noticeDays" INTEGER,
    "bodyId" TEXT NOT NULL,
    "madeEventId" TEXT NOT NULL DEFAULT '',
    "madeRoundId" TEXT NOT NULL DEFAULT '',
    "doneOn" TEXT NOT NULL DEFAULT '',
    "result" TEXT NOT NULL DEFAULT '',
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "YearLine_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "BodyRhythm" (
    "bodyId" TEXT NOT NULL,
    "everyMonths" INTEGER NOT NULL,
    "firstMonth" INTEGER NOT NULL,
    "date" INTEGER NOT NULL,
    "noticeDays" INTEGER NOT NULL,

    CONSTRAINT "BodyRhythm_pkey" PRIMARY KEY ("bodyId")
);

-- CreateIndex
CREATE INDEX "YearLine_day_idx" ON "YearLine"("day");

-- CreateIndex
CREATE INDEX "YearLine_parentId_idx" ON "YearLine"("parentId");

-- CreateIndex
CREATE UNIQUE INDEX "YearLine_year_origin_key" ON "YearLine"("year", "origin");

-- AddForeignKey
ALTER TABLE "YearLine" ADD CONSTRAINT "YearLine_parentId_fkey" FOREIGN KEY ("parentId") REFERENCES "YearLine"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BodyRhythm" ADD CONSTRAINT "BodyRhythm_bodyId_fkey" FOREIGN KEY ("bodyId") REFERENCES "Body"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "YearLine" ADD CONSTRAINT "year_line_in_its_year" CHECK (left(day, 4) = year::text);
ALTER TABLE "YearLine" ADD CONSTRAINT "year_line_point_has_no_parent" CHECK (span <> 'year' OR "parentId" IS NULL);
ALTER TABLE "YearLine" ADD CONSTRAINT "year_line_hours" CHECK ("from" < "to" OR days > 1);
