import { existsSync, statfsSync, statSync } from "node:fs"
import path from "node:path"
import type { Client } from "pg"
import { enumerated } from "@/lib/kernel/listed"
import { clock } from "@/lib/platform/clock"
import { LATE_BACKUP, productVersion } from "@/lib/platform/health"
import { refuseNewer } from "@/lib/platform/migrate"
import { bilingual, englishDetail } from "@/lib/platform/operator-language"
import { connect } from "@/lib/platform/postgres/connection"
import { appliedMigrations, knownMigrations } from "@/lib/platform/schema-version"
import { keyFingerprint, keyPlace } from "./backup-key"
import { isBuilt, isGenerated } from "./build"
import { type OpenDatabase, onDatabase, visitDatabase } from "./database"
import { accounts } from "./doctor/accounts"
import { checkBackupCopy } from "./doctor/backup-copy"
import { checkChannels, checkMailEnvironment } from "./doctor/channels"
import { bad, type Finding, failure, fine, note, warning } from "./doctor/finding"
import { checkNodeVersion } from "./doctor/node-version"
import { checkPictures } from "./doctor/pictures"
import { checkPrinting } from "./doctor/printing"
import { signIn } from "./doctor/sign-in"
import { checkTimes } from "./doctor/times"
import { type Options, options } from "./options"
import { findShiftedTimes } from "./repair-times/detect"
import { hasSecret, sessionSecret } from "./secret"

function machine(data: string): Finding[] {
  const findings = [
    fine(`会务 Huiwu ${productVersion()}`, `version${englishDetail(` ${productVersion()}`)}`),
    checkNodeVersion(process.versions.node, clock.now()),
  ]
  findings.push(
    isBuilt() ? fine("程序已构建", "the program is built") : note("程序尚未构建", "not built yet: npm run build"),
  )
  if (!existsSync(data))
    return [
      ...findings,
      note(
        `数据目录 ${data} 尚未建立`,
        `there is no data directory yet; the first start makes it${englishDetail(`: ${data}`)}`,
      ),
    ]
  const { bavail, bsize } = statfsSync(data)
  const free = Math.floor((bavail * bsize) / 2 ** 20)
  findings.push(fine(`数据目录 ${data}`, `data directory${englishDetail(` ${data}`)}`))
  findings.push(
    free >= 1024
      ? fine(`磁盘剩余 ${free} MB`, `disk space left${englishDetail(`: ${free} MB`)}`)
      : bad(`磁盘空间不足，剩余 ${free} MB`, `less than 1 GB of disk left${englishDetail(`: ${free} MB`)}`),
  )
  const secret = path.join(data, "secret")
  // Windows has access lists instead of modes.
  if (process.platform !== "win32" && existsSync(secret) && (statSync(secret).mode & 0o077) !== 0) {
    findings.push(
      bad(`${secret} 可被他人读取`, `others can read the session secret: chmod 600${englishDetail(` ${secret}`)}`),
    )
  }
  return findings
}

async function count(client: Client, sql: string): Promise<number> {
  return Number((await client.query<{ n: string }>(sql)).rows[0]?.n ?? 0)
}

async function backups(client: Client): Promise<Finding> {
  const { rows } = await client.query<{ hours: number; error: string | null }>(
    `SELECT extract(epoch FROM now() - "finishedAt")::int / 3600 AS hours, error FROM "BackupRun" ORDER BY "finishedAt" DESC LIMIT 1`,
  )
  const [last] = rows
  if (!last) return note("尚无自动备份", "no automatic backup yet: one is made each night while the product runs")
  if (last.error !== null)
    return bad(`自动备份失败：${last.error}`, `the last automatic backup failed${englishDetail(`: ${last.error}`)}`)
  return last.hours > LATE_BACKUP
    ? bad(`${last.hours} 小时没有自动备份`, `automatic backups are missing${englishDetail(` for ${last.hours} h`)}`)
    : fine(
        `最近一次自动备份在 ${last.hours} 小时前`,
        `automatic backups are made${englishDetail(`; the last was ${last.hours} h ago`)}`,
      )
}

/** Warns until somebody has confirmed that the key of back-ups is kept elsewhere. A warning leaves the exit code at 0. */
async function keyOfBackups(asked: Options, url: string): Promise<Finding[]> {
  const fingerprint = hasSecret(asked.data) && keyFingerprint(asked)
  if (!fingerprint) return []
  const kept = await onDatabase(url, async () => {
    if (asked.keyKept) {
      const { OPERATOR } = await import("./account")
      await (await import("@/lib/core/office/store/backup-key")).confirmKeyKept(OPERATOR, { fingerprint })
    }
    return (await import("@/lib/core/office/queries/backup-key")).keyIsKeptElsewhere(fingerprint)
  })
  if (kept) return [fine("已确认备份密钥另行保管", "a copy of the backups' key is kept elsewhere")]
  const place = keyPlace(asked)
  return [
    {
      ok: "warning",
      zh: `恢复备份须有 ${place}。请在本机之外另存一份，再执行 huiwu doctor --key-kept 确认`,
      en: `backups open only with ${place}: keep a copy away from this machine, then confirm with huiwu doctor --key-kept`,
    },
  ]
}

async function database({ url, programUrl, embedded, which }: OpenDatabase, asked: Options): Promise<Finding[]> {
  let client: Client | undefined
  try {
    client = await connect(url, { connectionTimeoutMillis: 5000 })
    const findings = [fine("数据库可连接", "the database answers"), fine(which.zh, which.en)]
    // A fresh clone has no database client yet.
    if (isGenerated() || isBuilt()) findings.push(await checkTimes(programUrl))
    const { applied, failed } = await appliedMigrations(client)
    refuseNewer(applied, knownMigrations())
    const missing = knownMigrations().filter((name) => !applied.includes(name))
    if (failed.length > 0)
      findings.push(
        bad(
          `升级未完成：${enumerated(failed)}`,
          `an upgrade did not finish; restore the backup made before it${englishDetail(` (${failed.join(", ")})`)}`,
        ),
      )
    if (applied.length === 0)
      return [
        ...findings,
        warning(
          "该数据库中没有会务的数据。曾经启动过的，请核对 --data 和 DATABASE_URL",
          "this database is empty: unless this is before the first start, check --data and DATABASE_URL",
        ),
      ]
    if (missing.length > 0)
      return [
        ...findings,
        note(
          `待升级：${enumerated(missing)}`,
          `the next start upgrades the database${englishDetail(`: ${missing.join(", ")}`)}`,
        ),
      ]
    findings.push(fine(`数据库结构 ${applied.at(-1)}`, `schema up to date${englishDetail(`: ${applied.at(-1)}`)}`))
    const shifted = await findShiftedTimes(url)
    if (shifted) findings.push(bad(shifted.zh, shifted.en))
    const guard = await count(
      client,
      "SELECT count(*) AS n FROM pg_constraint WHERE conname = 'occupancy_exclusive' AND contype = 'x'",
    )
    findings.push(
      guard === 1
        ? fine("重复占用约束正常", "the guard against double booking is in place")
        : bad("缺少重复占用的约束", "the constraint occupancy_exclusive is missing"),
    )
    if (!embedded && !process.env.DATABASE_OWNER_URL)
      findings.push(
        note(
          "程序使用数据库所有者的账号，操作记录仅由校验码保护",
          "the program owns the database, so only its check codes protect the audit log: set DATABASE_OWNER_URL",
        ),
      )
    const unsealed = await count(
      client,
      `SELECT count(*) AS n FROM "AuditEntry" WHERE id > (SELECT coalesce(max("through"), 0) FROM "AuditSeal") AND at < now() - interval '1 hour'`,
    )
    if (unsealed > 0)
      findings.push(
        note(
          `${unsealed} 条操作记录超过一小时未封存，程序运行后自动封存`,
          `${unsealed} audit entries were not sealed for an hour; the running program seals them, unless a transaction never ends`,
        ),
      )
    const late = await count(
      client,
      `SELECT count(*) AS n FROM "OutboxMessage" WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused AND ("lastError" IS NOT NULL OR "nextTryAt" <= now()) AND "createdAt" < now() - interval '1 hour'`,
    )
    const failures = await count(
      client,
      `SELECT count(*) AS n FROM "OutboxMessage" WHERE "failedAt" IS NOT NULL AND fallback = '{}' AND "lastError" IS DISTINCT FROM 'stopped'`,
    )
    if ((await count(client, `SELECT count(*) AS n FROM "RestoreHold"`)) > 0)
      findings.push(
        warning(
          "恢复备份后已暂停发送消息，请执行 huiwu outbox 查看并处理",
          "nothing is sent since a restore: look and decide with huiwu outbox",
        ),
      )
    else
      findings.push(
        late === 0
          ? fine("发件箱没有积压", "no backlog in the outbox")
          : bad(`发件箱积压 ${late} 封超过一小时`, `${late} messages wait for more than an hour: look at SMTP_URL`),
      )
    findings.push(...(await checkChannels(client)), ...checkMailEnvironment())
    if (failures > 0) findings.push(note(`${failures} 封邮件发送失败`, `${failures} messages were given up`))
    findings.push(
      await backups(client),
      await checkBackupCopy(url, asked.data, clock.now()),
      ...(await keyOfBackups(asked, url)),
    )
    findings.push(await accounts(client, hasSecret(asked.data) ? sessionSecret(asked.data) : null))
    findings.push(await signIn(asked, url, hasSecret(asked.data)))
    return findings
  } catch (error) {
    return [failure(error, "数据库不可用", "the database cannot be used")]
  } finally {
    await client?.end().catch(() => undefined)
  }
}

/** Checks the installation and describes problems. Returns 0 when everything is fine, otherwise 1. */
export async function run(argv: string[]): Promise<number> {
  const asked = options(argv)
  const findings = [...machine(asked.data), ...(await checkPrinting()), await checkPictures()]
  try {
    const visited = await visitDatabase(asked.data)
    findings.push(...(await database(visited, asked)))
    await visited.stop()
  } catch (error) {
    findings.push(failure(error, "数据库无法启动", "the database cannot be started"))
  }
  const marks = { true: "✓", false: "✗", note: "·", warning: "!" } as const
  for (const { ok, zh, en } of findings) console.log(`${marks[`${ok}`]} ${bilingual(zh, en, " — ")}`)
  return findings.some(({ ok }) => ok === false) ? 1 : 0
}
