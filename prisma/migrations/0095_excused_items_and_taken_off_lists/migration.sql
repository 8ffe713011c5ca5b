ALTER TABLE "FollowUpCircular" ADD COLUMN "excusedIds" TEXT[] DEFAULT ARRAY[]::TEXT[];

-- These archives list somebody who was taken off the meeting as an auditor, so they ask to be gathered again.
UPDATE "Archive" archive SET revision = -1 WHERE "madeAt" IS NOT NULL AND EXISTS (
  SELECT FROM "Participation" place JOIN "Event" small ON small.id = place."eventId"
    JOIN "NoticeRecipient" copy ON copy."participationId" = place.id JOIN "Notice" notice ON notice.id = copy."noticeId" AND notice.kind = 'PUBLISHED'
  WHERE small.id = archive."eventId" AND small.kind = 'meeting' AND place.category = 'AUDITOR');
