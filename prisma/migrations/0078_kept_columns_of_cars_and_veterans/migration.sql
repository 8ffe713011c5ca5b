-- AlterTable
ALTER TABLE "TripRecord" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Place" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Driver" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Vehicle" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]',
ADD COLUMN     "odometerAt" TIMESTAMPTZ(3),
ADD COLUMN     "odometerKm" INTEGER;

-- AlterTable
ALTER TABLE "SeatHistory" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "TaskTemplate" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Veteran" ADD COLUMN     "benefits" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]',
ADD COLUMN     "retirement" TEXT NOT NULL DEFAULT '';
