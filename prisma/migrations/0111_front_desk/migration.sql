-- CreateTable
CREATE TABLE "DeskCheckIn" (
    "participationId" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "DeskCheckIn_pkey" PRIMARY KEY ("participationId","day")
);

-- AddForeignKey
ALTER TABLE "DeskCheckIn" ADD CONSTRAINT "DeskCheckIn_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

SELECT note_rows_of('DeskCheckIn');
