-- CreateTable
CREATE TABLE "OtherUnitName" (
    "name" TEXT NOT NULL,
    "unitId" TEXT NOT NULL,

    CONSTRAINT "OtherUnitName_pkey" PRIMARY KEY ("name")
);

-- CreateTable
CREATE TABLE "OtherPhone" (
    "personId" TEXT NOT NULL,
    "phone" TEXT NOT NULL,

    CONSTRAINT "OtherPhone_pkey" PRIMARY KEY ("personId","phone")
);

-- CreateTable
CREATE TABLE "DistinctPersons" (
    "firstId" TEXT NOT NULL,
    "secondId" TEXT NOT NULL,

    CONSTRAINT "DistinctPersons_pkey" PRIMARY KEY ("firstId","secondId")
);

-- CreateTable
CREATE TABLE "DistinctUnits" (
    "firstId" TEXT NOT NULL,
    "secondId" TEXT NOT NULL,

    CONSTRAINT "DistinctUnits_pkey" PRIMARY KEY ("firstId","secondId")
);

-- CreateIndex
CREATE INDEX "OtherUnitName_unitId_idx" ON "OtherUnitName"("unitId");

-- CreateIndex
CREATE INDEX "OtherPhone_phone_idx" ON "OtherPhone"("phone");

-- CreateIndex
CREATE INDEX "DistinctPersons_secondId_idx" ON "DistinctPersons"("secondId");

-- CreateIndex
CREATE INDEX "DistinctUnits_secondId_idx" ON "DistinctUnits"("secondId");

-- AddForeignKey
ALTER TABLE "OtherUnitName" ADD CONSTRAINT "OtherUnitName_unitId_fkey" FOREIGN KEY ("unitId") REFERENCES "Unit"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "OtherPhone" ADD CONSTRAINT "OtherPhone_personId_fkey" FOREIGN KEY ("personId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DistinctPersons" ADD CONSTRAINT "DistinctPersons_firstId_fkey" FOREIGN KEY ("firstId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DistinctPersons" ADD CONSTRAINT "DistinctPersons_secondId_fkey" FOREIGN KEY ("secondId") REFERENCES "Person"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DistinctUnits" ADD CONSTRAINT "DistinctUnits_firstId_fkey" FOREIGN KEY ("firstId") REFERENCES "Unit"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "DistinctUnits" ADD CONSTRAINT "DistinctUnits_secondId_fkey" FOREIGN KEY ("secondId") REFERENCES "Unit"("id") ON DELETE CASCADE ON UPDATE CASCADE;
