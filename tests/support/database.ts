import { afterAll, afterEach, beforeAll, beforeEach, expect, inject } from "vitest"
import { fieldsWithoutWords } from "./audit-words"
import { forgetCaches } from "./forget-database"
import { ask } from "./whole-state"
import { emptyWorkerDatabase, type WorkerDatabase } from "./worker-database"

const AUDITED = 'SELECT DISTINCT before, after FROM "AuditEntry"'

let made: WorkerDatabase | undefined

/** The database of `freshDatabase`, while the product is using it. */
export const currentDatabase = (): WorkerDatabase | undefined =>
  made?.programUrl === process.env.DATABASE_URL ? made : undefined

/** Runs SQL with the rights of the database's owner: the program itself may not empty tables or touch the audit log. */
export const asOwner = (sql: string): Promise<Record<string, unknown>[]> => {
  if (!made) throw new Error("call freshDatabase() at the top of the file")
  return ask(made.url, sql)
}

/**
 * Deletes all rows of these tables and of every table that refers to them; without names, of all tables. TRUNCATE would make new
 * files for each table and index, which takes many times as long. A replica runs no triggers.
 */
export const emptyTables = (...names: string[]): Promise<unknown> =>
  asOwner(`
    SET session_replication_role = replica;
    DO $$ DECLARE one regclass; BEGIN
      FOR one IN WITH RECURSIVE emptied AS (
        SELECT oid FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace
          AND ${names.length > 0 ? `oid IN (${names.map((name) => `'"${name}"'::regclass`)})` : "relname NOT LIKE '\\_%'"}
        UNION SELECT conrelid FROM pg_constraint JOIN emptied ON confrelid = emptied.oid
      ) SELECT oid FROM emptied WHERE pg_relation_size(oid) > 0 LOOP
        EXECUTE format('DELETE FROM %s', one);
      END LOOP;
    END $$`)

/**
 * A migrated, empty database for this test file: call it at the top of the file (it registers beforeAll and afterAll).
 * Sets DATABASE_URL, with the rights the program has when it serves, so that queries and stores use it.
 * `reuse: false` is for tests that read PostgreSQL's counters, which would include earlier files.
 * Fails when the tests have written an audit field that the log's page would not show.
 */
export function freshDatabase({ forEachTest = false, reuse = true } = {}): void {
  const before: (work: () => Promise<void>) => void = forEachTest ? beforeEach : beforeAll
  const after: typeof before = forEachTest ? afterEach : afterAll
  before(async () => {
    made = await emptyWorkerDatabase(inject("databaseServer"), { reuse })
    // A cached fixture has the same ids in each test.
    forgetCaches()
    process.env.DATABASE_URL = made.programUrl
  })
  after(async () => {
    delete process.env.DATABASE_URL
    const entries = await asOwner(AUDITED)
    const hidden = new Set(entries.flatMap(({ before, after }) => fieldsWithoutWords(before, after)))
    expect([...hidden], "audit fields without a word").toEqual([])
  })
}
