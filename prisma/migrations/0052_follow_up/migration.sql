-- CreateTable
CREATE TABLE "FollowUpItem" (
    "id" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "number" INTEGER NOT NULL,
    "ledgerNumber" TEXT NOT NULL DEFAULT '',
    "title" TEXT NOT NULL,
    "demand" TEXT NOT NULL DEFAULT '',
    "sourceKind" TEXT NOT NULL,
    "sourceId" TEXT NOT NULL DEFAULT '',
    "sourceText" TEXT NOT NULL DEFAULT '',
    "sourcePath" TEXT NOT NULL DEFAULT '',
    "answerPath" TEXT NOT NULL DEFAULT '',
    "linkPath" TEXT NOT NULL DEFAULT '',
    "askerId" TEXT,
    "askerName" TEXT NOT NULL DEFAULT '',
    "supervisorId" TEXT NOT NULL,
    "handedOn" TEXT NOT NULL,
    "knownOn" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "unitId" TEXT NOT NULL,
    "ownerId" TEXT,
    "ownerName" TEXT NOT NULL DEFAULT '',
    "assignedOn" TEXT NOT NULL,
    "acceptedOn" TEXT,
    "firstDue" TEXT NOT NULL,
    "due" TEXT NOT NULL,
    "extensions" INTEGER NOT NULL DEFAULT 0,
    "askedDue" TEXT,
    "progressOn" TEXT,
    "returned" TEXT,
    "doneOn" TEXT,
    "endedOn" TEXT,
    "lookAgainOn" TEXT,
    "ending" TEXT,
    "closedById" TEXT,
    "told" JSONB NOT NULL DEFAULT '{}',
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "changedAt" TIMESTAMPTZ(3) NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "FollowUpItem_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "FollowUpStep" (
    "id" TEXT NOT NULL,
    "itemId" TEXT NOT NULL,
    "position" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "knownOn" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,
    "byUserId" TEXT,
    "byPersonId" TEXT,
    "text" TEXT NOT NULL DEFAULT '',
    "evidence" TEXT NOT NULL DEFAULT '',
    "reply" TEXT NOT NULL DEFAULT '',
    "approver" TEXT NOT NULL DEFAULT '',
    "due" TEXT,
    "counting" JSONB,
    "firstDue" TEXT,
    "unitId" TEXT,
    "ownerId" TEXT,
    "ownerName" TEXT NOT NULL DEFAULT '',
    "announced" BOOLEAN NOT NULL DEFAULT false,
    "imported" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "FollowUpStep_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "FollowUpFile" (
    "id" TEXT NOT NULL,
    "stepId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "bytes" BYTEA NOT NULL,
    "sender" TEXT,

    CONSTRAINT "FollowUpFile_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "FollowUpHelper" (
    "id" TEXT NOT NULL,
    "itemId" TEXT NOT NULL,
    "unitId" TEXT,
    "personId" TEXT,
    "due" TEXT,
    "answeredOn" TEXT,
    "fromOn" TEXT NOT NULL,
    "untilOn" TEXT,

    CONSTRAINT "FollowUpHelper_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "FollowUpCheckPoint" (
    "id" TEXT NOT NULL,
    "itemId" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "fromOn" TEXT NOT NULL,
    "untilOn" TEXT,

    CONSTRAINT "FollowUpCheckPoint_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "FollowUpCircular" (
    "month" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "addressee" TEXT NOT NULL,
    "opening" TEXT NOT NULL,
    "remarks" TEXT NOT NULL,
    "demands" TEXT NOT NULL,
    "number" INTEGER,
    "issuedAt" TIMESTAMPTZ(3),
    "issuedBy" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "FollowUpCircular_pkey" PRIMARY KEY ("month")
);

-- CreateIndex
CREATE INDEX "FollowUpItem_state_idx" ON "FollowUpItem"("state");

-- CreateIndex
CREATE INDEX "FollowUpItem_endedOn_ending_idx" ON "FollowUpItem"("endedOn", "ending");

-- CreateIndex
CREATE INDEX "FollowUpItem_lookAgainOn_idx" ON "FollowUpItem"("lookAgainOn");

-- CreateIndex
CREATE INDEX "FollowUpItem_sourceId_idx" ON "FollowUpItem"("sourceId");

-- CreateIndex
CREATE INDEX "FollowUpItem_unitId_idx" ON "FollowUpItem"("unitId");

-- CreateIndex
CREATE INDEX "FollowUpItem_ownerId_idx" ON "FollowUpItem"("ownerId");

-- CreateIndex
CREATE INDEX "FollowUpItem_askerId_idx" ON "FollowUpItem"("askerId");

-- CreateIndex
CREATE INDEX "FollowUpItem_supervisorId_idx" ON "FollowUpItem"("supervisorId");

-- CreateIndex
CREATE UNIQUE INDEX "FollowUpItem_year_number_key" ON "FollowUpItem"("year", "number");

-- CreateIndex
CREATE INDEX "FollowUpStep_announced_idx" ON "FollowUpStep"("announced");

-- CreateIndex
CREATE INDEX "FollowUpStep_byPersonId_idx" ON "FollowUpStep"("byPersonId");

-- CreateIndex
CREATE INDEX "FollowUpStep_ownerId_idx" ON "FollowUpStep"("ownerId");

-- CreateIndex
CREATE INDEX "FollowUpStep_unitId_idx" ON "FollowUpStep"("unitId");

-- CreateIndex
CREATE UNIQUE INDEX "FollowUpStep_itemId_position_key" ON "FollowUpStep"("itemId", "position");

-- CreateIndex
CREATE INDEX "FollowUpFile_stepId_idx" ON "FollowUpFile"("stepId");

-- CreateIndex
CREATE INDEX "FollowUpFile_sender_idx" ON "FollowUpFile"("sender");

-- CreateIndex
CREATE INDEX "FollowUpHelper_itemId_idx" ON "FollowUpHelper"("itemId");

-- CreateIndex
CREATE INDEX "FollowUpHelper_unitId_idx" ON "FollowUpHelper"("unitId");

-- CreateIndex
CREATE INDEX "FollowUpHelper_personId_idx" ON "FollowUpHelper"("personId");

-- CreateIndex
CREATE INDEX "FollowUpCheckPoint_itemId_idx" ON "FollowUpCheckPoint"("itemId");

-- AddForeignKey
ALTER TABLE "FollowUpItem" ADD CONSTRAINT "FollowUpItem_askerId_fkey" FOREIGN KEY ("askerId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpItem" ADD CONSTRAINT "FollowUpItem_supervisorId_fkey" FOREIGN KEY ("supervisorId") REFERENCES "User"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpItem" ADD CONSTRAINT "FollowUpItem_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpItem" ADD CONSTRAINT "FollowUpItem_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpStep" ADD CONSTRAINT "FollowUpStep_itemId_fkey" FOREIGN KEY ("itemId") REFERENCES "FollowUpItem"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpStep" ADD CONSTRAINT "FollowUpStep_byPersonId_fkey" FOREIGN KEY ("byPersonId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpStep" ADD CONSTRAINT "FollowUpStep_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpStep" ADD CONSTRAINT "FollowUpStep_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpFile" ADD CONSTRAINT "FollowUpFile_stepId_fkey" FOREIGN KEY ("stepId") REFERENCES "FollowUpStep"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpHelper" ADD CONSTRAINT "FollowUpHelper_itemId_fkey" FOREIGN KEY ("itemId") REFERENCES "FollowUpItem"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpHelper" ADD CONSTRAINT "FollowUpHelper_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpHelper" ADD CONSTRAINT "FollowUpHelper_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FollowUpCheckPoint" ADD CONSTRAINT "FollowUpCheckPoint_itemId_fkey" FOREIGN KEY ("itemId") REFERENCES "FollowUpItem"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards

ALTER TABLE "FollowUpItem"
  ADD CONSTRAINT "FollowUpItem_state" CHECK (state IN ('assigned', 'accepted', 'done', 'closed', 'withdrawn')),
  ADD CONSTRAINT "FollowUpItem_closed_by_supervisor"
    CHECK (state <> 'closed' OR ("doneOn" IS NOT NULL AND "closedById" IS NOT DISTINCT FROM "supervisorId"));

ALTER TABLE "FollowUpStep" ADD CONSTRAINT "FollowUpStep_extension_has_reason"
  CHECK (kind <> 'extend' OR (due IS NOT NULL AND text <> '' AND approver <> ''));

ALTER TABLE "FollowUpHelper" ADD CONSTRAINT "FollowUpHelper_unit_or_person" CHECK (("unitId" IS NULL) <> ("personId" IS NULL));

-- Nobody closes an item that they did themselves. lib/follow-up/rules/doers.ts says the same.
CREATE FUNCTION guard_closing_of_item() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (
    WITH report AS (
      SELECT * FROM "FollowUpStep" WHERE "itemId" = NEW.id AND kind = 'done' ORDER BY position DESC LIMIT 1
    ), doer ("userId", "personId", name) AS (
      SELECT NULL::text, NEW."ownerId", NEW."ownerName"
      UNION ALL SELECT NULL, "personId", '' FROM "FollowUpHelper" WHERE "itemId" = NEW.id AND "untilOn" IS NULL
      UNION ALL SELECT NULL, "ownerId", "ownerName" FROM "FollowUpStep"
        WHERE "itemId" = NEW.id AND kind IN ('accept', 'progress', 'assist', 'done')
      UNION ALL SELECT "byUserId", "byPersonId", '' FROM report
    )
    SELECT FROM doer LEFT JOIN "Person" person ON person.id = doer."personId"
      JOIN "User" account ON account.id = NEW."closedById"
    WHERE doer."userId" = account.id OR doer."personId" = account."personId" OR doer.name = account."displayName"
      OR (account."personId" IS NULL AND person.name = account."displayName")
  ) THEN
    RAISE EXCEPTION 'A follow-up item cannot be closed by somebody who did it.' USING ERRCODE = 'check_violation';
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER guard_closing BEFORE UPDATE ON "FollowUpItem" FOR EACH ROW
  WHEN (NEW.state = 'closed' AND (OLD.state <> 'closed' OR OLD."closedById" IS DISTINCT FROM NEW."closedById"))
  EXECUTE FUNCTION guard_closing_of_item();

-- A deadline is never overwritten: a later step sets another.
CREATE FUNCTION guard_deadline_of_step() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE EXCEPTION 'The deadline of a step cannot be changed.' USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER guard_deadline BEFORE UPDATE OF kind, due, "firstDue" ON "FollowUpStep" FOR EACH ROW
  EXECUTE FUNCTION guard_deadline_of_step();
