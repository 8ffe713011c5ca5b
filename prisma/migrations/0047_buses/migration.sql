-- CreateTable
CREATE TABLE "Bus" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "seats" INTEGER NOT NULL,
    "stop" TEXT NOT NULL DEFAULT '',
    "plate" TEXT NOT NULL DEFAULT '',
    "driverName" TEXT NOT NULL DEFAULT '',
    "driverPhone" TEXT NOT NULL DEFAULT '',
    "leaderId" TEXT,
    "vehicleId" TEXT,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Bus_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "BusRun" (
    "id" TEXT NOT NULL,
    "busId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "before" INTEGER,
    "after" INTEGER,
    "minutes" INTEGER NOT NULL,
    "stop" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "BusRun_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "BusRider" (
    "participationId" TEXT NOT NULL,
    "busId" TEXT,

    CONSTRAINT "BusRider_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "RideChoice" (
    "participationId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "busId" TEXT,

    CONSTRAINT "RideChoice_pkey" PRIMARY KEY ("participationId","meetingId")
);

-- CreateTable
CREATE TABLE "Boarding" (
    "runId" TEXT NOT NULL,
    "leg" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "mark" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "nonce" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Boarding_pkey" PRIMARY KEY ("runId","leg","participationId")
);

-- CreateTable
CREATE TABLE "Arrival" (
    "participationId" TEXT NOT NULL,
    "dueAt" TIMESTAMPTZ(3) NOT NULL,
    "lateMinutes" INTEGER NOT NULL DEFAULT 0,
    "station" TEXT NOT NULL DEFAULT '',
    "service" TEXT NOT NULL DEFAULT '',
    "destination" TEXT NOT NULL DEFAULT '',
    "along" INTEGER NOT NULL DEFAULT 0,
    "fetched" BOOLEAN NOT NULL DEFAULT true,
    "receiptText" TEXT NOT NULL DEFAULT '',
    "pickUpKey" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Arrival_pkey" PRIMARY KEY ("participationId")
);

-- CreateIndex
CREATE UNIQUE INDEX "Bus_leaderId_key" ON "Bus"("leaderId");

-- CreateIndex
CREATE INDEX "Bus_vehicleId_idx" ON "Bus"("vehicleId");

-- CreateIndex
CREATE UNIQUE INDEX "Bus_eventId_name_key" ON "Bus"("eventId", "name");

-- CreateIndex
CREATE INDEX "BusRun_meetingId_idx" ON "BusRun"("meetingId");

-- CreateIndex
CREATE UNIQUE INDEX "BusRun_busId_meetingId_key" ON "BusRun"("busId", "meetingId");

-- CreateIndex
CREATE INDEX "BusRider_busId_idx" ON "BusRider"("busId");

-- CreateIndex
CREATE INDEX "RideChoice_meetingId_idx" ON "RideChoice"("meetingId");

-- CreateIndex
CREATE INDEX "RideChoice_busId_idx" ON "RideChoice"("busId");

-- CreateIndex
CREATE INDEX "Boarding_participationId_idx" ON "Boarding"("participationId");

-- AddForeignKey
ALTER TABLE "Bus" ADD CONSTRAINT "Bus_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Bus" ADD CONSTRAINT "Bus_leaderId_fkey" FOREIGN KEY ("leaderId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Bus" ADD CONSTRAINT "Bus_vehicleId_fkey" FOREIGN KEY ("vehicleId") REFERENCES "Vehicle"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BusRun" ADD CONSTRAINT "BusRun_busId_fkey" FOREIGN KEY ("busId") REFERENCES "Bus"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BusRun" ADD CONSTRAINT "BusRun_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BusRider" ADD CONSTRAINT "BusRider_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BusRider" ADD CONSTRAINT "BusRider_busId_fkey" FOREIGN KEY ("busId") REFERENCES "Bus"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RideChoice" ADD CONSTRAINT "RideChoice_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RideChoice" ADD CONSTRAINT "RideChoice_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "RideChoice" ADD CONSTRAINT "RideChoice_busId_fkey" FOREIGN KEY ("busId") REFERENCES "Bus"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Boarding" ADD CONSTRAINT "Boarding_runId_fkey" FOREIGN KEY ("runId") REFERENCES "BusRun"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Boarding" ADD CONSTRAINT "Boarding_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Arrival" ADD CONSTRAINT "Arrival_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Bus" ADD CONSTRAINT "bus_has_seats" CHECK ("seats" > 0);
ALTER TABLE "BusRun" ADD CONSTRAINT "bus_run_drives"
  CHECK (num_nonnulls("before", "after") > 0 AND least("before", "after") >= 0 AND "minutes" > 0);
ALTER TABLE "Arrival" ADD CONSTRAINT "arrival_counts_not_negative" CHECK (least("lateMinutes", "along") >= 0);
