-- AlterTable
ALTER TABLE "FollowUpItem" ADD COLUMN     "keptColumns" JSONB NOT NULL DEFAULT '[]';

-- CreateTable
CREATE TABLE "ImportAnswer" (
    "id" TEXT NOT NULL,
    "list" TEXT NOT NULL,
    "question" TEXT NOT NULL,
    "answer" TEXT NOT NULL,

    CONSTRAINT "ImportAnswer_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "ImportAnswer_list_question_key" ON "ImportAnswer"("list", "question");

SELECT note_rows_of('ImportAnswer');
