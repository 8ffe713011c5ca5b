import { readFileSync, statfsSync } from "node:fs"
import path from "node:path"
import { Pool } from "pg"
import type { SendingChannel } from "@/lib/kernel/channels"
import { log, reasonOf } from "./log"
import { mailIsSetUp } from "./mail"
import { poolConfig } from "./postgres/connection"
import { productRoot } from "./root"
import { appliedMigrations } from "./schema-version"

const MB = 2 ** 20
/** Below this much free disk (MB) somebody has to act before nothing can be saved. */
const SCARCE = 1024
/** Minutes after which a message that waits means that none leave. */
const LATE_MESSAGE = 60
/** Hours after which a nightly back-up is missing. */
export const LATE_BACKUP = 50
/** Seconds by which the clocks of this computer and of the database may differ. */
const APART = 60
/** An answer is shared by all who ask within this time (milliseconds): asking costs a write. */
const FRESH = 1000

/** A channel that fails, and for how many minutes it has kept messages waiting. */
type Stalled = { readonly channel: SendingChannel; readonly minutes: number }

/** What does not work as it should, while people can go on working. */
export type Trouble =
  | { readonly kind: "disk"; readonly mb: number }
  | { readonly kind: "mail"; readonly minutes: number }
  | ({ readonly kind: "channel" } & Stalled)
  | { readonly kind: "backup_failed" }
  | { readonly kind: "backup_late"; readonly hours: number }
  | { readonly kind: "clock"; readonly seconds: number }

export type Health = {
  /** "down": this process can serve nobody, because the database does not answer or takes no changes. */
  readonly status: "ok" | "down"
  readonly version: string
  readonly schema: string | null
  readonly troubles: readonly Trouble[]
  readonly figures: Figures | null
}

export type Figures = {
  /** Free space on the disk of the data directory in MB; null when there is none on this computer. */
  readonly diskMb: number | null
  readonly mailsWaiting: number
  /** Age of the oldest one that no mail server has judged yet, in minutes. */
  readonly mailMinutes: number
  /** Age alone says nothing of the other channels: their messages also wait for quiet hours and quotas. */
  readonly stalled: readonly Stalled[]
  /** Hours since the last automatic back-up; null when there was none. */
  readonly backupHours: number | null
  readonly backupError: string | null
  /** By how much the database's clock is ahead. */
  readonly clockSeconds: number
}

let pool: Pool | undefined
let version: string | undefined

/** A small pool of its own, so that health checks do not wait for connections used by pages. It follows DATABASE_URL, as `db()` does. */
function connections(): Pool {
  const connectionString = process.env.DATABASE_URL
  if (!pool || pool.options.connectionString !== connectionString) {
    pool = new Pool(poolConfig(connectionString, { max: 2, connectionTimeoutMillis: 3000, query_timeout: 3000 }))
    pool.on("error", () => undefined)
  }
  return pool
}

/** The version in package.json. */
export function productVersion(): string {
  version ??= (JSON.parse(readFileSync(path.join(productRoot(), "package.json"), "utf8")) as { version: string })
    .version
  return version
}

function freeDisk(): number | null {
  const data = process.env.HUIWU_DATA
  if (!data) return null
  try {
    const { bavail, bsize } = statfsSync(data)
    return Math.floor((bavail * bsize) / MB)
  } catch {
    return null
  }
}

async function figures(): Promise<Figures> {
  const { rows } = await connections().query<Omit<Figures, "diskMb" | "clockSeconds"> & { now: number }>(`
    SELECT mail.waiting AS "mailsWaiting", coalesce(mail.minutes, 0) AS "mailMinutes", last.error AS "backupError",
      (SELECT extract(epoch FROM now() - max("finishedAt"))::float / 3600 FROM "BackupRun" WHERE error IS NULL) AS "backupHours",
      (SELECT coalesce(json_agg(down ORDER BY channel), '[]') FROM (
        SELECT channel, extract(epoch FROM now() - greatest("downSince", min("createdAt")))::float / 60 AS minutes
        FROM "OutboxMessage" JOIN "Channel" ON "Channel".kind = channel
        WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused AND "downSince" IS NOT NULL AND sealed <> ''
        GROUP BY channel, "downSince") down) AS stalled,
      extract(epoch FROM clock_timestamp())::float AS now
    FROM (
      SELECT count(*)::int AS waiting,
        extract(epoch FROM now() - min("createdAt") FILTER (WHERE attempts = 0 AND channel = 'mail' AND NOT paused))::float / 60 AS minutes
      FROM "OutboxMessage" WHERE "sentAt" IS NULL AND "failedAt" IS NULL
    ) mail LEFT JOIN (SELECT error FROM "BackupRun" ORDER BY "finishedAt" DESC LIMIT 1) last ON true`)
  const [row] = rows
  if (!row) throw new Error("no answer")
  const { now, ...rest } = row
  return { ...rest, diskMb: freeDisk(), clockSeconds: now - Date.now() / 1000 }
}

/** What an administrator has to look after. */
export function troublesIn(found: Figures): Trouble[] {
  const { diskMb, mailMinutes, stalled, backupError, backupHours, clockSeconds } = found
  const troubles: Trouble[] = []
  if (diskMb !== null && diskMb < SCARCE) troubles.push({ kind: "disk", mb: diskMb })
  const mailIsLate = mailIsSetUp() && mailMinutes > LATE_MESSAGE
  if (mailIsLate) troubles.push({ kind: "mail", minutes: Math.round(mailMinutes) })
  for (const { channel, minutes } of stalled)
    if (minutes > LATE_MESSAGE && !(channel === "mail" && mailIsLate))
      troubles.push({ kind: "channel", channel, minutes: Math.round(minutes) })
  if (backupError !== null) troubles.push({ kind: "backup_failed" })
  else if (backupHours !== null && backupHours > LATE_BACKUP)
    troubles.push({ kind: "backup_late", hours: Math.round(backupHours) })
  if (Math.abs(clockSeconds) > APART) troubles.push({ kind: "clock", seconds: Math.round(Math.abs(clockSeconds)) })
  return troubles
}

/**
 * Puts a message into the database's own journal: it is on disk before the answer, and in no table. Done again once,
 * because the connection may be one that a restart of the database has ended.
 */
async function write(): Promise<void> {
  const { rows } = await connections().query<{ fixed: string }>(
    "SELECT current_setting('transaction_read_only') AS fixed, pg_logical_emit_message(true, 'huiwu', 'health')",
  )
  if (rows[0]?.fixed === "on") throw new Error("the database is read-only")
}

let isDown = false

async function look(): Promise<Health> {
  try {
    await write().catch(write)
    const { applied } = await appliedMigrations(connections())
    const found = await figures()
    isDown = false
    const about = { version: productVersion(), schema: applied.at(-1) ?? null }
    return { status: "ok", ...about, troubles: troublesIn(found), figures: found }
  } catch (error) {
    if (!isDown) log.error("health.down", { reason: reasonOf(error) })
    isDown = true
    return { status: "down", version: productVersion(), schema: null, troubles: [], figures: null }
  }
}

let last: { readonly at: number; readonly answer: Promise<Health> } | undefined

/**
 * Whether this process can serve people, by writing something; and what else an administrator should know. An answer up to
 * `fresh` milliseconds old will do.
 */
export function health(fresh = FRESH): Promise<Health> {
  const now = performance.now()
  if (!last || now - last.at > fresh) last = { at: now, answer: look() }
  return last.answer
}
