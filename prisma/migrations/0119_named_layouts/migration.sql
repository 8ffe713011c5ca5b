-- CreateTable
CREATE TABLE "NamedLayout" (
    "id" TEXT NOT NULL,
    "roomId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "description" JSONB NOT NULL,

    CONSTRAINT "NamedLayout_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "FloorPicture" (
    "id" TEXT NOT NULL,
    "roomId" TEXT NOT NULL,
    "bytes" BYTEA NOT NULL,
    "addedAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "FloorPicture_pkey" PRIMARY KEY ("id","roomId")
);

-- CreateIndex
CREATE UNIQUE INDEX "NamedLayout_roomId_name_key" ON "NamedLayout"("roomId", "name");

-- CreateIndex
CREATE INDEX "FloorPicture_roomId_idx" ON "FloorPicture"("roomId");

-- AddForeignKey
ALTER TABLE "NamedLayout" ADD CONSTRAINT "NamedLayout_roomId_fkey" FOREIGN KEY ("roomId") REFERENCES "Room"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "FloorPicture" ADD CONSTRAINT "FloorPicture_roomId_fkey" FOREIGN KEY ("roomId") REFERENCES "Room"("id") ON DELETE CASCADE ON UPDATE CASCADE;

SELECT note_rows_of('NamedLayout');
SELECT note_rows_of('FloorPicture');
