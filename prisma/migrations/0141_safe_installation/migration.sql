-- CreateTable
CREATE TABLE "BackupCopy" (
    "way" TEXT NOT NULL,
    "place" TEXT NOT NULL,
    "madeAt" TIMESTAMPTZ(3),
    "error" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "BackupCopy_pkey" PRIMARY KEY ("way")
);

-- CreateTable
CREATE TABLE "RestoreHold" (
    "id" TEXT NOT NULL DEFAULT 'hold',
    "backupMadeAt" TIMESTAMPTZ(3) NOT NULL,
    "restoredAt" TIMESTAMPTZ(3) NOT NULL,
    "knowsSent" BOOLEAN NOT NULL,
    "alreadySent" INTEGER NOT NULL,
    "sentLater" INTEGER NOT NULL,
    "erasedAgain" INTEGER NOT NULL,

    CONSTRAINT "RestoreHold_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "SentBeforeRestore" (
    "digest" TEXT NOT NULL,
    "until" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "SentBeforeRestore_pkey" PRIMARY KEY ("digest")
);

-- CreateTable
CREATE TABLE "Erasure" (
    "id" TEXT NOT NULL,
    "byRule" BOOLEAN NOT NULL,

    CONSTRAINT "Erasure_pkey" PRIMARY KEY ("id")
);

-- Earlier erasures are known only by the place on a list, or by the person's id where there was no list.
INSERT INTO "Erasure" (id, "byRule")
SELECT "subjectId", bool_and("actorId" = 'system') FROM "AuditEntry" WHERE action = 'person.erase' GROUP BY 1;
