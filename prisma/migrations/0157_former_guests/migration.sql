-- Set for a guest who was taken off a visit, and is kept only until they have been told.
ALTER TABLE "Person" ADD COLUMN "leftVisitAt" TIMESTAMPTZ(3);
