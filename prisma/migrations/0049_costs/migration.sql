-- CreateTable
CREATE TABLE "CostQuota" (
    "id" TEXT NOT NULL,
    "meetingClass" INTEGER NOT NULL,
    "validFrom" TEXT NOT NULL,
    "lodgingFen" INTEGER NOT NULL,
    "mealsFen" INTEGER NOT NULL,
    "otherFen" INTEGER NOT NULL,
    "mostPeople" INTEGER,
    "mostDays" INTEGER,

    CONSTRAINT "CostQuota_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CostAccount" (
    "eventId" TEXT NOT NULL,
    "meetingClass" INTEGER NOT NULL,
    "subsidyFen" INTEGER NOT NULL DEFAULT 0,
    "personDays" INTEGER,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "CostAccount_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "CostItem" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "part" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "budgetFen" INTEGER NOT NULL,
    "actualFen" INTEGER,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "CostItem_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SubsidyClaim" (
    "participationId" TEXT NOT NULL,
    "days" INTEGER,

    CONSTRAINT "SubsidyClaim_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "CostStatement" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "stage" TEXT NOT NULL,
    "people" INTEGER NOT NULL,
    "personDays" INTEGER NOT NULL,
    "lodgingFen" INTEGER,
    "mealsFen" INTEGER,
    "otherFen" INTEGER,
    "lineCount" INTEGER NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "CostStatement_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CostLine" (
    "id" TEXT NOT NULL,
    "statementId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "part" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "quantity" INTEGER NOT NULL,
    "fen" INTEGER NOT NULL,
    "participationId" TEXT,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "byName" TEXT NOT NULL,

    CONSTRAINT "CostLine_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "CostQuota_meetingClass_validFrom_key" ON "CostQuota"("meetingClass", "validFrom");

-- CreateIndex
CREATE INDEX "CostItem_eventId_idx" ON "CostItem"("eventId");

-- CreateIndex
CREATE UNIQUE INDEX "CostStatement_eventId_stage_key" ON "CostStatement"("eventId", "stage");

-- CreateIndex
CREATE UNIQUE INDEX "CostLine_statementId_number_key" ON "CostLine"("statementId", "number");

-- AddForeignKey
ALTER TABLE "CostAccount" ADD CONSTRAINT "CostAccount_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CostItem" ADD CONSTRAINT "CostItem_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SubsidyClaim" ADD CONSTRAINT "SubsidyClaim_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CostStatement" ADD CONSTRAINT "CostStatement_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CostLine" ADD CONSTRAINT "CostLine_statementId_fkey" FOREIGN KEY ("statementId") REFERENCES "CostStatement"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "CostQuota" ADD CONSTRAINT cost_quota_sound
  CHECK ("meetingClass" BETWEEN 1 AND 4 AND "lodgingFen" >= 0 AND "mealsFen" >= 0 AND "otherFen" >= 0);
ALTER TABLE "CostAccount" ADD CONSTRAINT cost_account_sound
  CHECK ("meetingClass" BETWEEN 0 AND 4 AND "subsidyFen" >= 0 AND "personDays" >= 0);
ALTER TABLE "SubsidyClaim" ADD CONSTRAINT subsidy_days_sound CHECK (days >= 0);
ALTER TABLE "CostStatement" ADD CONSTRAINT cost_statement_stage CHECK (stage IN ('budget', 'settlement'));
ALTER TABLE "CostLine" ADD CONSTRAINT cost_line_numbered CHECK (number >= 1);

-- A settlement goes only with its event. Its texts may change, because erasing a person rewrites them.
CREATE FUNCTION keep_settlement() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'DELETE' AND NOT EXISTS (SELECT FROM "Event" WHERE id = OLD."eventId") THEN RETURN OLD; END IF;
  IF TG_OP = 'UPDATE' AND to_jsonb(NEW) - 'note' = to_jsonb(OLD) - 'note' THEN RETURN NEW; END IF;
  RAISE check_violation USING MESSAGE = 'a settled account changes only by correcting entries';
END $$;
CREATE TRIGGER settlement_kept BEFORE UPDATE OR DELETE ON "CostStatement"
  FOR EACH ROW WHEN (OLD.stage = 'settlement') EXECUTE FUNCTION keep_settlement();

-- The numbers up to "lineCount" are taken, and whatever comes after them must be a correction.
CREATE FUNCTION keep_settled_lines() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    IF NEW.kind = 'correction'
      OR NOT EXISTS (SELECT FROM "CostStatement" WHERE id = NEW."statementId" AND "lineCount" < NEW.number) THEN RETURN NEW; END IF;
  ELSIF NOT EXISTS (SELECT FROM "CostStatement" WHERE id IN (OLD."statementId", NEW."statementId") AND stage = 'settlement') THEN
    RETURN coalesce(NEW, OLD);
  ELSIF TG_OP = 'UPDATE' AND to_jsonb(NEW) - 'title' = to_jsonb(OLD) - 'title' THEN
    RETURN NEW;
  END IF;
  RAISE check_violation USING MESSAGE = 'a settled account changes only by correcting entries';
END $$;
CREATE TRIGGER settled_lines_kept BEFORE INSERT OR UPDATE OR DELETE ON "CostLine"
  FOR EACH ROW EXECUTE FUNCTION keep_settled_lines();
