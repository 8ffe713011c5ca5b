-- CreateTable
CREATE TABLE "VeteranRoll" (
    "id" TEXT NOT NULL,
    "bodyId" TEXT NOT NULL,

    CONSTRAINT "VeteranRoll_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Veteran" (
    "personId" TEXT NOT NULL,
    "standing" TEXT NOT NULL DEFAULT 'veteran',
    "bornOn" TEXT NOT NULL DEFAULT '',
    "address" TEXT NOT NULL DEFAULT '',
    "area" TEXT NOT NULL DEFAULT '',
    "spouse" TEXT NOT NULL DEFAULT '',
    "household" TEXT NOT NULL DEFAULT '',
    "wishes" TEXT NOT NULL DEFAULT '',
    "bring" TEXT NOT NULL DEFAULT '',
    "papers" TEXT NOT NULL DEFAULT '',
    "remark" TEXT NOT NULL DEFAULT '',
    "ownWay" BOOLEAN NOT NULL DEFAULT false,
    "survivorMemberId" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Veteran_pkey" PRIMARY KEY ("personId")
);

-- CreateTable
CREATE TABLE "HealthRemark" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "text" TEXT NOT NULL,

    CONSTRAINT "HealthRemark_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "HealthReader" (
    "userId" TEXT NOT NULL,
    "rollId" TEXT NOT NULL,

    CONSTRAINT "HealthReader_pkey" PRIMARY KEY ("userId")
);

-- CreateTable
CREATE TABLE "Round" (
    "id" TEXT NOT NULL,
    "rollId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "scope" TEXT NOT NULL,
    "repeat" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "fromDay" TEXT NOT NULL,
    "untilDay" TEXT NOT NULL,
    "everyDay" BOOLEAN NOT NULL,
    "startMinute" INTEGER NOT NULL,
    "endMinute" INTEGER NOT NULL,
    "stopMinutes" INTEGER NOT NULL,
    "destination" TEXT NOT NULL,
    "bring" TEXT NOT NULL,
    "followed" BOOLEAN NOT NULL DEFAULT false,
    "lastPlan" JSONB NOT NULL DEFAULT '[]',
    "closedAt" TIMESTAMPTZ(3),
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Round_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "RoundTeam" (
    "id" TEXT NOT NULL,
    "roundId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "leaderId" TEXT,
    "others" TEXT NOT NULL DEFAULT '',
    "printed" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "RoundTeam_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "RoundStop" (
    "id" TEXT NOT NULL,
    "roundId" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "teamId" TEXT,
    "day" TEXT NOT NULL DEFAULT '',
    "position" INTEGER NOT NULL DEFAULT 0,
    "minute" INTEGER,
    "address" TEXT NOT NULL DEFAULT '',
    "result" TEXT NOT NULL DEFAULT '',
    "note" TEXT NOT NULL DEFAULT '',
    "resultBy" TEXT NOT NULL DEFAULT '',
    "asked" TEXT NOT NULL DEFAULT '',
    "counted" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "RoundStop_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "VeteranWish" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "taskId" TEXT NOT NULL,
    "roundId" TEXT,
    "leftOver" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "VeteranWish_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "RoundEntry" (
    "nonce" TEXT NOT NULL,
    "roundId" TEXT NOT NULL,

    CONSTRAINT "RoundEntry_pkey" PRIMARY KEY ("nonce")
);

-- CreateIndex
CREATE UNIQUE INDEX "VeteranRoll_bodyId_key" ON "VeteranRoll"("bodyId");

-- CreateIndex
CREATE INDEX "HealthRemark_personId_idx" ON "HealthRemark"("personId");

-- CreateIndex
CREATE INDEX "RoundTeam_leaderId_idx" ON "RoundTeam"("leaderId");

-- CreateIndex
CREATE UNIQUE INDEX "RoundTeam_roundId_name_key" ON "RoundTeam"("roundId", "name");

-- CreateIndex
CREATE INDEX "RoundStop_personId_idx" ON "RoundStop"("personId");

-- CreateIndex
CREATE INDEX "RoundStop_teamId_idx" ON "RoundStop"("teamId");

-- CreateIndex
CREATE UNIQUE INDEX "RoundStop_roundId_personId_key" ON "RoundStop"("roundId", "personId");

-- CreateIndex
CREATE UNIQUE INDEX "VeteranWish_taskId_key" ON "VeteranWish"("taskId");

-- CreateIndex
CREATE INDEX "VeteranWish_personId_idx" ON "VeteranWish"("personId");

-- CreateIndex
CREATE INDEX "VeteranWish_roundId_idx" ON "VeteranWish"("roundId");

-- CreateIndex
CREATE INDEX "RoundEntry_roundId_idx" ON "RoundEntry"("roundId");

-- AddForeignKey
ALTER TABLE "VeteranRoll" ADD CONSTRAINT "VeteranRoll_bodyId_fkey" FOREIGN KEY ("bodyId") REFERENCES "Body"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Veteran" ADD CONSTRAINT "Veteran_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HealthRemark" ADD CONSTRAINT "HealthRemark_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HealthReader" ADD CONSTRAINT "HealthReader_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HealthReader" ADD CONSTRAINT "HealthReader_rollId_fkey" FOREIGN KEY ("rollId") REFERENCES "VeteranRoll"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Round" ADD CONSTRAINT "Round_rollId_fkey" FOREIGN KEY ("rollId") REFERENCES "VeteranRoll"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RoundTeam" ADD CONSTRAINT "RoundTeam_roundId_fkey" FOREIGN KEY ("roundId") REFERENCES "Round"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RoundTeam" ADD CONSTRAINT "RoundTeam_leaderId_fkey" FOREIGN KEY ("leaderId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RoundStop" ADD CONSTRAINT "RoundStop_roundId_fkey" FOREIGN KEY ("roundId") REFERENCES "Round"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RoundStop" ADD CONSTRAINT "RoundStop_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RoundStop" ADD CONSTRAINT "RoundStop_teamId_fkey" FOREIGN KEY ("teamId") REFERENCES "RoundTeam"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VeteranWish" ADD CONSTRAINT "VeteranWish_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VeteranWish" ADD CONSTRAINT "VeteranWish_taskId_fkey" FOREIGN KEY ("taskId") REFERENCES "Task"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "VeteranWish" ADD CONSTRAINT "VeteranWish_roundId_fkey" FOREIGN KEY ("roundId") REFERENCES "Round"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RoundEntry" ADD CONSTRAINT "RoundEntry_roundId_fkey" FOREIGN KEY ("roundId") REFERENCES "Round"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
CREATE TABLE "Death" (
    "personId" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "ended" JSONB NOT NULL,

    CONSTRAINT "Death_pkey" PRIMARY KEY ("personId")
);
ALTER TABLE "Death" ADD CONSTRAINT "Death_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

ALTER TABLE "VeteranRoll" ADD CONSTRAINT "VeteranRoll_only_one" CHECK (id = 'office');
ALTER TABLE "Round" ADD CONSTRAINT "Round_in_order" CHECK ("fromDay" <= "untilDay" AND "startMinute" <= "endMinute");
ALTER TABLE "RoundStop" ADD CONSTRAINT "RoundStop_result_known" CHECK (result IN ('', 'visited', 'declined', 'notMet'));
