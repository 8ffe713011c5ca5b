-- CreateTable
CREATE TABLE "HeardFact" (
    "id" BIGSERIAL NOT NULL,
    "participationId" TEXT NOT NULL,
    "round" TEXT NOT NULL,
    "part" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "value" JSONB,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,
    "copiedFor" TEXT[] DEFAULT ARRAY[]::TEXT[],
    "toldAt" TIMESTAMPTZ(3),
    "how" TEXT,
    "toldBy" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "HeardFact_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "HeardFact_participationId_round_idx" ON "HeardFact"("participationId", "round");
