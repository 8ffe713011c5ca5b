-- CreateTable
CREATE TABLE "CarRule" (
    "id" TEXT NOT NULL,
    "dispatcherId" TEXT,
    "approverId" TEXT,
    "baseId" TEXT,
    "settings" JSONB NOT NULL DEFAULT '{}',

    CONSTRAINT "CarRule_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Place" (
    "id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "otherNames" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "address" TEXT NOT NULL DEFAULT '',
    "far" BOOLEAN NOT NULL DEFAULT false,
    "home" BOOLEAN NOT NULL DEFAULT false,
    "venueId" TEXT,

    CONSTRAINT "Place_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PlaceDistance" (
    "fromId" TEXT NOT NULL,
    "toId" TEXT NOT NULL,
    "minutes" INTEGER NOT NULL,
    "metres" INTEGER NOT NULL,

    CONSTRAINT "PlaceDistance_pkey" PRIMARY KEY ("fromId","toId")
);

-- CreateTable
CREATE TABLE "Driver" (
    "id" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "licence" TEXT NOT NULL,
    "licenceUntil" TEXT NOT NULL DEFAULT '',
    "hired" BOOLEAN NOT NULL DEFAULT false,
    "retired" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Driver_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "Vehicle" (
    "id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "plate" TEXT NOT NULL DEFAULT '',
    "kind" TEXT NOT NULL,
    "seats" INTEGER NOT NULL,
    "licence" TEXT NOT NULL,
    "hired" BOOLEAN NOT NULL DEFAULT false,
    "onCall" BOOLEAN NOT NULL DEFAULT false,
    "inspectionUntil" TEXT NOT NULL DEFAULT '',
    "insuranceUntil" TEXT NOT NULL DEFAULT '',
    "driverId" TEXT,
    "note" TEXT NOT NULL DEFAULT '',
    "retired" BOOLEAN NOT NULL DEFAULT false,
    "createdAt" TIMESTAMPTZ(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "Vehicle_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CarRequest" (
    "id" TEXT NOT NULL,
    "purpose" TEXT NOT NULL DEFAULT '',
    "fromId" TEXT NOT NULL,
    "toId" TEXT NOT NULL,
    "shape" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "arrive" BOOLEAN NOT NULL DEFAULT false,
    "backAt" TIMESTAMPTZ(3),
    "groupName" TEXT NOT NULL DEFAULT '',
    "groupCount" INTEGER NOT NULL DEFAULT 0,
    "contact" TEXT NOT NULL DEFAULT '',
    "alone" BOOLEAN NOT NULL DEFAULT false,
    "payerPersonId" TEXT,
    "payerUnitId" TEXT,
    "payerEventId" TEXT,
    "meetingId" TEXT,
    "originKind" TEXT NOT NULL,
    "originKey" TEXT NOT NULL DEFAULT '',
    "state" TEXT NOT NULL,
    "holidayReason" TEXT NOT NULL DEFAULT '',
    "approvedByName" TEXT NOT NULL DEFAULT '',
    "returnReason" TEXT NOT NULL DEFAULT '',
    "askedById" TEXT NOT NULL,
    "askedByName" TEXT NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "CarRequest_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CarRider" (
    "requestId" TEXT NOT NULL,
    "personId" TEXT NOT NULL,
    "position" INTEGER NOT NULL,

    CONSTRAINT "CarRider_pkey" PRIMARY KEY ("requestId","personId")
);

-- CreateTable
CREATE TABLE "Trip" (
    "id" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "number" INTEGER,
    "vehicleId" TEXT NOT NULL,
    "driverId" TEXT,
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,
    "metres" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Trip_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "TripStop" (
    "tripId" TEXT NOT NULL,
    "position" INTEGER NOT NULL,
    "requestId" TEXT NOT NULL,
    "leg" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "placeId" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "TripStop_pkey" PRIMARY KEY ("tripId","position")
);

-- CreateTable
CREATE TABLE "CarChange" (
    "id" BIGSERIAL NOT NULL,
    "day" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "record" JSONB NOT NULL,
    "byName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "undoneAt" TIMESTAMPTZ(3),

    CONSTRAINT "CarChange_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "Place_name_key" ON "Place"("name");

-- CreateIndex
CREATE UNIQUE INDEX "Place_venueId_key" ON "Place"("venueId");

-- CreateIndex
CREATE INDEX "PlaceDistance_toId_idx" ON "PlaceDistance"("toId");

-- CreateIndex
CREATE UNIQUE INDEX "Driver_personId_key" ON "Driver"("personId");

-- CreateIndex
CREATE UNIQUE INDEX "Vehicle_name_key" ON "Vehicle"("name");

-- CreateIndex
CREATE INDEX "Vehicle_driverId_idx" ON "Vehicle"("driverId");

-- CreateIndex
CREATE INDEX "CarRequest_at_idx" ON "CarRequest"("at");

-- CreateIndex
CREATE INDEX "CarRequest_originKind_originKey_idx" ON "CarRequest"("originKind", "originKey");

-- CreateIndex
CREATE INDEX "CarRequest_meetingId_idx" ON "CarRequest"("meetingId");

-- CreateIndex
CREATE INDEX "CarRequest_fromId_idx" ON "CarRequest"("fromId");

-- CreateIndex
CREATE INDEX "CarRequest_toId_idx" ON "CarRequest"("toId");

-- CreateIndex
CREATE INDEX "CarRequest_payerPersonId_idx" ON "CarRequest"("payerPersonId");

-- CreateIndex
CREATE INDEX "CarRequest_payerUnitId_idx" ON "CarRequest"("payerUnitId");

-- CreateIndex
CREATE INDEX "CarRequest_payerEventId_idx" ON "CarRequest"("payerEventId");

-- CreateIndex
CREATE INDEX "CarRider_personId_idx" ON "CarRider"("personId");

-- CreateIndex
CREATE INDEX "Trip_startsAt_idx" ON "Trip"("startsAt");

-- CreateIndex
CREATE INDEX "Trip_vehicleId_startsAt_idx" ON "Trip"("vehicleId", "startsAt");

-- CreateIndex
CREATE INDEX "Trip_driverId_startsAt_idx" ON "Trip"("driverId", "startsAt");

-- CreateIndex
CREATE UNIQUE INDEX "Trip_year_number_key" ON "Trip"("year", "number");

-- CreateIndex
CREATE INDEX "TripStop_requestId_idx" ON "TripStop"("requestId");

-- CreateIndex
CREATE INDEX "TripStop_placeId_idx" ON "TripStop"("placeId");

-- CreateIndex
CREATE INDEX "CarChange_day_id_idx" ON "CarChange"("day", "id");

-- AddForeignKey
ALTER TABLE "CarRule" ADD CONSTRAINT "CarRule_dispatcherId_fkey" FOREIGN KEY ("dispatcherId") REFERENCES "User"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRule" ADD CONSTRAINT "CarRule_approverId_fkey" FOREIGN KEY ("approverId") REFERENCES "User"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRule" ADD CONSTRAINT "CarRule_baseId_fkey" FOREIGN KEY ("baseId") REFERENCES "Place"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Place" ADD CONSTRAINT "Place_venueId_fkey" FOREIGN KEY ("venueId") REFERENCES "Venue"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlaceDistance" ADD CONSTRAINT "PlaceDistance_fromId_fkey" FOREIGN KEY ("fromId") REFERENCES "Place"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "PlaceDistance" ADD CONSTRAINT "PlaceDistance_toId_fkey" FOREIGN KEY ("toId") REFERENCES "Place"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Driver" ADD CONSTRAINT "Driver_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Vehicle" ADD CONSTRAINT "Vehicle_driverId_fkey" FOREIGN KEY ("driverId") REFERENCES "Driver"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRequest" ADD CONSTRAINT "CarRequest_fromId_fkey" FOREIGN KEY ("fromId") REFERENCES "Place"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRequest" ADD CONSTRAINT "CarRequest_toId_fkey" FOREIGN KEY ("toId") REFERENCES "Place"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRequest" ADD CONSTRAINT "CarRequest_payerPersonId_fkey" FOREIGN KEY ("payerPersonId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRequest" ADD CONSTRAINT "CarRequest_payerUnitId_fkey" FOREIGN KEY ("payerUnitId") REFERENCES "Unit"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRequest" ADD CONSTRAINT "CarRequest_payerEventId_fkey" FOREIGN KEY ("payerEventId") REFERENCES "Event"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRequest" ADD CONSTRAINT "CarRequest_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRider" ADD CONSTRAINT "CarRider_requestId_fkey" FOREIGN KEY ("requestId") REFERENCES "CarRequest"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarRider" ADD CONSTRAINT "CarRider_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Trip" ADD CONSTRAINT "Trip_vehicleId_fkey" FOREIGN KEY ("vehicleId") REFERENCES "Vehicle"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Trip" ADD CONSTRAINT "Trip_driverId_fkey" FOREIGN KEY ("driverId") REFERENCES "Driver"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TripStop" ADD CONSTRAINT "TripStop_tripId_fkey" FOREIGN KEY ("tripId") REFERENCES "Trip"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TripStop" ADD CONSTRAINT "TripStop_requestId_fkey" FOREIGN KEY ("requestId") REFERENCES "CarRequest"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TripStop" ADD CONSTRAINT "TripStop_placeId_fkey" FOREIGN KEY ("placeId") REFERENCES "Place"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- Guards
ALTER TABLE "PlaceDistance" ADD CONSTRAINT place_distance_sound CHECK ("fromId" <> "toId" AND minutes > 0 AND metres >= 0);
ALTER TABLE "Vehicle" ADD CONSTRAINT vehicle_has_seats CHECK (seats > 0);
ALTER TABLE "CarRequest" ADD CONSTRAINT car_request_one_payer CHECK (num_nonnulls("payerPersonId", "payerUnitId", "payerEventId") <= 1);
ALTER TABLE "CarRequest" ADD CONSTRAINT car_request_way_back CHECK (("backAt" IS NULL) = (shape = 'ONE_WAY') AND "backAt" > "at");
ALTER TABLE "Trip" ADD CONSTRAINT trip_starts_before_end CHECK ("startsAt" < "endsAt");
