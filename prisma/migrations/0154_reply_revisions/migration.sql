-- The latest unbroken run of draft revisions that came from attendees' own replies. Earlier revisions count as edits.
ALTER TABLE "Event"
  ADD COLUMN "repliesAfter" INTEGER NOT NULL DEFAULT 0,
  ADD COLUMN "repliesThrough" INTEGER NOT NULL DEFAULT 0;
