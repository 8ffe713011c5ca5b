-- CreateTable
CREATE TABLE "Poll" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "colour" TEXT NOT NULL,
    "state" TEXT NOT NULL DEFAULT 'draft',
    "setup" JSONB NOT NULL,
    "followsId" TEXT,
    "headCountId" TEXT,
    "annulledFor" TEXT NOT NULL DEFAULT '',
    "createdAt" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "Poll_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PollSheet" (
    "pollId" TEXT NOT NULL,
    "boxId" TEXT NOT NULL,
    "typistId" TEXT NOT NULL,
    "typistName" TEXT NOT NULL,
    "figures" JSONB NOT NULL,

    CONSTRAINT "PollSheet_pkey" PRIMARY KEY ("pollId","boxId","typistId")
);

-- CreateIndex
CREATE UNIQUE INDEX "Poll_followsId_key" ON "Poll"("followsId");

-- CreateIndex
CREATE INDEX "Poll_eventId_meetingId_idx" ON "Poll"("eventId", "meetingId");

-- CreateIndex
CREATE INDEX "Poll_headCountId_idx" ON "Poll"("headCountId");

-- AddForeignKey
ALTER TABLE "Poll" ADD CONSTRAINT "Poll_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Poll" ADD CONSTRAINT "Poll_headCountId_fkey" FOREIGN KEY ("headCountId") REFERENCES "HeadCount"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PollSheet" ADD CONSTRAINT "PollSheet_pollId_fkey" FOREIGN KEY ("pollId") REFERENCES "Poll"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Poll" ADD CONSTRAINT "Poll_known" CHECK (
  kind IN ('projects', 'rating') AND state IN ('draft', 'approved', 'issued', 'announced', 'annulled'));
ALTER TABLE "Poll" ADD CONSTRAINT "Poll_has_head_count" CHECK (state NOT IN ('issued', 'announced') OR "headCountId" IS NOT NULL);
