-- AlterTable
ALTER TABLE "HotelRoom" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "BedNeed" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "UnitReply" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Room" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';
