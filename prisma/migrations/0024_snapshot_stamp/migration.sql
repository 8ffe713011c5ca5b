-- AlterTable
ALTER TABLE "PlanVersion" ADD COLUMN     "snapshotStamp" UUID NOT NULL DEFAULT gen_random_uuid();

CREATE FUNCTION renew_snapshot_stamp() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW."snapshotStamp" := gen_random_uuid();
  RETURN NEW;
END $$;

CREATE TRIGGER snapshot_stamp BEFORE UPDATE OF snapshot ON "PlanVersion"
  FOR EACH ROW EXECUTE FUNCTION renew_snapshot_stamp();
