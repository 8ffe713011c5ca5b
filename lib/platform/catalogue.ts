import type { Tx } from "./db"

/** Columns of `table` that refer to `targetColumns` of `target`, and what the database does when that row is deleted. */
export type ForeignKey = {
  readonly table: string
  readonly columns: readonly string[]
  readonly target: string
  readonly targetColumns: readonly string[]
  readonly onDelete: "cascade" | "clear" | "refuse"
}

/** `columns`: those that can be written. `key`: the primary key. */
export type TableShape = { readonly name: string; readonly columns: readonly string[]; readonly key: readonly string[] }

export type Catalogue = {
  readonly tables: ReadonlyMap<string, TableShape>
  readonly foreignKeys: readonly ForeignKey[]
}

const namesOf = (table: string, numbers: string): string => `ARRAY(
  SELECT attname::text FROM unnest(${numbers}) WITH ORDINALITY AS listed (number, place)
  JOIN pg_attribute ON attrelid = ${table} AND attnum = listed.number ORDER BY place)`

/** The tables and foreign keys as the database has them. */
export async function catalogueOf(tx: Tx): Promise<Catalogue> {
  const tables = await tx.$queryRawUnsafe<TableShape[]>(`
    SELECT relname::text AS name, ${namesOf("conrelid", "conkey")} AS key,
      ARRAY(SELECT attname::text FROM pg_attribute
        WHERE attrelid = conrelid AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum) AS columns
    FROM pg_constraint JOIN pg_class ON pg_class.oid = conrelid
    WHERE contype = 'p' AND connamespace = 'public'::regnamespace`)
  const foreignKeys = await tx.$queryRawUnsafe<ForeignKey[]>(`
    SELECT source.relname::text AS "table", ${namesOf("conrelid", "conkey")} AS columns,
      target.relname::text AS target, ${namesOf("confrelid", "confkey")} AS "targetColumns",
      CASE confdeltype WHEN 'c' THEN 'cascade' WHEN 'n' THEN 'clear' ELSE 'refuse' END AS "onDelete"
    FROM pg_constraint JOIN pg_class source ON source.oid = conrelid JOIN pg_class target ON target.oid = confrelid
    WHERE contype = 'f' AND connamespace = 'public'::regnamespace ORDER BY conname`)
  return { tables: new Map(tables.map((table) => [table.name, table])), foreignKeys }
}

/** The primary keys of these tables. */
export async function keysOf(tx: Tx, names: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
  const found = await tx.$queryRawUnsafe<{ name: string; key: string[] }[]>(
    `SELECT name, ${namesOf("conrelid", "conkey")} AS key
    FROM unnest($1::text[]) name JOIN pg_constraint ON conrelid = quote_ident(name)::regclass AND contype = 'p'`,
    [...new Set(names)],
  )
  return new Map(found.map(({ name, key }) => [name, key]))
}

/** `"a", "b"`, or with an alias `kept."a", kept."b"`. Only for names from the catalogue. */
export const quotedNames = (names: readonly string[], alias = ""): string =>
  names.map((name) => `${alias && `${alias}.`}"${name}"`).join(", ")
