import { asOwner } from "../database"

/**
 * Keeps every row of the database as it is. Returns what puts all of them back, which takes a small part of the time that writing
 * them through the stores does.
 */
export async function keepRows(): Promise<() => Promise<unknown>> {
  const tables = (await asOwner(`
    SELECT quote_ident(table_name) AS name, string_agg(quote_ident(column_name), ', ') AS columns
    FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
    WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND table_name NOT LIKE '\\_%' AND is_generated = 'NEVER'
    GROUP BY 1`)) as { name: string; columns: string }[]
  const copies = tables.map(({ name, columns }) => `CREATE TABLE kept.${name} AS SELECT ${columns} FROM ${name}`)
  await asOwner(`DROP SCHEMA IF EXISTS kept CASCADE; CREATE SCHEMA kept; ${copies.join("; ")}`)
  const filled = await asOwner(
    tables.map(({ name }, at) => `SELECT ${at} AS at WHERE EXISTS (SELECT FROM ${name})`).join(" UNION ALL "),
  )
  const steps = [
    // A replica runs no triggers, and checks no foreign keys.
    "SET session_replication_role = replica",
    ...tables.map(({ name }) => `DELETE FROM ${name}`),
    ...filled
      .map(({ at }) => tables[at as number])
      .map(({ name, columns }) => `INSERT INTO ${name} (${columns}) OVERRIDING SYSTEM VALUE TABLE kept.${name}`),
  ]
  return () => asOwner(steps.join("; "))
}
