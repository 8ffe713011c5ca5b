-- AlterTable
ALTER TABLE "SuggestionReply" ADD COLUMN     "correctedOn" TEXT NOT NULL DEFAULT '';
