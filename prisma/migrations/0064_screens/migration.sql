-- CreateTable
CREATE TABLE "Screen" (
    "id" TEXT NOT NULL,
    "tokenHash" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "roomId" TEXT,
    "venueId" TEXT,
    "withBookings" BOOLEAN NOT NULL DEFAULT false,

    CONSTRAINT "Screen_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "Screen_tokenHash_key" ON "Screen"("tokenHash");

-- CreateIndex
CREATE INDEX "Screen_roomId_idx" ON "Screen"("roomId");

-- CreateIndex
CREATE INDEX "Screen_venueId_idx" ON "Screen"("venueId");

-- AddForeignKey
ALTER TABLE "Screen" ADD CONSTRAINT "Screen_roomId_fkey" FOREIGN KEY ("roomId") REFERENCES "Room"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Screen" ADD CONSTRAINT "Screen_venueId_fkey" FOREIGN KEY ("venueId") REFERENCES "Venue"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Screen" ADD CONSTRAINT screen_is_lobby_or_cards CHECK ("roomId" IS NULL OR "venueId" IS NULL);
