import { db } from "@/lib/platform/db"
import { asOwner } from "../database"

export type KeptRows = {
  /** The tables whose rows differ from the kept ones. */
  readonly changedTables: () => Promise<string[]>
  /** The tables that were written to and hold this text. */
  readonly tablesWith: (text: string) => Promise<string[]>
  /** Puts all rows back, which takes a small part of the time that writing them through the stores does. */
  readonly restore: () => Promise<void>
}

/**
 * A trigger on every table notes each statement that writes to it, so only those tables need to be compared and put back. A statement
 * that is rolled back takes its note with it.
 */
const KEEP = `
  CREATE SCHEMA kept;
  CREATE TABLE kept._written (name text);
  CREATE TABLE kept._tables AS
    SELECT table_name::text AS name, string_agg(quote_ident(column_name), ', ') AS columns
    FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
    WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND table_name NOT LIKE '\\_%' AND is_generated = 'NEVER'
    GROUP BY 1;

  CREATE FUNCTION kept.note() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
    BEGIN INSERT INTO kept._written VALUES (TG_TABLE_NAME); RETURN NULL; END $$;

  DO $$ DECLARE one record; BEGIN
    FOR one IN TABLE kept._tables LOOP
      EXECUTE format('CREATE TABLE kept.%I AS SELECT %s FROM %1$I', one.name, one.columns);
      EXECUTE format('CREATE TRIGGER kept_note BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %I EXECUTE FUNCTION kept.note()', one.name);
    END LOOP;
  END $$;

  CREATE FUNCTION kept.changed() RETURNS SETOF text LANGUAGE plpgsql AS $$ DECLARE one record; differs boolean; BEGIN
    FOR one IN SELECT * FROM kept._tables WHERE name IN (TABLE kept._written) ORDER BY name LOOP
      EXECUTE format(
        'SELECT ARRAY(SELECT ROW(%2$s)::text FROM %1$I ORDER BY 1) <> ARRAY(SELECT ROW(%2$s)::text FROM kept.%1$I ORDER BY 1)',
        one.name, one.columns) INTO differs;
      IF differs THEN RETURN NEXT one.name; END IF;
    END LOOP;
  END $$;

  CREATE FUNCTION kept.holding(wanted text) RETURNS SETOF text LANGUAGE plpgsql SECURITY DEFINER AS $$ DECLARE one text; holds boolean; BEGIN
    FOR one IN SELECT DISTINCT name FROM kept._written LOOP
      EXECUTE format('SELECT EXISTS (SELECT FROM %I held WHERE strpos(held::text, $1) > 0)', one) INTO holds USING wanted;
      IF holds THEN RETURN NEXT one; END IF;
    END LOOP;
  END $$;

  -- A replica runs no triggers, and checks no foreign keys.
  CREATE FUNCTION kept.restore() RETURNS void LANGUAGE plpgsql SET session_replication_role = replica AS $$ DECLARE one record; BEGIN
    FOR one IN SELECT * FROM kept._tables WHERE name IN (TABLE kept._written) LOOP
      EXECUTE format('DELETE FROM %1$I; INSERT INTO %1$I (%2$s) OVERRIDING SYSTEM VALUE TABLE kept.%1$I', one.name, one.columns);
    END LOOP;
    DELETE FROM kept._written;
  END $$;

  ALTER FUNCTION kept.changed SECURITY DEFINER;
  ALTER FUNCTION kept.restore SECURITY DEFINER;
  GRANT USAGE ON SCHEMA kept TO PUBLIC`

/** Keeps every row of the database as it is. */
export async function keepRows(): Promise<KeptRows> {
  await asOwner(KEEP)
  return {
    changedTables: async () =>
      (await db().$queryRaw<{ changed: string }[]>`SELECT kept.changed()`).map(({ changed }) => changed),
    tablesWith: async (text) =>
      (await db().$queryRaw<{ holding: string }[]>`SELECT kept.holding(${text})`).map(({ holding }) => holding),
    restore: async () => void (await db().$executeRaw`SELECT kept.restore()`),
  }
}
