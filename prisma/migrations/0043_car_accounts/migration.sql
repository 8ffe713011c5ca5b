-- CreateTable
CREATE TABLE "CarPrice" (
    "id" TEXT NOT NULL,
    "validFrom" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "hired" BOOLEAN NOT NULL,
    "tripFen" INTEGER NOT NULL,
    "kmFen" INTEGER NOT NULL,
    "waitFen" INTEGER NOT NULL,

    CONSTRAINT "CarPrice_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "TripRecord" (
    "tripId" TEXT NOT NULL,
    "outAt" TIMESTAMPTZ(3) NOT NULL,
    "inAt" TIMESTAMPTZ(3),
    "outKm" INTEGER,
    "inKm" INTEGER,
    "statedMetres" INTEGER,
    "statedFen" INTEGER,
    "extraFen" INTEGER NOT NULL DEFAULT 0,
    "answer" TEXT NOT NULL DEFAULT '',
    "answeredFor" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "TripRecord_pkey" PRIMARY KEY ("tripId")
);

-- CreateTable
CREATE TABLE "TripCorrection" (
    "id" TEXT NOT NULL,
    "tripId" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "changes" JSONB NOT NULL,
    "byName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "transactionId" BIGINT NOT NULL DEFAULT txid_current(),

    CONSTRAINT "TripCorrection_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "DriverReport" (
    "nonce" TEXT NOT NULL,
    "tripId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',
    "at" TIMESTAMPTZ(3) NOT NULL,
    "settledAt" TIMESTAMPTZ(3),

    CONSTRAINT "DriverReport_pkey" PRIMARY KEY ("nonce")
);

-- CreateTable
CREATE TABLE "CarEntry" (
    "id" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "fen" INTEGER NOT NULL,
    "payerKind" TEXT NOT NULL,
    "personId" TEXT,
    "unitId" TEXT,
    "eventId" TEXT,
    "tripId" TEXT,
    "requestId" TEXT NOT NULL DEFAULT '',
    "reversesId" TEXT,
    "note" TEXT NOT NULL DEFAULT '',
    "byName" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "CarEntry_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "CarExpense" (
    "id" TEXT NOT NULL,
    "vehicleId" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "fen" INTEGER NOT NULL,
    "millilitres" INTEGER NOT NULL DEFAULT 0,
    "note" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "CarExpense_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "CarPrice_validFrom_kind_hired_key" ON "CarPrice"("validFrom", "kind", "hired");

-- CreateIndex
CREATE INDEX "TripCorrection_tripId_idx" ON "TripCorrection"("tripId");

-- CreateIndex
CREATE INDEX "DriverReport_tripId_idx" ON "DriverReport"("tripId");

-- CreateIndex
CREATE INDEX "DriverReport_settledAt_idx" ON "DriverReport"("settledAt");

-- CreateIndex
CREATE UNIQUE INDEX "CarEntry_reversesId_key" ON "CarEntry"("reversesId");

-- CreateIndex
CREATE INDEX "CarEntry_day_idx" ON "CarEntry"("day");

-- CreateIndex
CREATE INDEX "CarEntry_personId_day_idx" ON "CarEntry"("personId", "day");

-- CreateIndex
CREATE INDEX "CarEntry_unitId_idx" ON "CarEntry"("unitId");

-- CreateIndex
CREATE INDEX "CarEntry_eventId_idx" ON "CarEntry"("eventId");

-- CreateIndex
CREATE INDEX "CarEntry_tripId_idx" ON "CarEntry"("tripId");

-- CreateIndex
CREATE INDEX "CarExpense_vehicleId_day_idx" ON "CarExpense"("vehicleId", "day");

-- AddForeignKey
ALTER TABLE "TripRecord" ADD CONSTRAINT "TripRecord_tripId_fkey" FOREIGN KEY ("tripId") REFERENCES "Trip"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "TripCorrection" ADD CONSTRAINT "TripCorrection_tripId_fkey" FOREIGN KEY ("tripId") REFERENCES "Trip"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DriverReport" ADD CONSTRAINT "DriverReport_tripId_fkey" FOREIGN KEY ("tripId") REFERENCES "Trip"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarEntry" ADD CONSTRAINT "CarEntry_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarEntry" ADD CONSTRAINT "CarEntry_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarEntry" ADD CONSTRAINT "CarEntry_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarEntry" ADD CONSTRAINT "CarEntry_tripId_fkey" FOREIGN KEY ("tripId") REFERENCES "Trip"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "CarExpense" ADD CONSTRAINT "CarExpense_vehicleId_fkey" FOREIGN KEY ("vehicleId") REFERENCES "Vehicle"("id") ON DELETE RESTRICT ON UPDATE CASCADE;

-- Guards
ALTER TABLE "CarPrice" ADD CONSTRAINT "CarPrice_amounts" CHECK ("tripFen" >= 0 AND "kmFen" >= 0 AND "waitFen" >= 0);
ALTER TABLE "CarExpense" ADD CONSTRAINT "CarExpense_amounts" CHECK (fen > 0 AND millilitres >= 0);

-- A finished trip has either both readings or a stated distance.
ALTER TABLE "TripRecord" ADD CONSTRAINT "TripRecord_readings" CHECK (
  "outKm" >= 0 AND "inKm" >= "outKm" AND "statedMetres" >= 0 AND "statedFen" >= 0 AND "extraFen" >= 0 AND "inAt" >= "outAt"
  AND ("outKm" IS NULL) = ("statedMetres" IS NOT NULL)
  AND ("inKm" IS NULL OR "outKm" IS NOT NULL)
  AND ("inAt" IS NULL) = ("inKm" IS NULL AND "statedMetres" IS NULL));

ALTER TABLE "CarEntry" ADD CONSTRAINT "CarEntry_payer" CHECK (
  ("personId" IS NULL OR "payerKind" = 'person') AND ("unitId" IS NULL OR "payerKind" = 'unit')
  AND ("eventId" IS NULL OR "payerKind" = 'event') AND (kind = 'TRIP') = ("tripId" IS NOT NULL));

CREATE FUNCTION demand_trip_correction(trip text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM "Trip" WHERE id = trip AND state = 'DONE')
    AND NOT EXISTS (SELECT FROM "TripCorrection" WHERE "tripId" = trip AND "transactionId" = txid_current()) THEN
    RAISE check_violation USING MESSAGE = 'A finished trip changes only by a recorded correction.';
  END IF;
END $$;

-- Erasing a driver empties "driverId", and taking that back fills it again.
CREATE FUNCTION guard_finished_trip() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF (NEW.state, NEW."vehicleId", NEW."startsAt", NEW."endsAt", NEW.year, NEW.number)
      IS DISTINCT FROM (OLD.state, OLD."vehicleId", OLD."startsAt", OLD."endsAt", OLD.year, OLD.number)
    OR (NEW."driverId" IS DISTINCT FROM OLD."driverId" AND EXISTS (SELECT FROM "Driver" WHERE id = OLD."driverId")) THEN
    PERFORM demand_trip_correction(OLD.id);
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER guard_finished BEFORE UPDATE ON "Trip" FOR EACH ROW WHEN (OLD.state = 'DONE') EXECUTE FUNCTION guard_finished_trip();

CREATE FUNCTION guard_part_of_finished_trip() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM demand_trip_correction(OLD."tripId");
  RETURN coalesce(NEW, OLD);
END $$;
CREATE TRIGGER guard_finished BEFORE DELETE OR UPDATE ON "TripStop" FOR EACH ROW EXECUTE FUNCTION guard_part_of_finished_trip();
CREATE TRIGGER guard_finished BEFORE DELETE OR UPDATE OF "tripId", "outAt", "inAt", "outKm", "inKm", "statedMetres", "statedFen", "extraFen"
  ON "TripRecord" FOR EACH ROW EXECUTE FUNCTION guard_part_of_finished_trip();

-- Names and payers may still change, because persons are erased and merged.
CREATE FUNCTION refuse_rewriting() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE check_violation USING MESSAGE = format('A row of %s is never changed or deleted.', TG_TABLE_NAME);
END $$;
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OF kind, day, fen, "payerKind", "tripId", "reversesId"
  ON "CarEntry" FOR EACH ROW EXECUTE FUNCTION refuse_rewriting();
CREATE TRIGGER only_added BEFORE DELETE OR UPDATE OF "tripId", at, "transactionId"
  ON "TripCorrection" FOR EACH ROW EXECUTE FUNCTION refuse_rewriting();
