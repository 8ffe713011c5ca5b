-- AlterTable
ALTER TABLE "StopTick" ADD COLUMN     "inferred" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "CostLine" ADD COLUMN     "ofTrips" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "RoundStop" ADD COLUMN     "visitedOn" TEXT NOT NULL DEFAULT '';

-- Until now a check-up knew the ticks that it had inferred by their falling on a whole minute.
UPDATE "StopTick" SET inferred = true WHERE leg = 'OUT' AND kind = 'DROP_OFF' AND at = date_trunc('minute', at);
