-- CreateTable
CREATE TABLE "SuggestionDesk" (
    "id" TEXT NOT NULL,
    "userIds" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "settings" JSONB NOT NULL DEFAULT '{}',

    CONSTRAINT "SuggestionDesk_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SuggestionIntake" (
    "id" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "eventId" TEXT,
    "bodyId" TEXT,
    "motionDeadline" TIMESTAMPTZ(3),
    "closesAt" TIMESTAMPTZ(3),
    "signersNeeded" INTEGER NOT NULL DEFAULT 10,
    "countedFor" TIMESTAMPTZ(3),
    "createdAt" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "SuggestionIntake_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Suggestion" (
    "id" TEXT NOT NULL,
    "intakeId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "wasMotion" BOOLEAN NOT NULL DEFAULT false,
    "number" TEXT NOT NULL DEFAULT '',
    "serial" INTEGER,
    "title" TEXT NOT NULL,
    "version" INTEGER NOT NULL DEFAULT 1,
    "subject" TEXT NOT NULL DEFAULT '',
    "delegation" TEXT NOT NULL DEFAULT '',
    "contact" TEXT NOT NULL DEFAULT '',
    "isOpen" BOOLEAN NOT NULL DEFAULT false,
    "mergedIntoId" TEXT,
    "reason" TEXT NOT NULL DEFAULT '',
    "proposal" TEXT NOT NULL DEFAULT '',
    "enteredBy" TEXT NOT NULL DEFAULT '',
    "handedInAt" TIMESTAMPTZ(3),
    "handedOverOn" TEXT NOT NULL DEFAULT '',
    "terms" INTEGER[] DEFAULT ARRAY[]::INTEGER[],
    "titleTerms" INTEGER[] DEFAULT ARRAY[]::INTEGER[],

    CONSTRAINT "Suggestion_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SuggestionText" (
    "suggestionId" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "title" TEXT NOT NULL,
    "cause" TEXT NOT NULL DEFAULT '',
    "grounds" TEXT NOT NULL DEFAULT '',
    "plan" TEXT NOT NULL DEFAULT '',
    "byName" TEXT NOT NULL DEFAULT '',
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "SuggestionText_pkey" PRIMARY KEY ("suggestionId","version")
);

-- CreateTable
CREATE TABLE "SuggestionSigner" (
    "id" TEXT NOT NULL,
    "suggestionId" TEXT NOT NULL,
    "personId" TEXT,
    "name" TEXT NOT NULL,
    "delegation" TEXT NOT NULL DEFAULT '',
    "position" INTEGER NOT NULL,
    "answer" TEXT NOT NULL,
    "signedVersion" INTEGER,
    "answeredAt" TIMESTAMPTZ(3),
    "onPaper" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "SuggestionSigner_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SuggestionPlan" (
    "id" TEXT NOT NULL,
    "suggestionId" TEXT NOT NULL,
    "unitId" TEXT NOT NULL,
    "part" TEXT NOT NULL,

    CONSTRAINT "SuggestionPlan_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SuggestionAssignment" (
    "id" TEXT NOT NULL,
    "suggestionId" TEXT NOT NULL,
    "unitId" TEXT,
    "unitName" TEXT NOT NULL,
    "part" TEXT NOT NULL,
    "handedOn" TEXT NOT NULL,
    "endedOn" TEXT NOT NULL DEFAULT '',
    "followUpId" TEXT,

    CONSTRAINT "SuggestionAssignment_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "SuggestionIntake_eventId_idx" ON "SuggestionIntake"("eventId");

-- CreateIndex
CREATE INDEX "SuggestionIntake_bodyId_idx" ON "SuggestionIntake"("bodyId");

-- CreateIndex
CREATE INDEX "Suggestion_intakeId_state_idx" ON "Suggestion"("intakeId", "state");

-- CreateIndex
CREATE INDEX "Suggestion_state_idx" ON "Suggestion"("state");

-- CreateIndex
CREATE INDEX "Suggestion_mergedIntoId_idx" ON "Suggestion"("mergedIntoId");

-- CreateIndex
CREATE INDEX "Suggestion_terms_idx" ON "Suggestion" USING GIN ("terms");

-- CreateIndex
CREATE INDEX "SuggestionSigner_personId_idx" ON "SuggestionSigner"("personId");

-- CreateIndex
CREATE UNIQUE INDEX "SuggestionSigner_suggestionId_position_key" ON "SuggestionSigner"("suggestionId", "position");

-- CreateIndex
CREATE INDEX "SuggestionPlan_suggestionId_idx" ON "SuggestionPlan"("suggestionId");

-- CreateIndex
CREATE INDEX "SuggestionPlan_unitId_idx" ON "SuggestionPlan"("unitId");

-- CreateIndex
CREATE UNIQUE INDEX "SuggestionAssignment_followUpId_key" ON "SuggestionAssignment"("followUpId");

-- CreateIndex
CREATE INDEX "SuggestionAssignment_suggestionId_idx" ON "SuggestionAssignment"("suggestionId");

-- CreateIndex
CREATE INDEX "SuggestionAssignment_unitId_idx" ON "SuggestionAssignment"("unitId");

-- AddForeignKey
ALTER TABLE "SuggestionIntake" ADD CONSTRAINT "SuggestionIntake_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionIntake" ADD CONSTRAINT "SuggestionIntake_bodyId_fkey" FOREIGN KEY ("bodyId") REFERENCES "Body"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Suggestion" ADD CONSTRAINT "Suggestion_intakeId_fkey" FOREIGN KEY ("intakeId") REFERENCES "SuggestionIntake"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Suggestion" ADD CONSTRAINT "Suggestion_mergedIntoId_fkey" FOREIGN KEY ("mergedIntoId") REFERENCES "Suggestion"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionText" ADD CONSTRAINT "SuggestionText_suggestionId_fkey" FOREIGN KEY ("suggestionId") REFERENCES "Suggestion"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionSigner" ADD CONSTRAINT "SuggestionSigner_suggestionId_fkey" FOREIGN KEY ("suggestionId") REFERENCES "Suggestion"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionSigner" ADD CONSTRAINT "SuggestionSigner_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionPlan" ADD CONSTRAINT "SuggestionPlan_suggestionId_fkey" FOREIGN KEY ("suggestionId") REFERENCES "Suggestion"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionPlan" ADD CONSTRAINT "SuggestionPlan_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionAssignment" ADD CONSTRAINT "SuggestionAssignment_suggestionId_fkey" FOREIGN KEY ("suggestionId") REFERENCES "Suggestion"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionAssignment" ADD CONSTRAINT "SuggestionAssignment_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SuggestionAssignment" ADD CONSTRAINT "SuggestionAssignment_followUpId_fkey" FOREIGN KEY ("followUpId") REFERENCES "FollowUpItem"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- Guards
ALTER TABLE "SuggestionIntake" ADD CONSTRAINT "SuggestionIntake_kind" CHECK (kind IN ('session', 'between', 'ledger'));
ALTER TABLE "Suggestion"
  ADD CONSTRAINT "Suggestion_kind" CHECK (kind IN ('suggestion', 'motion')),
  ADD CONSTRAINT "Suggestion_state" CHECK (state IN ('draft', 'handedIn', 'sentBack', 'accepted', 'handedOver', 'withdrawn')),
  ADD CONSTRAINT "Suggestion_merged_into_another" CHECK ("mergedIntoId" <> id);
CREATE UNIQUE INDEX "Suggestion_number_once" ON "Suggestion" ("intakeId", kind, number) WHERE number <> '';
-- A search asks the index once for each of its terms, and would read the list of pending entries each time.
ALTER INDEX "Suggestion_terms_idx" SET (fastupdate = off);
ALTER TABLE "SuggestionSigner"
  ADD CONSTRAINT "SuggestionSigner_answer" CHECK (answer IN ('invited', 'signed', 'declined')),
  ADD CONSTRAINT "SuggestionSigner_signs_a_version" CHECK (answer <> 'signed' OR "signedVersion" IS NOT NULL);
ALTER TABLE "SuggestionPlan" ADD CONSTRAINT "SuggestionPlan_part" CHECK (part IN ('alone', 'lead', 'assisting', 'separately'));
ALTER TABLE "SuggestionAssignment"
  ADD CONSTRAINT "SuggestionAssignment_part" CHECK (part IN ('alone', 'lead', 'assisting', 'separately'));
