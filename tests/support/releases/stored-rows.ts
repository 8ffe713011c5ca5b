import { text } from "node:stream/consumers"
import { Client } from "pg"
import { to as copyTo } from "pg-copy-streams"
import { readBackup, type TableInfo, verifyBackup } from "@/lib/platform/backup/file"
import type { BackupFile } from "@/lib/platform/backup/seal"
import { isRewrittenSince, migratedSince } from "./migrated"
import { backupOf, releasesAfter } from "./recorded"

/** Instants are written in the zone of the server, which differs from one to the next. */
const cellsOf = (copied: string): string[][] =>
  copied
    .split("\n")
    .slice(0, -1)
    .map((line) =>
      line
        .split("\t")
        .map((cell) => (/^\d{4}-\d\d-\d\d [\d:.]+[+-][\d:]+$/.test(cell) ? new Date(cell).toISOString() : cell)),
    )

async function lostOf(client: Client, { name, columns }: TableInfo, copied: string, schema: string): Promise<string[]> {
  const migrated = migratedSince(schema)
  if (migrated[`${name}.*`] === null) return []
  const kept = columns.filter((column) => migrated[`${name}.${column}`] !== null)
  const values = kept.map((column) => migrated[`${name}.${column}`] ?? `t."${column}"`)
  const now = await text(client.query(copyTo(`COPY (SELECT ${values.join(", ")} FROM "${name}" t) TO STDOUT`))).then(
    cellsOf,
    String,
  )
  if (typeof now === "string") return [`${name}: ${now}`]
  return cellsOf(copied).flatMap((all) => {
    const row = kept.map((column) => all[columns.indexOf(column)])
    const changed = now.map((other) =>
      kept.filter((_, at) => other[at] !== row[at] && !isRewrittenSince(schema, row[at])),
    )
    const [nearest = kept] = changed.sort((a, b) => a.length - b.length)
    return nearest.map((column) => `${name}.${column} was ${row[kept.indexOf(column)]?.slice(0, 200)}`)
  })
}

/** Compares every cell of a back-up with the database. Returns the tables that it read, and the values that are not there. */
export async function compareWithBackup(
  url: string,
  from: BackupFile,
): Promise<{ tables: TableInfo[]; lost: string[] }> {
  const pieces = new Map<string, Buffer[]>()
  const { tables, schema } = await readBackup(
    from,
    async () => undefined,
    async ({ name }, piece) => void pieces.set(name, [...(pieces.get(name) ?? []), Buffer.from(piece)]),
  )
  const client = new Client({ connectionString: url })
  await client.connect()
  try {
    const lost: string[] = []
    // A restore signs everybody out.
    for (const table of tables.filter(({ name }) => name !== "Session"))
      lost.push(...(await lostOf(client, table, Buffer.concat(pieces.get(table.name) ?? []).toString(), schema)))
    return { tables, lost: [...new Set(lost)] }
  } finally {
    await client.end()
  }
}

/** `RowChange` has rows only within a transaction, and no release after c8b65e88 writes to `CarChange`. */
const NEVER_FILLED = ["RowChange", "CarChange"]

/** The names of the tables that the release could have filled, and that are empty in all its back-ups. */
export async function unfilled(release: string): Promise<string[]> {
  const spared = releasesAfter("c8b65e88").includes(release) ? NEVER_FILLED : []
  const prefixes = releasesAfter("36f3aca5a").includes(release) ? (["", "assembly-"] as const) : ([""] as const)
  const headers = await Promise.all(prefixes.map((prefix) => verifyBackup(backupOf(release, prefix))))
  const tables = headers.flatMap((header) => header.tables)
  const filled = new Set([...spared, ...tables.filter(({ rows }) => rows > 0).map(({ name }) => name)])
  return [...new Set(tables.map(({ name }) => name))].filter((name) => !filled.has(name))
}
