import { createHash, randomUUID } from "node:crypto"
import { readFileSync } from "node:fs"
import path from "node:path"
import type { Client } from "pg"
import { enumerated } from "@/lib/kernel/listed"
import { CONVERSIONS } from "./conversions/list"
import { reasonOf } from "./log"
import { connect } from "./postgres/connection"
import { LauncherError } from "./postgres/launcher-error"
import { productRoot } from "./root"
import { appliedMigrations, knownMigrations, unknownMigrations } from "./schema-version"

/** Advisory lock: two processes that start at once on one database migrate one after the other. */
const MIGRATION_LOCK = 4_811_002

export type Migrated = { readonly applied: string[]; readonly schema: string }

/** With LF, whatever line ends the checkout has. */
const sqlOf = (name: string): string =>
  readFileSync(path.join(productRoot(), "prisma/migrations", name, "migration.sql"), "utf8").replaceAll("\r\n", "\n")

const checksumOf = (sql: string): string => createHash("sha256").update(sql).digest("hex")

/** The history as Prisma's own command keeps it, so that `prisma migrate status` can read it. */
const HISTORY = `CREATE TABLE IF NOT EXISTS _prisma_migrations (
  id VARCHAR(36) PRIMARY KEY NOT NULL, checksum VARCHAR(64) NOT NULL, finished_at TIMESTAMPTZ,
  migration_name VARCHAR(255) NOT NULL, logs TEXT, rolled_back_at TIMESTAMPTZ,
  started_at TIMESTAMPTZ NOT NULL DEFAULT now(), applied_steps_count INTEGER NOT NULL DEFAULT 0)`

/**
 * Migrates the database to this version of the code. Works offline and can be repeated. Whoever is killed leaves a
 * migration done or not begun; the next start goes on from there. Throws a LauncherError, without touching anything,
 * when the database is newer than the code. `upTo`: the last migration to apply, for restoring an older backup. `before`
 * runs when a database that is in use is about to change.
 */
export async function migrate(databaseUrl: string, upTo?: string, before?: () => Promise<void>): Promise<Migrated> {
  const gate = await connect(databaseUrl)
  try {
    await gate.query("SELECT pg_advisory_lock($1)", [MIGRATION_LOCK])
    const known = knownMigrations()
    const { applied, failed, checksums } = await appliedMigrations(gate)
    refuseNewer(applied, known)
    if (failed.length > 0) throw halfDone(failed)
    refuseRewritten(checksums, known)
    const wanted = known.filter((name) => !upTo || name <= upTo)
    const missing = wanted.filter((name) => !applied.includes(name))
    if (missing.length > 0 && applied.length > 0) await before?.()
    await gate.query(HISTORY)
    for (const name of missing) await apply(gate, name)
    return { applied: missing, schema: wanted.at(-1) ?? "" }
  } finally {
    await gate.end()
  }
}

/** One migration with its line in the history, in one transaction. */
async function apply(client: Client, name: string): Promise<void> {
  const sql = sqlOf(name)
  try {
    await client.query("BEGIN")
    await client.query(sql)
    await CONVERSIONS[name]?.(client)
    await client.query(
      `INSERT INTO _prisma_migrations (id, checksum, migration_name, finished_at, applied_steps_count)
       VALUES ($1, $2, $3, clock_timestamp(), 1)`,
      [randomUUID(), checksumOf(sql), name],
    )
    await client.query("COMMIT")
  } catch (error) {
    await client.query("ROLLBACK").catch(() => undefined)
    const reason = reasonOf(error)
    throw new LauncherError(
      `数据库升级 ${name} 失败：${reason}。数据保持升级前的状态，排除原因后重新启动即可继续。`,
      `The upgrade ${name} failed: ${reason}. The data is as it was before it; a start goes on once the cause is gone.`,
    )
  }
}

/** Throws when the database has migrations the code does not know. */
export function refuseNewer(applied: readonly string[], known: readonly string[]): void {
  const newer = unknownMigrations(applied, known)
  if (newer.length === 0) return
  throw new LauncherError(
    `数据库版本高于程序（无法识别 ${enumerated(newer)}）。请安装新版程序，或者恢复旧备份。数据未作改动。`,
    `The database is newer than the program (unknown: ${newer.join(", ")}). Install the newer program or restore an older backup; nothing was changed.`,
  )
}

/** Throws when a migration was rewritten after it was applied: the tables would not match the code. */
function refuseRewritten(checksums: ReadonlyMap<string, string>, known: readonly string[]): void {
  const rewritten = known.filter((name) => {
    const then = checksums.get(name)
    const sql = sqlOf(name)
    // Releases before 0.5.0 hashed a checkout with CRLF as it was.
    return then !== undefined && then !== checksumOf(sql) && then !== checksumOf(sql.replaceAll("\n", "\r\n"))
  })
  if (rewritten.length === 0) return
  throw new LauncherError(
    `迁移 ${enumerated(rewritten)} 执行后被改写，数据库与程序不一致。开发环境请更换空的数据目录。`,
    `The migration ${rewritten.join(", ")} was rewritten after it was applied; database and program do not match. When developing, use an empty data directory.`,
  )
}

const halfDone = (failed: readonly string[]): LauncherError =>
  new LauncherError(
    `上次升级未完成（${enumerated(failed)}）。请先恢复升级前的备份。`,
    `The last upgrade did not finish (${failed.join(", ")}). Restore the backup made before it.`,
  )
