-- Whoever got a message outside an event was put on the office's list as staff. Those who do not work there become its guests.
UPDATE "Participation" p SET category = 'INVITED'
WHERE p."eventId" = '00000000-0000-7000-8000-0000000ff1ce' AND p.category = 'STAFF'
  AND NOT EXISTS (SELECT 1 FROM "DutyMember" WHERE "participationId" = p.id)
  -- Both sides of a swap hold a shift.
  AND NOT EXISTS (SELECT 1 FROM "DutyShift" WHERE "holderId" = p.id)
  AND NOT EXISTS (SELECT 1 FROM "DutyLeave" WHERE "participationId" = p.id)
  AND NOT EXISTS (SELECT 1 FROM "Task" WHERE p.id IN ("ownerId", "backupId"))
  AND NOT EXISTS (SELECT 1 FROM "TaskHelper" WHERE "participationId" = p.id)
  AND NOT EXISTS (SELECT 1 FROM "AreaLead" WHERE p.id IN ("ownerId", "backupId"))
  AND NOT EXISTS (SELECT 1 FROM "ContingencyPlan" WHERE p.id IN ("ownerId", "backupId"))
  AND NOT EXISTS (SELECT 1 FROM "User" WHERE "personId" = p."personId")
  AND NOT EXISTS (
    SELECT 1 FROM "BodyMember" m JOIN "Body" b ON b.id = m."bodyId" WHERE m."personId" = p."personId" AND b.kind = 'staff');
