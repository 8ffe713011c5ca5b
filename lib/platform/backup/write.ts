import { createCipheriv, createDecipheriv, createHash, randomBytes } from "node:crypto"
import { createReadStream, createWriteStream } from "node:fs"
import { mkdtemp, open, rename, rm } from "node:fs/promises"
import path from "node:path"
import { Transform } from "node:stream"
import { pipeline } from "node:stream/promises"
import { createGzip } from "node:zlib"
import type { Client } from "pg"
import { type CopyToStreamQuery, to as copyTo } from "pg-copy-streams"
import { connect } from "../postgres/connection"
import { appliedMigrations } from "../schema-version"
import type { Header, TableInfo } from "./file"
import { type Key, seal } from "./seal"
import { resolveBackupTarget } from "./target"

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`

/** The tables of the product (without the migration history) with their columns, by name. */
export async function tablesOf(client: Client): Promise<{ name: string; columns: string[] }[]> {
  const { rows } = await client.query<{ name: string; columns: string[] }>(`
    SELECT c.relname AS name, array_agg(a.attname::text ORDER BY a.attnum) AS columns
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
    WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relnamespace = 'public'::regnamespace
      AND c.relname <> '_prisma_migrations'
    GROUP BY c.relname ORDER BY c.relname`)
  return rows
}

/** The query that gives the contents of a table as they stand in a backup. */
export const copyOut = (table: { name: string; columns: readonly string[] }): CopyToStreamQuery =>
  copyTo(`COPY ${quoted(table.name)} (${table.columns.map(quoted).join(", ")}) TO STDOUT`)

async function sequencesOf(client: Client): Promise<Header["sequences"]> {
  const { rows } = await client.query<{ name: string }>(
    "SELECT relname AS name FROM pg_class WHERE relkind = 'S' AND relnamespace = 'public'::regnamespace ORDER BY 1",
  )
  const sequences: Header["sequences"] = []
  for (const { name } of rows) {
    const at = await client.query<{ value: string; called: boolean }>(
      `SELECT last_value::text AS value, is_called AS called FROM ${quoted(name)}`,
    )
    const row = at.rows[0]
    if (row) sequences.push({ name, ...row })
  }
  return sequences
}

/** A temporary file that only this process can read: a killed back-up leaves nothing legible behind. */
type Spool = { readonly file: string; readonly key: Buffer }
/** Each file has a key of its own, so the counter may start at zero. */
const IV = Buffer.alloc(16)

/** Copies one table to a temporary file, counting rows and computing the checksum. */
async function spool(client: Client, table: { name: string; columns: string[] }, to: Spool): Promise<TableInfo> {
  const sum = createHash("sha256")
  let bytes = 0
  const meter = new Transform({
    transform(piece: Buffer, _encoding, done) {
      sum.update(piece)
      bytes += piece.length
      done(null, piece)
    },
  })
  const query = copyOut(table)
  const stream = client.query(query)
  const cipher = createCipheriv("aes-256-ctr", to.key, IV)
  await pipeline(stream, meter, cipher, createWriteStream(to.file, { mode: 0o600 }))
  return { ...table, rows: query.rowCount, bytes, sha256: sum.digest("hex") }
}

type About = { readonly version: string; readonly madeAt: Date; readonly key: Key }

/**
 * Writes a consistent copy of the database to `file` (mode 0600), as seen by one REPEATABLE READ transaction, while
 * others continue to work. The file gets its name only when it is complete and on disk, and replaces nothing but an
 * earlier backup or an empty file.
 */
export async function writeBackup(databaseUrl: string, file: string, about: About): Promise<Header> {
  const spools = new Map<string, Spool>()
  const folder = await mkdtemp(path.join(path.dirname(await resolveBackupTarget(file)), ".huiwu-backup-"))
  let client: Client | undefined
  try {
    client = await connect(databaseUrl)
    await client.query("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
    const { applied } = await appliedMigrations(client)
    const tables: TableInfo[] = []
    for (const table of await tablesOf(client)) {
      const to = { file: path.join(folder, table.name), key: randomBytes(32) }
      spools.set(table.name, to)
      tables.push(await spool(client, table, to))
    }
    const sequences = await sequencesOf(client)
    await client.query("COMMIT")
    const header: Header = {
      format: "huiwu-backup-1",
      madeAt: about.madeAt.toISOString(),
      version: about.version,
      schema: applied.at(-1) ?? "",
      tables,
      sequences,
    }
    const whole = path.join(folder, "whole")
    const packed = pieces(header, spools)
    const out = createWriteStream(whole, { mode: 0o600 })
    if (about.key === null) await pipeline(packed, createGzip(), out)
    else await pipeline(packed, createGzip(), seal(about.key), out)
    // Windows flushes only a file that is open for writing.
    const handle = await open(whole, "r+")
    await handle.sync().finally(() => handle.close())
    // Checked again, because a large backup takes minutes.
    await rename(whole, await resolveBackupTarget(file))
    return header
  } finally {
    await client?.end()
    await rm(folder, { recursive: true, force: true })
  }
}

async function* pieces(header: Header, spools: ReadonlyMap<string, Spool>): AsyncGenerator<Buffer> {
  yield Buffer.from(`${JSON.stringify(header)}\n`)
  for (const { file, key } of spools.values()) {
    const decipher = createDecipheriv("aes-256-ctr", key, IV)
    for await (const piece of createReadStream(file)) yield decipher.update(piece as Buffer)
  }
}
