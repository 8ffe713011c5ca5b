-- CreateTable
CREATE TABLE "Hotel" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "address" TEXT NOT NULL DEFAULT '',
    "phone" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Hotel_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "HotelRoom" (
    "id" TEXT NOT NULL,
    "hotelId" TEXT NOT NULL,
    "floor" TEXT NOT NULL,
    "number" TEXT NOT NULL,
    "beds" INTEGER NOT NULL,
    "stepFree" BOOLEAN NOT NULL DEFAULT false,
    "priceFen" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "HotelRoom_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "BedNeed" (
    "participationId" TEXT NOT NULL,
    "arrivesOn" TEXT,
    "leavesOn" TEXT,
    "single" BOOLEAN,
    "stepFree" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "BedNeed_pkey" PRIMARY KEY ("participationId")
);

-- CreateTable
CREATE TABLE "GroupBedNeed" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "groupId" TEXT,
    "category" "Category",
    "arrivesOn" TEXT NOT NULL,
    "leavesOn" TEXT NOT NULL,

    CONSTRAINT "GroupBedNeed_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SingleRoomRule" (
    "eventId" TEXT NOT NULL,
    "upToRank" INTEGER NOT NULL DEFAULT 0,
    "titles" TEXT[] DEFAULT ARRAY[]::TEXT[],

    CONSTRAINT "SingleRoomRule_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "Stay" (
    "id" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "roomId" TEXT NOT NULL,
    "bed" INTEGER NOT NULL,
    "arrivesOn" TEXT NOT NULL,
    "leavesOn" TEXT NOT NULL,
    "sharesAs" "Sex",
    "pinned" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Stay_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "HotelBillLine" (
    "hotelId" TEXT NOT NULL,
    "night" TEXT NOT NULL,
    "rooms" INTEGER NOT NULL,
    "fen" INTEGER NOT NULL,

    CONSTRAINT "HotelBillLine_pkey" PRIMARY KEY ("hotelId","night")
);

-- CreateIndex
CREATE UNIQUE INDEX "Hotel_eventId_name_key" ON "Hotel"("eventId", "name");

-- CreateIndex
CREATE UNIQUE INDEX "HotelRoom_hotelId_number_key" ON "HotelRoom"("hotelId", "number");

-- CreateIndex
CREATE UNIQUE INDEX "GroupBedNeed_groupId_key" ON "GroupBedNeed"("groupId");

-- CreateIndex
CREATE UNIQUE INDEX "GroupBedNeed_eventId_category_key" ON "GroupBedNeed"("eventId", "category");

-- CreateIndex
CREATE UNIQUE INDEX "Stay_participationId_key" ON "Stay"("participationId");

-- CreateIndex
CREATE INDEX "Stay_roomId_idx" ON "Stay"("roomId");

-- AddForeignKey
ALTER TABLE "Hotel" ADD CONSTRAINT "Hotel_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HotelRoom" ADD CONSTRAINT "HotelRoom_hotelId_fkey" FOREIGN KEY ("hotelId") REFERENCES "Hotel"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "BedNeed" ADD CONSTRAINT "BedNeed_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "GroupBedNeed" ADD CONSTRAINT "GroupBedNeed_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "GroupBedNeed" ADD CONSTRAINT "GroupBedNeed_groupId_fkey" FOREIGN KEY ("groupId") REFERENCES "Group"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "SingleRoomRule" ADD CONSTRAINT "SingleRoomRule_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Stay" ADD CONSTRAINT "Stay_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Stay" ADD CONSTRAINT "Stay_roomId_fkey" FOREIGN KEY ("roomId") REFERENCES "HotelRoom"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "HotelBillLine" ADD CONSTRAINT "HotelBillLine_hotelId_fkey" FOREIGN KEY ("hotelId") REFERENCES "Hotel"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
CREATE FUNCTION nights_between(arrives text, leaves text) RETURNS int4range LANGUAGE sql IMMUTABLE
  RETURN int4range(replace(arrives, '-', '')::int, replace(leaves, '-', '')::int);

ALTER TABLE "HotelRoom" ADD CONSTRAINT hotel_room_figures CHECK (beds >= 1 AND "priceFen" >= 0);
ALTER TABLE "HotelBillLine" ADD CONSTRAINT hotel_bill_figures CHECK (rooms >= 0 AND fen >= 0);
ALTER TABLE "BedNeed" ADD CONSTRAINT bed_need_nights
  CHECK (num_nulls("arrivesOn", "leavesOn") <> 1 AND "arrivesOn" < "leavesOn");
ALTER TABLE "GroupBedNeed" ADD CONSTRAINT group_bed_need_nights CHECK ("arrivesOn" < "leavesOn");
ALTER TABLE "GroupBedNeed" ADD CONSTRAINT group_bed_need_for_one CHECK (num_nulls("groupId", category) = 1);
ALTER TABLE "Stay" ADD CONSTRAINT stay_nights CHECK ("arrivesOn" < "leavesOn" AND bed >= 1);
ALTER TABLE "Stay" ADD CONSTRAINT stay_one_in_a_bed
  EXCLUDE USING gist ("roomId" WITH =, bed WITH =, nights_between("arrivesOn", "leavesOn") WITH &&);
-- Somebody who has the room alone differs from everybody else.
ALTER TABLE "Stay" ADD CONSTRAINT stay_one_sex_in_a_room EXCLUDE USING gist (
  "roomId" WITH =,
  nights_between("arrivesOn", "leavesOn") WITH &&,
  (CASE WHEN "sharesAs" = 'MALE' THEN 'MALE' WHEN "sharesAs" = 'FEMALE' THEN 'FEMALE' ELSE id END) WITH <>
);

-- The same for the same room in every event. It is the `role` of the holds of that room's beds.
CREATE FUNCTION hotel_room_key(hotel text, room text) RETURNS text LANGUAGE sql IMMUTABLE
  RETURN lower(replace(hotel || '/' || room, ' ', ''));

-- A trigger, so that no way of writing or removing a stay can forget the ledger. A hold has the id of its stay. One that is there
-- already comes from a back-up, which loads "Occupancy" before "Stay". A bed that another event holds is held as contested.
CREATE FUNCTION hold_bed_of_stay() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  place record;
  alone boolean;
BEGIN
  IF TG_OP <> 'INSERT' THEN DELETE FROM "Occupancy" WHERE id = OLD.id; END IF;
  IF TG_OP = 'DELETE' THEN RETURN NULL; END IF;
  SELECT hotel."eventId", event.zone, room.beds, hotel_room_key(hotel.name, room.number) AS key INTO place
  FROM "HotelRoom" room JOIN "Hotel" hotel ON hotel.id = room."hotelId" JOIN "Event" event ON event.id = hotel."eventId"
  WHERE room.id = NEW."roomId";
  IF NEW.bed > place.beds THEN
    RAISE check_violation USING MESSAGE = 'the room has no such bed', CONSTRAINT = 'stay_in_a_bed_of_the_room';
  END IF;
  FOREACH alone IN ARRAY ARRAY[true, false] LOOP
    INSERT INTO "Occupancy" (id, "eventId", "subjectKind", "subjectId", "from", "to", cause, "causeId", title, role, exclusive)
    VALUES (
      NEW.id, place."eventId", 'BED', place.key || '/' || NEW.bed,
      (NEW."arrivesOn" || ' 14:00')::timestamp AT TIME ZONE place.zone,
      (NEW."leavesOn" || ' 12:00')::timestamp AT TIME ZONE place.zone,
      'STAY', NEW.id, '', place.key, alone
    ) ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;
  END LOOP;
  RETURN NULL;
END $$;

CREATE TRIGGER hold_bed AFTER INSERT OR UPDATE OR DELETE ON "Stay" FOR EACH ROW EXECUTE FUNCTION hold_bed_of_stay();
