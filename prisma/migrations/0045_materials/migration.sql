-- CreateTable
CREATE TABLE "Material" (
    "id" TEXT NOT NULL,
    "eventId" TEXT NOT NULL,
    "meetingId" TEXT,
    "number" INTEGER NOT NULL,
    "title" TEXT NOT NULL,
    "agendaItem" TEXT NOT NULL DEFAULT '',
    "author" TEXT NOT NULL DEFAULT '',
    "secrecy" TEXT NOT NULL,
    "form" TEXT NOT NULL,
    "audience" TEXT[],
    "reserve" INTEGER,
    "dueOn" TEXT NOT NULL DEFAULT '',
    "leadDays" INTEGER NOT NULL DEFAULT 0,
    "state" TEXT NOT NULL DEFAULT 'draft',
    "version" INTEGER NOT NULL DEFAULT 1,
    "readable" BOOLEAN NOT NULL DEFAULT false,
    "readUntil" TIMESTAMPTZ(3),
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "Material_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MaterialPerson" (
    "materialId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "role" TEXT NOT NULL,

    CONSTRAINT "MaterialPerson_pkey" PRIMARY KEY ("materialId","participationId","role")
);

-- CreateTable
CREATE TABLE "MaterialVersion" (
    "id" TEXT NOT NULL,
    "materialId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',
    "printed" INTEGER NOT NULL DEFAULT 0,
    "holderIds" TEXT[] DEFAULT ARRAY[]::TEXT[],

    CONSTRAINT "MaterialVersion_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MaterialFile" (
    "id" TEXT NOT NULL,
    "versionId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "pages" INTEGER NOT NULL,
    "bytes" BYTEA NOT NULL,
    "texts" TEXT[],

    CONSTRAINT "MaterialFile_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "MaterialPage" (
    "fileId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "width" INTEGER NOT NULL,
    "height" INTEGER NOT NULL,
    "strips" BYTEA[],

    CONSTRAINT "MaterialPage_pkey" PRIMARY KEY ("fileId","number")
);

-- CreateTable
CREATE TABLE "MaterialCopy" (
    "materialId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "version" INTEGER NOT NULL,
    "holderId" TEXT,
    "givenTo" JSONB NOT NULL DEFAULT '{}',
    "outAt" TIMESTAMPTZ(3),
    "backAt" TIMESTAMPTZ(3),
    "broughtBy" TEXT NOT NULL DEFAULT '',
    "backDoor" TEXT NOT NULL DEFAULT '',
    "signedBy" TEXT NOT NULL DEFAULT '',
    "signedReason" TEXT NOT NULL DEFAULT '',
    "outNonce" TEXT NOT NULL DEFAULT '',
    "backNonce" TEXT NOT NULL DEFAULT '',

    CONSTRAINT "MaterialCopy_pkey" PRIMARY KEY ("materialId","number")
);

-- CreateTable
CREATE TABLE "MaterialNote" (
    "materialId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "page" INTEGER NOT NULL,
    "text" TEXT NOT NULL,

    CONSTRAINT "MaterialNote_pkey" PRIMARY KEY ("materialId","participationId","version","page")
);

-- CreateIndex
CREATE INDEX "Material_meetingId_idx" ON "Material"("meetingId");

-- CreateIndex
CREATE UNIQUE INDEX "Material_eventId_number_key" ON "Material"("eventId", "number");

-- CreateIndex
CREATE INDEX "MaterialPerson_participationId_idx" ON "MaterialPerson"("participationId");

-- CreateIndex
CREATE UNIQUE INDEX "MaterialVersion_materialId_number_key" ON "MaterialVersion"("materialId", "number");

-- CreateIndex
CREATE UNIQUE INDEX "MaterialFile_versionId_key" ON "MaterialFile"("versionId");

-- CreateIndex
CREATE INDEX "MaterialCopy_holderId_idx" ON "MaterialCopy"("holderId");

-- CreateIndex
CREATE UNIQUE INDEX "MaterialCopy_materialId_holderId_key" ON "MaterialCopy"("materialId", "holderId");

-- CreateIndex
CREATE INDEX "MaterialNote_participationId_idx" ON "MaterialNote"("participationId");

-- AddForeignKey
ALTER TABLE "Material" ADD CONSTRAINT "Material_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "Material" ADD CONSTRAINT "Material_meetingId_fkey" FOREIGN KEY ("meetingId") REFERENCES "Meeting"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialPerson" ADD CONSTRAINT "MaterialPerson_materialId_fkey" FOREIGN KEY ("materialId") REFERENCES "Material"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialPerson" ADD CONSTRAINT "MaterialPerson_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialVersion" ADD CONSTRAINT "MaterialVersion_materialId_fkey" FOREIGN KEY ("materialId") REFERENCES "Material"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialFile" ADD CONSTRAINT "MaterialFile_versionId_fkey" FOREIGN KEY ("versionId") REFERENCES "MaterialVersion"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialPage" ADD CONSTRAINT "MaterialPage_fileId_fkey" FOREIGN KEY ("fileId") REFERENCES "MaterialFile"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialCopy" ADD CONSTRAINT "MaterialCopy_materialId_fkey" FOREIGN KEY ("materialId") REFERENCES "Material"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialCopy" ADD CONSTRAINT "MaterialCopy_holderId_fkey" FOREIGN KEY ("holderId") REFERENCES "Participation"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialNote" ADD CONSTRAINT "MaterialNote_materialId_fkey" FOREIGN KEY ("materialId") REFERENCES "Material"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MaterialNote" ADD CONSTRAINT "MaterialNote_participationId_fkey" FOREIGN KEY ("participationId") REFERENCES "Participation"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Guards
ALTER TABLE "Material" ADD CONSTRAINT "Material_secret_has_no_words" CHECK (
  secrecy <> 'secret' OR (title = '' AND "agendaItem" = '' AND author = '' AND form = 'numbered' AND version = 1 AND NOT readable));
ALTER TABLE "MaterialCopy" ADD CONSTRAINT "MaterialCopy_back_after_out" CHECK ("backAt" IS NULL OR "outAt" IS NOT NULL);

-- A system that is not classified may store nothing of a state secret (保密法 art. 31): no file, no note on a version or a page.
CREATE FUNCTION material_keeps_no_secret() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  paper text;
BEGIN
  IF TG_TABLE_NAME = 'Material' THEN paper := NEW.id;
  ELSIF TG_TABLE_NAME = 'MaterialFile' THEN paper := (SELECT "materialId" FROM "MaterialVersion" WHERE id = NEW."versionId");
  ELSE paper := NEW."materialId";
  END IF;
  IF EXISTS (SELECT FROM "Material" WHERE id = paper AND secrecy = 'secret') AND (
    EXISTS (SELECT FROM "MaterialNote" WHERE "materialId" = paper) OR EXISTS (
      SELECT FROM "MaterialVersion" v WHERE v."materialId" = paper
        AND (v.note <> '' OR EXISTS (SELECT FROM "MaterialFile" WHERE "versionId" = v.id))))
  THEN RAISE EXCEPTION 'a secret paper has no file and no notes' USING ERRCODE = 'check_violation';
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER keeps_no_secret AFTER UPDATE OF secrecy ON "Material" FOR EACH ROW EXECUTE FUNCTION material_keeps_no_secret();
CREATE TRIGGER keeps_no_secret AFTER INSERT OR UPDATE ON "MaterialVersion" FOR EACH ROW EXECUTE FUNCTION material_keeps_no_secret();
CREATE TRIGGER keeps_no_secret AFTER INSERT OR UPDATE ON "MaterialFile" FOR EACH ROW EXECUTE FUNCTION material_keeps_no_secret();
CREATE TRIGGER keeps_no_secret AFTER INSERT OR UPDATE ON "MaterialNote" FOR EACH ROW EXECUTE FUNCTION material_keeps_no_secret();
