-- A unit's link after its last name could only be read up to schema 0103, and has since been able to replace attendees.
-- UNIT_RECEIPT is read-only again. A link becomes UNIT_PLACES only if it was issued after this database left schema 0103.
UPDATE "FeedLink" SET kind = 'UNIT_PLACES'
WHERE kind = 'UNIT_RECEIPT' AND "createdAt" <= now()
  AND "createdAt" > (SELECT max(finished_at) FROM _prisma_migrations WHERE migration_name LIKE '0104%');
