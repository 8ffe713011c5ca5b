-- CreateTable
CREATE TABLE "Lesson" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "source" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "kept" BOOLEAN NOT NULL,
    "text" TEXT NOT NULL,
    "cause" TEXT NOT NULL DEFAULT '',
    "area" TEXT NOT NULL,
    "form" TEXT NOT NULL,
    "leadDays" INTEGER NOT NULL,
    "taskId" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "Lesson_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "Lesson_kept_taskId_idx" ON "Lesson"("kept", "taskId");

-- CreateIndex
CREATE UNIQUE INDEX "Lesson_eventId_source_key_key" ON "Lesson"("eventId", "source", "key");

-- AddForeignKey
ALTER TABLE "Lesson" ADD CONSTRAINT "Lesson_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Lesson" ADD CONSTRAINT "lesson_has_text" CHECK (text <> '');
