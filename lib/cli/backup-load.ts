import { createHash } from "node:crypto"
import { once } from "node:events"
import { finished } from "node:stream/promises"
import type { Client } from "pg"
import { type CopyStreamQuery, from as copyFrom } from "pg-copy-streams"
import { type Header, readBackup, verifyBackup } from "@/lib/platform/backup/file"
import type { BackupFile } from "@/lib/platform/backup/seal"
import { copyOut, tablesOf } from "@/lib/platform/backup/write"
import { migrate } from "@/lib/platform/migrate"
import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { knownMigrations, refuseNewerBackup } from "@/lib/platform/schema-version"

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`

export async function isEmpty(client: Client): Promise<boolean> {
  for (const { name } of await tablesOf(client)) {
    // Every database without accounts has a claim link, so it does not count as data.
    if (name === "ClaimToken") continue
    if ((await client.query(`SELECT 1 FROM ${quoted(name)} LIMIT 1`)).rowCount) return false
  }
  return true
}

type How = {
  /** Replace what the database holds. */
  readonly force?: boolean
  /** Read everything back and compare it with the backup. */
  readonly compare?: boolean
  /** Runs before the data of a database is replaced. When it throws, nothing is changed. */
  readonly beforeReplacing?: () => Promise<void>
  /** The same for an empty database too, and last of all. */
  readonly beforeWriting?: (header: Header) => Promise<void>
}

/**
 * Replaces the contents of the database with a backup in one transaction. Verifies all checksums first. Refuses a
 * database that is not empty unless forced. A backup with a newer schema is refused. One with an older schema is
 * migrated, which takes several transactions: the tables are dropped first.
 */
export async function loadBackup(databaseUrl: string, from: BackupFile, how: How = {}): Promise<Header> {
  const header = await verifyBackup(from)
  refuseNewerBackup(header.schema, knownMigrations())
  const older = header.schema !== knownMigrations().at(-1)
  await withClient(databaseUrl, async (client) => {
    const empty = await isEmpty(client)
    if (!empty && !how.force) {
      throw new LauncherError(
        "数据库已有内容。如需以备份替换，请加 --force。",
        "The database holds data. Add --force to replace it with the backup.",
      )
    }
    if (!empty) await how.beforeReplacing?.()
    await how.beforeWriting?.(header)
    // Tables of an older schema must be created first, outside the transaction.
    if (older) await client.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
  })
  await migrate(databaseUrl, older ? header.schema : undefined)
  await withClient(databaseUrl, (client) => load(client, from, header, how.compare ?? false))
  await migrate(databaseUrl)
  // Somebody may have signed out, or been signed out, since the backup was made.
  await withClient(databaseUrl, (client) => client.query('DELETE FROM "Session"'))
  return header
}

/** A time in COPY's text format, with its offset. */
const TIME_CELL = /\t\d{4}-\d\d-\d\d \d\d:\d\d:[\d.]{2,9}([+-]\d\d(?::\d\d)?)[\t\n]/

async function load(client: Client, from: BackupFile, header: Header, compare: boolean): Promise<void> {
  await client.query("BEGIN")
  // The backup has its own record of changes, to which the triggers must not add.
  await client.query("SET LOCAL huiwu.restoring = 'on'")
  const foreign = await foreignKeys(client)
  const names = (await tablesOf(client)).map(({ name }) => quoted(name))
  await client.query(`TRUNCATE ${names.join(", ")}`)
  // Tables are loaded in the order of their names, so foreign keys are restored and checked at the end.
  for (const { table, name } of foreign) await client.query(`ALTER TABLE ${table} DROP CONSTRAINT ${name}`)
  let current: { name: string; stream: CopyStreamQuery } | null = null
  let offset: string | undefined
  const close = async (): Promise<void> => {
    if (!current) return
    current.stream.end()
    await finished(current.stream)
    current = null
  }
  await readBackup(
    from,
    async () => undefined,
    async (table, piece) => {
      if (compare) offset ??= TIME_CELL.exec(piece.toString("latin1"))?.[1]
      if (current?.name !== table.name) {
        await close()
        const columns = table.columns.map(quoted).join(", ")
        current = {
          name: table.name,
          stream: client.query(copyFrom(`COPY ${quoted(table.name)} (${columns}) FROM STDIN`)),
        }
      }
      if (current && !current.stream.write(Buffer.from(piece))) await once(current.stream, "drain")
    },
  )
  await close()
  for (const { table, name, definition } of foreign)
    await client.query(`ALTER TABLE ${table} ADD CONSTRAINT ${name} ${definition}`)
  for (const { name, value, called } of header.sequences) {
    await client.query("SELECT setval($1::regclass, $2::bigint, $3)", [quoted(name), value, called])
  }
  await sameCounts(client, header)
  if (compare) await sameContents(client, header, offset ?? "+00")
  await client.query("COMMIT")
}

async function foreignKeys(client: Client): Promise<{ table: string; name: string; definition: string }[]> {
  const { rows } = await client.query<{ table: string; name: string; definition: string }>(
    `SELECT conrelid::regclass::text AS table, quote_ident(conname) AS name, pg_get_constraintdef(oid) AS definition
     FROM pg_constraint WHERE contype = 'f' AND connamespace = 'public'::regnamespace`,
  )
  return rows
}

async function sameCounts(client: Client, header: Header): Promise<void> {
  for (const table of header.tables) {
    const { rows } = await client.query<{ rows: string }>(`SELECT count(*) AS rows FROM ${quoted(table.name)}`)
    if (Number(rows[0]?.rows) !== table.rows)
      throw new Error(`${table.name}: ${rows[0]?.rows} rows instead of ${table.rows}`)
  }
}

async function sameContents(client: Client, header: Header, offset: string): Promise<void> {
  // Releases before 0.5.0 wrote the times of a backup in the server's zone.
  await client.query(`SET LOCAL TIME ZONE INTERVAL '${offset.padEnd(6, ":00")}' HOUR TO MINUTE`)
  // A scan that starts where another one is would give the rows in another order.
  await client.query("SET LOCAL synchronize_seqscans = off")
  for (const table of header.tables) {
    const sum = createHash("sha256")
    for await (const piece of client.query(copyOut(table))) sum.update(piece as Buffer)
    if (sum.digest("hex") !== table.sha256) throw new Error(`${table.name}: other contents than in the backup`)
  }
}
