-- AlterTable
ALTER TABLE "StandingLink" ADD COLUMN     "keptReach" JSONB;

-- CreateTable
CREATE TABLE "KnownLink" (
    "userId" TEXT NOT NULL,
    "linkId" TEXT NOT NULL,

    CONSTRAINT "KnownLink_pkey" PRIMARY KEY ("userId","linkId")
);

-- CreateTable
CREATE TABLE "LinkUse" (
    "linkId" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "LinkUse_pkey" PRIMARY KEY ("linkId")
);

-- CreateIndex
CREATE INDEX "KnownLink_linkId_idx" ON "KnownLink"("linkId");

-- AddForeignKey
ALTER TABLE "KnownLink" ADD CONSTRAINT "KnownLink_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Whoever made a link knows its address, so a stored link keeps what it opened for its maker. Those of administrators opened everything.
UPDATE "StandingLink" link SET "keptReach" = jsonb_build_object(
  'eventIds', to_jsonb(ARRAY(
    SELECT m."eventId" FROM "EventMember" m JOIN "User" u ON u.id = m."userId"
    WHERE u.id = link."createdById" AND (u.role = 'ORGANISER' OR (u.role = 'CLERK' AND m.areas && ARRAY['people', 'notices']))
    UNION ALL
    SELECT '00000000-0000-7000-8000-0000000ff1ce' FROM "User" u
    WHERE u.id = link."createdById" AND u.role = 'ORGANISER' AND (u."personId" = link."personId"
      OR EXISTS (SELECT FROM "Participation" p JOIN "EventMember" m USING ("eventId") WHERE p."personId" = link."personId" AND m."userId" = u.id)
      OR EXISTS (SELECT FROM "BodyMember" b JOIN "BodyKeeper" k USING ("bodyId") WHERE b."personId" = link."personId" AND k."userId" = u.id)))),
  'nouns', to_jsonb(ARRAY(
    SELECT 'car-accounts' FROM "User" u JOIN "CarRule" r ON u.id IN (r."dispatcherId", r."approverId")
    WHERE u.id = link."createdById" AND u.role IN ('ORGANISER', 'CLERK', 'CHECKER')
    UNION ALL
    SELECT 'veterans' FROM "User" u JOIN "BodyKeeper" k ON k."userId" = u.id JOIN "VeteranRoll" USING ("bodyId")
    WHERE u.id = link."createdById" AND u.role IN ('ORGANISER', 'CLERK')
    UNION ALL
    SELECT 'suggestions' FROM "User" u LEFT JOIN "SuggestionDesk" desk ON cardinality(desk."userIds") > 0
    WHERE u.id = link."createdById"
      AND CASE WHEN desk.id IS NULL THEN u.role = 'ORGANISER' ELSE u.role IN ('ORGANISER', 'CLERK') AND u.id = ANY(desk."userIds") END)))
WHERE link."revokedAt" IS NULL AND link."createdById" <> 'system'
  AND NOT EXISTS (SELECT FROM "User" u WHERE u.id = link."createdById" AND u.role = 'ADMINISTRATOR');

-- Nobody has recorded who was shown a stored link. It counts as known to its maker and to all to whom a page would have shown it.
WITH live (id, made, maker, "eventId", areas, organisers) AS (
  SELECT id, "createdAt", "createdById", NULL::text, NULL::text[], false FROM "StandingLink" WHERE "revokedAt" IS NULL
  UNION ALL
  SELECT link.id, link."createdAt", NULL, p."eventId", ARRAY['people', 'notices'], false
  FROM "PersonalLink" link JOIN "Participation" p ON p.id = link."participationId" WHERE link."revokedAt" IS NULL AND link."standingLinkId" IS NULL
  UNION ALL
  SELECT id, "createdAt", "createdById", "subjectId", ARRAY['meetings'], kind <> 'EVENT' FROM "FeedLink" WHERE "revokedAt" IS NULL
  UNION ALL
  SELECT id, "createdAt", (SELECT min("actorId") FROM "AuditEntry" WHERE "subjectKind" = 'device' AND "subjectId" = d.id AND action = 'device.create'),
    NULL, NULL, false
  FROM "DoorDevice" d WHERE "userId" IS NULL AND "endedAt" IS NULL
  UNION ALL
  SELECT id, NULL, NULL, NULL, NULL, false FROM "Screen"
  UNION ALL
  SELECT "linkId", NULL, NULL, NULL, NULL, true FROM "Neighbour" WHERE "linkId" IS NOT NULL
  UNION ALL
  SELECT id, NULL, "askedById", NULL, NULL, true FROM "TimeRequest"
)
INSERT INTO "KnownLink" ("userId", "linkId")
SELECT u.id, live.id FROM live CROSS JOIN "User" u
LEFT JOIN "EventMember" m ON m."userId" = u.id AND m."eventId" = live."eventId"
WHERE u.id = live.maker OR (coalesce(live.made < u."disabledAt", true) AND (u.role = 'ADMINISTRATOR'
  OR (u.role = 'ORGANISER' AND (live.organisers OR m.id IS NOT NULL)) OR (u.role = 'CLERK' AND m.areas && live.areas)));
