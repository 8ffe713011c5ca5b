import type { Client } from "pg"
import { expect } from "vitest"
import { officeProfile } from "@/lib/kernel/office-profile"
import { currentDatabase } from "./database"
import { listUsedTables } from "./worker-database"

/** SQL that puts the present rows and sequence values into an empty database. */
async function dumpRows(owner: Client): Promise<string> {
  const script: string[] = []
  for (const table of await listUsedTables(owner)) {
    const { rows } = await owner.query(`
      SELECT quote_literal(ARRAY(SELECT whole FROM ${table} whole)) AS data, string_agg(quote_ident(attname), ',') AS columns
      FROM pg_attribute WHERE attrelid = '${table}'::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = ''`)
    const { data, columns } = rows[0]
    script.push(`INSERT INTO ${table} (${columns}) SELECT ${columns} FROM unnest(${data}::${table}[])`)
  }
  const { rows } = await owner.query(`
    SELECT format('SELECT setval(%L, %s)', quote_ident(sequencename), last_value) AS sql FROM pg_sequences WHERE last_value > 0`)
  return [...script, ...rows.map(({ sql }) => sql)].join(";")
}

/**
 * Builds a fixture once in a file, and gives later tests that start empty a copy of its rows. `build` must change only the database,
 * and tests must not change what it returns. With arguments, other settings or rows in the database, it is built as usual.
 */
export function cachedFixture<A extends unknown[], T>(build: (...args: A) => Promise<T>): (...args: A) => Promise<T> {
  let cached: { key: string; rows: string; value: T } | undefined
  return async (...args) => {
    const owner = currentDatabase()?.owner
    if (!owner || args.length > 0 || (await listUsedTables(owner)).length > 0) return build(...args)
    const key = JSON.stringify([expect.getState().testPath, officeProfile(), Object.entries(process.env).sort()])
    if (cached?.key === key) await owner.query(cached.rows)
    else cached = { key, value: await build(...args), rows: await dumpRows(owner) }
    return cached.value
  }
}
