-- CreateTable
CREATE TABLE "SuggestionReply" (
    "id" TEXT NOT NULL,
    "assignmentId" TEXT NOT NULL,
    "round" INTEGER NOT NULL,
    "unitName" TEXT NOT NULL,
    "replyClass" TEXT NOT NULL DEFAULT '',
    "text" TEXT NOT NULL DEFAULT '',
    "number" TEXT NOT NULL DEFAULT '',
    "signedBy" TEXT NOT NULL DEFAULT '',
    "contact" TEXT NOT NULL DEFAULT '',
    "answeredOn" TEXT NOT NULL,
    "dueOn" TEXT NOT NULL,
    "attitude" TEXT NOT NULL DEFAULT '',
    "result" TEXT NOT NULL DEFAULT '',
    "ratingReason" TEXT NOT NULL DEFAULT '',
    "ratedOn" TEXT NOT NULL DEFAULT '',
    "ratingBy" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "SuggestionReply_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ReplyPromise" (
    "id" TEXT NOT NULL,
    "replyId" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "promisedBy" TEXT NOT NULL,
    "carriedTo" INTEGER,
    "followUpId" TEXT,

    CONSTRAINT "ReplyPromise_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PromiseReport" (
    "id" TEXT NOT NULL,
    "promiseId" TEXT NOT NULL,
    "round" INTEGER NOT NULL,
    "text" TEXT NOT NULL,
    "isKept" BOOLEAN NOT NULL,
    "reportedOn" TEXT NOT NULL,
    "result" TEXT NOT NULL DEFAULT '',
    "ratingReason" TEXT NOT NULL DEFAULT '',
    "ratedOn" TEXT NOT NULL DEFAULT '',
    "ratingBy" TEXT NOT NULL DEFAULT '',
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "PromiseReport_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "HandlingRequest" (
    "id" TEXT NOT NULL,
    "assignmentId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "proposedUnit" TEXT NOT NULL DEFAULT '',
    "askedOn" TEXT NOT NULL,
    "decision" TEXT NOT NULL DEFAULT 'waiting',
    "remark" TEXT NOT NULL DEFAULT '',
    "decidedBy" TEXT NOT NULL DEFAULT '',
    "decidedOn" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "HandlingRequest_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "KeySuggestion" (
    "suggestionId" TEXT NOT NULL,
    "leaderId" TEXT,

    CONSTRAINT "KeySuggestion_pkey" PRIMARY KEY ("suggestionId")
);

-- CreateIndex
CREATE UNIQUE INDEX "SuggestionReply_assignmentId_round_key" ON "SuggestionReply"("assignmentId", "round");

-- CreateIndex
CREATE UNIQUE INDEX "ReplyPromise_replyId_key" ON "ReplyPromise"("replyId");

-- CreateIndex
CREATE UNIQUE INDEX "ReplyPromise_followUpId_key" ON "ReplyPromise"("followUpId");

-- CreateIndex
CREATE UNIQUE INDEX "PromiseReport_promiseId_round_key" ON "PromiseReport"("promiseId", "round");

-- CreateIndex
CREATE INDEX "HandlingRequest_assignmentId_idx" ON "HandlingRequest"("assignmentId");

-- CreateIndex
CREATE INDEX "HandlingRequest_decision_idx" ON "HandlingRequest"("decision");

-- CreateIndex
CREATE INDEX "KeySuggestion_leaderId_idx" ON "KeySuggestion"("leaderId");

-- AddForeignKey
ALTER TABLE "SuggestionReply" ADD CONSTRAINT "SuggestionReply_assignmentId_fkey" FOREIGN KEY ("assignmentId") REFERENCES "SuggestionAssignment"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ReplyPromise" ADD CONSTRAINT "ReplyPromise_replyId_fkey" FOREIGN KEY ("replyId") REFERENCES "SuggestionReply"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ReplyPromise" ADD CONSTRAINT "ReplyPromise_followUpId_fkey" FOREIGN KEY ("followUpId") REFERENCES "FollowUpItem"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PromiseReport" ADD CONSTRAINT "PromiseReport_promiseId_fkey" FOREIGN KEY ("promiseId") REFERENCES "ReplyPromise"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HandlingRequest" ADD CONSTRAINT "HandlingRequest_assignmentId_fkey" FOREIGN KEY ("assignmentId") REFERENCES "SuggestionAssignment"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "KeySuggestion" ADD CONSTRAINT "KeySuggestion_suggestionId_fkey" FOREIGN KEY ("suggestionId") REFERENCES "Suggestion"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "KeySuggestion" ADD CONSTRAINT "KeySuggestion_leaderId_fkey" FOREIGN KEY ("leaderId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- Guards

ALTER TABLE "SuggestionReply"
  ADD CONSTRAINT "SuggestionReply_class" CHECK ("replyClass" IN ('', 'A', 'B', 'C', 'D')),
  ADD CONSTRAINT "SuggestionReply_rating" CHECK (
    attitude IN ('', 'satisfied', 'basically', 'dissatisfied') AND result IN ('', 'satisfied', 'basically', 'dissatisfied')
    AND (result = '') = ("ratedOn" = ''));

ALTER TABLE "PromiseReport" ADD CONSTRAINT "PromiseReport_rating" CHECK (
  result IN ('', 'satisfied', 'basically', 'dissatisfied') AND (result = '') = ("ratedOn" = ''));

ALTER TABLE "HandlingRequest" ADD CONSTRAINT "HandlingRequest_choices" CHECK (
  kind IN ('giveBack', 'hard') AND decision IN ('waiting', 'granted', 'refused'));
