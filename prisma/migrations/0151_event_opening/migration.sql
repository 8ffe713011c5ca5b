-- AlterTable
ALTER TABLE "Meeting" ADD COLUMN     "opensEvent" BOOLEAN NOT NULL DEFAULT false;


-- The opening is proposed as for a new session (proposeOpensEvent). No published plan holds the mark, so nothing becomes unpublished.
-- No client of the API is to see this as an edit.
SET LOCAL huiwu.restoring = 'on';
UPDATE "Meeting" SET "opensEvent" = true
WHERE kind NOT IN ('REGISTRATION', 'PREPARATORY') AND (
  title ~ '开幕(式|会|大会|典礼|致辞)?($|[ ）):：（(、，暨及与和])' AND title !~ '彩排|预演|演练|筹备'
  OR title ~* '^(welcome (and|&) |official |conference )?opening( (plenary|ceremony|keynote|session|remarks|address)){0,3}($| ?[,:(]| (and|&|[-–—]) )'
  OR kind = 'PLENARY' AND title ~ '第[一1]次[全大]');
