-- CreateTable
CREATE TABLE "DeputyEntry" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',
    "withheld" BOOLEAN NOT NULL DEFAULT false,
    "byDeputy" BOOLEAN NOT NULL DEFAULT false,
    "decidedBy" TEXT NOT NULL DEFAULT '',
    "decidedAt" TIMESTAMPTZ(3),
    "reason" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "DeputyEntry_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "DeputyCorrection" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "about" TEXT NOT NULL DEFAULT '',
    "text" TEXT NOT NULL,
    "askedAt" TIMESTAMPTZ(3) NOT NULL,
    "state" TEXT NOT NULL DEFAULT 'open',
    "answer" TEXT NOT NULL DEFAULT '',
    "answeredBy" TEXT NOT NULL DEFAULT '',
    "answeredAt" TIMESTAMPTZ(3),

    CONSTRAINT "DeputyCorrection_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "DeputyOmission" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "lineKey" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "DeputyOmission_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "DeputyPoints" (
    "bodyId" TEXT NOT NULL,
    "fromYear" INTEGER NOT NULL,
    "points" JSONB NOT NULL,

    CONSTRAINT "DeputyPoints_pkey" PRIMARY KEY ("bodyId","fromYear")
);

-- CreateIndex
CREATE INDEX "DeputyEntry_state_idx" ON "DeputyEntry"("state");

-- CreateIndex
CREATE UNIQUE INDEX "DeputyEntry_personId_day_kind_title_key" ON "DeputyEntry"("personId", "day", "kind", "title");

-- CreateIndex
CREATE INDEX "DeputyCorrection_personId_idx" ON "DeputyCorrection"("personId");

-- CreateIndex
CREATE INDEX "DeputyCorrection_state_idx" ON "DeputyCorrection"("state");

-- CreateIndex
CREATE UNIQUE INDEX "DeputyOmission_personId_lineKey_key" ON "DeputyOmission"("personId", "lineKey");

-- AddForeignKey
ALTER TABLE "DeputyEntry" ADD CONSTRAINT "DeputyEntry_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DeputyCorrection" ADD CONSTRAINT "DeputyCorrection_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DeputyOmission" ADD CONSTRAINT "DeputyOmission_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DeputyPoints" ADD CONSTRAINT "DeputyPoints_bodyId_fkey" FOREIGN KEY ("bodyId") REFERENCES "Body"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "DeputyEntry" ADD CONSTRAINT "DeputyEntry_known" CHECK (state IN ('reported', 'confirmed', 'returned'));
-- Nothing enters a record, or is sent back, without somebody of the office.
ALTER TABLE "DeputyEntry" ADD CONSTRAINT "DeputyEntry_decided" CHECK (state = 'reported' OR "decidedAt" IS NOT NULL);
ALTER TABLE "DeputyCorrection" ADD CONSTRAINT "DeputyCorrection_answered" CHECK (
  state IN ('open', 'corrected', 'declined') AND (state = 'open') = ("answeredAt" IS NULL));
