-- CreateTable
CREATE TABLE "RegistrationLink" (
    "eventId" TEXT NOT NULL,
    "isOn" BOOLEAN NOT NULL DEFAULT false,
    "key" TEXT,
    "needsApproval" BOOLEAN NOT NULL DEFAULT false,
    "privacyNote" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "RegistrationLink_pkey" PRIMARY KEY ("eventId")
);

-- CreateTable
CREATE TABLE "Registration" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "tokenHash" TEXT,
    "name" TEXT NOT NULL,
    "unit" TEXT NOT NULL,
    "email" TEXT NOT NULL,
    "phone" TEXT NOT NULL,
    "reply" JSONB NOT NULL,
    "language" TEXT NOT NULL,
    "addressHash" TEXT NOT NULL,
    "senderHash" TEXT NOT NULL,
    "createdAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "Registration_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE UNIQUE INDEX "RegistrationLink_key_key" ON "RegistrationLink"("key");

-- CreateIndex
CREATE UNIQUE INDEX "Registration_tokenHash_key" ON "Registration"("tokenHash");

-- CreateIndex
CREATE INDEX "Registration_eventId_state_idx" ON "Registration"("eventId", "state");

-- CreateIndex
CREATE INDEX "Registration_addressHash_idx" ON "Registration"("addressHash");

-- CreateIndex
CREATE INDEX "Registration_senderHash_idx" ON "Registration"("senderHash");

-- AddForeignKey
ALTER TABLE "RegistrationLink" ADD CONSTRAINT "RegistrationLink_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Registration" ADD CONSTRAINT "Registration_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

SELECT note_rows_of('RegistrationLink');
SELECT note_rows_of('Registration');
