import type { Client } from "pg"
import { connect } from "@/lib/platform/postgres/connection"
import { cloneDatabase, TEMPLATE, type TestDatabase } from "./clone-database"

/** `catalogue` is the fingerprint that the database had when it was last empty. */
export type WorkerDatabase = TestDatabase & { readonly owner: Client; catalogue: string }

// On the global object, because some files reset their modules.
const worker = globalThis as typeof globalThis & { huiwuWorkerDatabase?: WorkerDatabase }

const CATALOGUES = "class attribute attrdef constraint trigger proc namespace statistic db_role_setting".split(" ")

/** Changes with any DDL, GRANT or ANALYZE, because each writes new versions of catalogue rows. */
async function readCatalogue(owner: Client): Promise<string> {
  const sums = CATALOGUES.map((name) => `(SELECT sum(xmin::text::bigint) FROM pg_${name})`)
  return (await owner.query(`SELECT concat_ws(' ', ${sums}) AS sums`)).rows[0].sums
}

/** Connections that a test has left in the middle of something. */
const BUSY = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()
  AND (state <> 'idle' OR pid IN (SELECT pid FROM pg_locks))`

/** The quoted names of the tables that were written to since the database was last empty. */
export async function listUsedTables(owner: Client): Promise<string[]> {
  const { rows } = await owner.query<{ name: string }>(`
    SELECT oid::regclass::text AS name FROM pg_class
    WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace AND relname NOT LIKE '\\_%' AND pg_relation_size(oid) > 0`)
  return rows.map(({ name }) => name)
}

/**
 * Makes the database like a new copy, or returns false. VACUUM frees the pages, so the order of rows does not depend on earlier
 * tests. It also tells the planner that the tables are empty, which would give large tests bad plans, so that is taken back.
 */
async function reset(database: WorkerDatabase): Promise<boolean> {
  const { owner } = database
  if ((await owner.query(BUSY)).rowCount !== 0 || (await readCatalogue(owner)) !== database.catalogue) return false
  const tables = await listUsedTables(owner)
  if (tables.length > 0) {
    await owner.query(tables.map((name) => `DELETE FROM ${name}`).join(";"))
    await owner.query(`VACUUM ${tables}`)
    await owner.query("UPDATE pg_class SET reltuples = -1 WHERE oid = ANY($1::regclass[])", [tables])
  }
  await owner.query("SELECT setval(seqrelid, seqstart, false) FROM pg_sequence")
  database.catalogue = await readCatalogue(owner)
  return (await listUsedTables(owner)).length === 0
}

/**
 * This worker's database, migrated and empty. It is reused where possible, because new connections must load the catalogue and
 * prepare their statements again. It is replaced after a test has changed the schema or ended its connections.
 */
export async function emptyWorkerDatabase(server: string, { reuse }: { reuse: boolean }): Promise<WorkerDatabase> {
  const last = worker.huiwuWorkerDatabase
  if (last && reuse && (await reset(last).catch(() => false))) return last
  await last?.owner.end()
  // Under the same name as the last one, so that the process keeps its client, and the client its compiled queries.
  const copy = await cloneDatabase(server, `t_${process.pid}`, TEMPLATE)
  // A replica runs no triggers, and checks no foreign keys.
  const owner = await connect(copy.url, { options: "-c session_replication_role=replica" })
  worker.huiwuWorkerDatabase = { ...copy, owner, catalogue: await readCatalogue(owner) }
  return worker.huiwuWorkerDatabase
}
