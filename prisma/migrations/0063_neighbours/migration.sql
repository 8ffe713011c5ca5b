-- CreateTable
CREATE TABLE "Neighbour" (
    "id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "liaisonName" TEXT NOT NULL DEFAULT '',
    "liaisonPhone" TEXT NOT NULL DEFAULT '',
    "linkId" TEXT,
    "tokenHash" TEXT,
    "readAt" TIMESTAMPTZ(3),

    CONSTRAINT "Neighbour_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "NeighbourShare" (
    "neighbourId" TEXT NOT NULL,
    "personId" TEXT NOT NULL,

    CONSTRAINT "NeighbourShare_pkey" PRIMARY KEY ("neighbourId","personId")
);

-- CreateTable
CREATE TABLE "NeighbourFeed" (
    "id" TEXT NOT NULL,
    "neighbourId" TEXT NOT NULL,
    "url" TEXT NOT NULL DEFAULT '',
    "origin" TEXT NOT NULL DEFAULT '',
    "keptById" TEXT NOT NULL,
    "asOf" TIMESTAMPTZ(3),
    "leftOut" INTEGER NOT NULL DEFAULT 0,
    "triedAt" TIMESTAMPTZ(3),
    "failingSince" TIMESTAMPTZ(3),
    "fault" TEXT NOT NULL DEFAULT '',
    "faultNumber" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "NeighbourFeed_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "NeighbourName" (
    "id" TEXT NOT NULL,
    "feedId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "personId" TEXT,
    "chosen" BOOLEAN NOT NULL DEFAULT false,
    "times" JSONB NOT NULL,

    CONSTRAINT "NeighbourName_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "JointMeeting" (
    "meetingId" TEXT NOT NULL,
    "liaisonName" TEXT NOT NULL,
    "liaisonPhone" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "JointMeeting_pkey" PRIMARY KEY ("meetingId")
);

-- CreateTable
CREATE TABLE "JointUnit" (
    "jointId" TEXT NOT NULL,
    "neighbourId" TEXT NOT NULL,
    "liaisonName" TEXT NOT NULL,
    "liaisonPhone" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "JointUnit_pkey" PRIMARY KEY ("jointId","neighbourId")
);

-- CreateTable
CREATE TABLE "TimeRequest" (
    "id" TEXT NOT NULL,
    "tokenHash" TEXT NOT NULL,
    "neighbourId" TEXT NOT NULL,
    "meetingId" TEXT,
    "startsAt" TIMESTAMPTZ(3),
    "endsAt" TIMESTAMPTZ(3),
    "leaderName" TEXT NOT NULL,
    "matter" TEXT NOT NULL,
    "askedById" TEXT NOT NULL,
    "askedByName" TEXT NOT NULL,
    "answer" TEXT NOT NULL DEFAULT '',
    "answeredFrom" TIMESTAMPTZ(3),
    "answeredTo" TIMESTAMPTZ(3),
    "proposedFrom" TIMESTAMPTZ(3),
    "proposedTo" TIMESTAMPTZ(3),
    "answerNote" TEXT NOT NULL DEFAULT '',
    "answeredBy" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "TimeRequest_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "Neighbour_name_key" ON "Neighbour"("name");

-- CreateIndex
CREATE UNIQUE INDEX "Neighbour_tokenHash_key" ON "Neighbour"("tokenHash");

-- CreateIndex
CREATE INDEX "NeighbourShare_personId_idx" ON "NeighbourShare"("personId");

-- CreateIndex
CREATE UNIQUE INDEX "NeighbourFeed_neighbourId_url_origin_key" ON "NeighbourFeed"("neighbourId", "url", "origin");

-- CreateIndex
CREATE INDEX "NeighbourName_personId_idx" ON "NeighbourName"("personId");

-- CreateIndex
CREATE UNIQUE INDEX "NeighbourName_feedId_key_key" ON "NeighbourName"("feedId", "key");

-- CreateIndex
CREATE INDEX "JointUnit_neighbourId_idx" ON "JointUnit"("neighbourId");

-- CreateIndex
CREATE UNIQUE INDEX "TimeRequest_tokenHash_key" ON "TimeRequest"("tokenHash");

-- CreateIndex
CREATE INDEX "TimeRequest_neighbourId_idx" ON "TimeRequest"("neighbourId");

-- CreateIndex
CREATE INDEX "TimeRequest_meetingId_idx" ON "TimeRequest"("meetingId");

-- CreateIndex
CREATE INDEX "TimeRequest_askedById_idx" ON "TimeRequest"("askedById");

-- AddForeignKey
ALTER TABLE "NeighbourShare" ADD CONSTRAINT "NeighbourShare_neighbourId_fkey" FOREIGN KEY ("neighbourId") REFERENCES "Neighbour"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "NeighbourShare" ADD CONSTRAINT "NeighbourShare_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "NeighbourFeed" ADD CONSTRAINT "NeighbourFeed_neighbourId_fkey" FOREIGN KEY ("neighbourId") REFERENCES "Neighbour"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "NeighbourName" ADD CONSTRAINT "NeighbourName_feedId_fkey" FOREIGN KEY ("feedId") REFERENCES "NeighbourFeed"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "NeighbourName" ADD CONSTRAINT "NeighbourName_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "JointMeeting" ADD CONSTRAINT "JointMeeting_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "JointUnit" ADD CONSTRAINT "JointUnit_jointId_fkey" FOREIGN KEY ("jointId") REFERENCES "JointMeeting"("meetingId") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "JointUnit" ADD CONSTRAINT "JointUnit_neighbourId_fkey" FOREIGN KEY ("neighbourId") REFERENCES "Neighbour"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TimeRequest" ADD CONSTRAINT "TimeRequest_neighbourId_fkey" FOREIGN KEY ("neighbourId") REFERENCES "Neighbour"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TimeRequest" ADD CONSTRAINT "TimeRequest_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Neighbour" ADD CONSTRAINT neighbour_link_whole CHECK (("linkId" IS NULL) = ("tokenHash" IS NULL));
ALTER TABLE "JointMeeting" ADD CONSTRAINT joint_meeting_has_liaison CHECK ("liaisonName" <> '');
ALTER TABLE "JointUnit" ADD CONSTRAINT joint_unit_has_liaison CHECK ("liaisonName" <> '');
ALTER TABLE "TimeRequest" ADD CONSTRAINT time_request_has_one_time CHECK (
  CASE WHEN "meetingId" IS NULL THEN ("startsAt" < "endsAt") IS TRUE ELSE "startsAt" IS NULL AND "endsAt" IS NULL END);
ALTER TABLE "TimeRequest" ADD CONSTRAINT time_request_answer CHECK (
  answer IN ('', 'yes', 'no', 'other') AND (answer = 'other') = (("proposedFrom" < "proposedTo") IS TRUE));
