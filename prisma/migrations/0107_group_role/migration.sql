-- AlterTable
ALTER TABLE "Participation" ADD COLUMN     "groupRole" TEXT;

CREATE FUNCTION group_role_of(duty text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN duty IN ('团长', '代表团团长') THEN 'HEAD' WHEN duty LIKE '%副团长' THEN 'DEPUTY_HEAD' END
$$;

UPDATE "Participation" SET "groupRole" = group_role_of(duty) WHERE group_role_of(duty) IS NOT NULL;

-- A duty is read when it is written. A role that somebody has chosen stays.
CREATE FUNCTION read_group_role() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW."groupRole" IS NULL OR (TG_OP = 'UPDATE' AND NEW."groupRole" = OLD."groupRole" AND OLD."groupRole" = group_role_of(OLD.duty)) THEN
    NEW."groupRole" := group_role_of(NEW.duty);
  END IF;
  RETURN NEW;
END $$;

CREATE TRIGGER read_group_role BEFORE INSERT OR UPDATE OF duty, "groupRole" ON "Participation"
  FOR EACH ROW EXECUTE FUNCTION read_group_role();
