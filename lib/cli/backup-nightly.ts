import { randomUUID } from "node:crypto"
import { mkdir, readdir, rm, stat } from "node:fs/promises"
import { hostname } from "node:os"
import path from "node:path"
import type { Client } from "pg"
import { dayAfter } from "@/lib/kernel/when/days"
import { DEFAULT_ZONE, dayOf, instantOf, type Zone } from "@/lib/kernel/zoned"
import { verifyBackup } from "@/lib/platform/backup/file"
import type { Key } from "@/lib/platform/backup/seal"
import { writeBackup } from "@/lib/platform/backup/write"
import { productVersion } from "@/lib/platform/health"
import { log, reasonOf } from "@/lib/platform/log"
import { bilingual } from "@/lib/platform/operator-language"
import { connect } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { backupName, type Keep, superfluous } from "./backup-keep"

/** Advisory lock: of several servers on one database, one backs it up. */
const BACKUP_LOCK = 4_811_005
/** Back-ups are due from this time on, when an office sleeps; a machine that is off at night makes up for it. */
const DUE_AT = "02:00"
const HOUR = 3_600_000

export type Automatic = {
  readonly databaseUrl: string
  readonly folder: string
  readonly key: Key
  readonly keep: Keep
  readonly now: () => Date
}

/** The launcher does not follow the organisation's profile, and before an upgrade the table may not exist yet. */
async function readZone(client: Client): Promise<Zone> {
  const table = await client.query(`SELECT 1 WHERE to_regclass('"OfficeSettings"') IS NOT NULL`)
  if (table.rowCount === 0) return DEFAULT_ZONE
  const { rows } = await client.query<{ zone: Zone | null }>(`SELECT settings->>'zone' AS zone FROM "OfficeSettings"`)
  return rows[0]?.zone ?? DEFAULT_ZONE
}

/** The last time a back-up became due. */
function lastDue(now: Date, zone: Zone): Date {
  const dueOn = (day: string): Date => instantOf(day, DUE_AT, zone) ?? now
  const today = dayOf(now, zone)
  return dueOn(dueOn(today) <= now ? today : dayAfter(today, -1))
}

/** Due when there is none since last night, and none failed within the last hour. */
async function isDue(client: Client, now: Date, zone: Zone): Promise<boolean> {
  const { rowCount } = await client.query(
    `SELECT 1 FROM "BackupRun" WHERE (error IS NULL AND "startedAt" >= $1) OR "startedAt" > $2 LIMIT 1`,
    [lastDue(now, zone), new Date(now.getTime() - HOUR)],
  )
  return rowCount === 0
}

/** Removes what is not kept any longer, and what killed back-ups left behind. `own`: the only backups that may go, if not all. */
export async function tidy(folder: string, keep: Keep, own?: ReadonlySet<string>): Promise<void> {
  const names = await readdir(folder)
  const backups = own ? names.filter((name) => own.has(name)) : names
  for (const name of superfluous(backups, keep)) await rm(path.join(folder, name), { force: true })
  for (const name of names.filter((file) => file.startsWith(".huiwu-backup-"))) {
    const { mtimeMs } = await stat(path.join(folder, name))
    if (mtimeMs < Date.now() - 24 * HOUR) await rm(path.join(folder, name), { recursive: true, force: true })
  }
}

/** Writes a back-up into the folder, reads it again to the end, and removes old ones. Returns the path. */
async function makeOne(input: Automatic, zone: Zone, upgrade: boolean): Promise<string> {
  const madeAt = input.now()
  await mkdir(input.folder, { recursive: true, mode: 0o700 })
  const file = path.join(input.folder, backupName(madeAt, zone, upgrade))
  await writeBackup(input.databaseUrl, file, { version: productVersion(), madeAt, key: input.key })
  await verifyBackup({ file, key: input.key })
  await tidy(input.folder, input.keep)
  return file
}

async function record(client: Client, startedAt: Date, finishedAt: Date, file: string, error: string | null) {
  const bytes = file === "" ? 0 : (await stat(file)).size
  await client.query(
    `INSERT INTO "BackupRun" (id, "startedAt", "finishedAt", host, file, bytes, error) VALUES ($1, $2, $3, $4, $5, $6, $7)`,
    [randomUUID(), startedAt, finishedAt, hostname(), file, bytes, error],
  )
}

/** Backs the database up if it is due and no other server is at it. Failures are logged and kept for administrators. */
export async function backUpIfDue(input: Automatic): Promise<"made" | "failed" | "not due"> {
  const client = await connect(input.databaseUrl, { connectionTimeoutMillis: 10_000 })
  try {
    const { rows } = await client.query<{ got: boolean }>("SELECT pg_try_advisory_lock($1) AS got", [BACKUP_LOCK])
    const zone = await readZone(client)
    if (!rows[0]?.got || !(await isDue(client, input.now(), zone))) return "not due"
    const startedAt = input.now()
    try {
      const file = await makeOne(input, zone, false)
      await record(client, startedAt, input.now(), file, null)
      log.info("backup.made", { file })
      return "made"
    } catch (error) {
      const reason = reasonOf(error)
      log.error("backup.failed", { reason })
      await record(client, startedAt, input.now(), "", reason.slice(0, 500))
      return "failed"
    }
  } finally {
    await client.end()
  }
}

/** Backs the database up before its structure changes. Without a back-up there is no upgrade. */
export async function backUpBeforeUpgrade(input: Automatic): Promise<void> {
  try {
    const client = await connect(input.databaseUrl, { connectionTimeoutMillis: 10_000 })
    const zone = await readZone(client).finally(() => client.end())
    const file = await makeOne(input, zone, true)
    console.log(bilingual("升级前已备份到", `Backed up before the upgrade: ${file}`, " "))
  } catch (error) {
    const reason = error instanceof LauncherError ? error.zh : reasonOf(error)
    throw new LauncherError(
      `升级前备份失败：${reason}。数据库未升级。请排除原因，或者自行备份后设置 HUIWU_BACKUPS=off 再启动。`,
      `The backup before the upgrade failed: ${reasonOf(error)}. The database was not upgraded. Mend the cause, or back up yourself and start with HUIWU_BACKUPS=off.`,
    )
  }
}
