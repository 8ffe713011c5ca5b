-- CreateTable
CREATE TABLE "RevisedEntry" (
    "eventId" TEXT NOT NULL,
    "participationId" TEXT NOT NULL,
    "meetingId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "startsAt" TIMESTAMPTZ(3) NOT NULL,
    "endsAt" TIMESTAMPTZ(3) NOT NULL,
    "revision" INTEGER NOT NULL DEFAULT 0,

    CONSTRAINT "RevisedEntry_pkey" PRIMARY KEY ("participationId","meetingId")
);

-- CreateIndex
CREATE INDEX "RevisedEntry_eventId_idx" ON "RevisedEntry"("eventId");

-- AddForeignKey
ALTER TABLE "RevisedEntry" ADD CONSTRAINT "RevisedEntry_eventId_fkey" FOREIGN KEY ("eventId") REFERENCES "Event"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Schedules are computed from the plans. Calendars still need the sessions that people have lost, and those that their answers give
-- them or have changed. A SEQUENCE is the version's number, less one, plus `revision`, so none falls.
WITH latest AS MATERIALIZED (
  SELECT DISTINCT ON ("eventId") id, "eventId", number FROM "PlanVersion" WHERE number IS NOT NULL ORDER BY "eventId", number DESC
), named AS MATERIALIZED (
  SELECT DISTINCT latest.id, meeting->>'id' AS "meetingId", person AS "participationId", list = 'notOpenTo' AS "isLeftOut"
  FROM latest JOIN "PlanVersion" v USING (id), jsonb_array_elements(v.snapshot->'meetings') meeting,
    unnest('{attend,chair,speak,serve,notOpenTo}'::text[]) list, jsonb_array_elements_text(meeting->list) person
), chosen AS MATERIALIZED (
  SELECT found #>> '{}' AS "meetingId"
  FROM latest JOIN "PlanVersion" v USING (id), jsonb_path_query(v.snapshot, '$.meetings[*] ? (exists(@.live.optionIds[*])).id') found
), own AS MATERIALIZED (
  SELECT latest.id, latest."eventId", i."participationId", entry.*, entry.sequence - (latest.number - 1) AS surplus
  FROM latest JOIN "Itinerary" i ON i."versionId" = latest.id, jsonb_to_recordset(i.entries)
    entry("meetingId" text, title text, "startsAt" timestamptz, "endsAt" timestamptz, open boolean, removed boolean, sequence int)
)
INSERT INTO "RevisedEntry"
SELECT own."eventId", own."participationId", own."meetingId", title, "startsAt", "endsAt", greatest(0, surplus)
FROM own LEFT JOIN named ON (named.id, named."meetingId", named."participationId", named."isLeftOut")
  = (own.id, own."meetingId", own."participationId", open IS TRUE)
WHERE removed OR surplus > 0 OR (named.id IS NOT NULL) = (open IS TRUE) OR own."meetingId" IN (SELECT "meetingId" FROM chosen)
ON CONFLICT DO NOTHING;

DROP TABLE "Itinerary";


-- The worker words the messages of a large round after it is published.
CREATE INDEX "OutboxMessage_unworded" ON "OutboxMessage" ((payload->>'pageOf')) WHERE payload->'derived'->>'wordedAt' = '0';
