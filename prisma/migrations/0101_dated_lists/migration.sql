-- AlterTable
ALTER TABLE "CarRequest" ADD COLUMN     "payerIsOpen" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Body" ADD COLUMN     "lastDay" TEXT,
ADD COLUMN     "previousId" TEXT;

-- AlterTable
ALTER TABLE "Person" ADD COLUMN     "formerPosts" JSONB NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "listedFrom" TIMESTAMPTZ(3),
ADD COLUMN     "listedUntil" TIMESTAMPTZ(3);

-- AlterTable
ALTER TABLE "Presence" ADD COLUMN     "beginsAt" TIMESTAMPTZ(3),
ADD COLUMN     "returnedAt" TIMESTAMPTZ(3);

-- CreateIndex
CREATE INDEX "Body_previousId_idx" ON "Body"("previousId");

-- AddForeignKey
ALTER TABLE "Body" ADD CONSTRAINT "Body_previousId_fkey" FOREIGN KEY ("previousId") REFERENCES "Body"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- Events that are over keep the units and posts that they last published.
WITH newest AS (
  SELECT DISTINCT ON (version."eventId") version."eventId", version.snapshot
  FROM "PlanVersion" version JOIN "Event" e ON e.id = version."eventId"
  WHERE version.status = 'PUBLISHED' AND e.kind <> 'office' AND e."endsOn" < to_char(now() AT TIME ZONE e.zone, 'YYYY-MM-DD')
  ORDER BY version."eventId", version.number DESC
), former AS (
  SELECT person.id, jsonb_build_object('unit', entry->>'unit', 'post', entry->>'post',
    'until', to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'), 'listIds', jsonb_agg(newest."eventId")) AS item
  FROM newest CROSS JOIN LATERAL jsonb_array_elements(
    CASE WHEN jsonb_typeof(snapshot->'people') = 'array' THEN snapshot->'people' ELSE '[]' END) entry
  JOIN "Participation" place ON place.id = entry->>'id' JOIN "Person" person ON person.id = place."personId"
  WHERE NOT person."isPlaceholder" AND entry->>'entryKind' IS NULL AND entry->>'unit' IS NOT NULL AND entry->>'post' IS NOT NULL
    AND (entry->>'unit', entry->>'post') <> (person.unit, person.post)
  GROUP BY person.id, entry->>'unit', entry->>'post'
)
UPDATE "Person" person SET "formerPosts" = kept.items
FROM (SELECT id, jsonb_agg(item) AS items FROM former GROUP BY id) kept WHERE person.id = kept.id;
