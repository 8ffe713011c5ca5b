import { existsSync, mkdirSync } from "node:fs"
import path from "node:path"
import { enumerated } from "@/lib/kernel/listed"
import { type Header, verifyBackup } from "@/lib/platform/backup/file"
import type { Key } from "@/lib/platform/backup/seal"
import { writeBackup } from "@/lib/platform/backup/write"
import { clock } from "@/lib/platform/clock"
import { productVersion } from "@/lib/platform/health"
import { reasonOf } from "@/lib/platform/log"
import { bilingual } from "@/lib/platform/operator-language"
import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { productRoot } from "@/lib/platform/root"
import { backupFolder } from "./backup-keep"
import { backupKey, backupToOpen, keyAdvice } from "./backup-key"
import { loadBackup } from "./backup-load"
import { isBuilt } from "./build"
import { openDatabase } from "./database"
import { withUsableFactor } from "./doctor/accounts"
import { warnOfMissingUrl } from "./external-mark"
import { type Options, options, UsageError } from "./options"
import { findShiftedTimes } from "./repair-times/detect"
import { finishRestore } from "./restore-finish"
import { noteRestore } from "./restore-known"
import { hasSecret, sessionSecret } from "./secret"
import { withoutServers } from "./serving-lock"

/**
 * Backs up what is about to be replaced, always encrypted, and says where. It stays until the operator removes it. `known`: the key, if
 * it has been read already, because a pipe can be read only once.
 */
export async function keepReplaced(asked: Options, databaseUrl: string, known: Key = null): Promise<void> {
  const folder = backupFolder(asked.data) ?? asked.data
  const madeAt = clock.now()
  const file = path.join(folder, `replaced-${madeAt.toISOString().replace(/[-:.]/g, "")}.huiwu`)
  const sealed = { ...asked, plain: false }
  const key = known ?? backupKey(sealed)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  await writeBackup(databaseUrl, file, { version: productVersion(), madeAt, key })
  await verifyBackup({ file, key })
  console.log(bilingual("原有内容已备份到", `What the database held is backed up in: ${file}`, " "))
  console.log(keyAdvice(sealed))
}

function refuseWithoutCopy(error: unknown): never {
  const { zh, en } = error instanceof LauncherError ? error : { zh: reasonOf(error), en: reasonOf(error) }
  throw new LauncherError(
    `原有内容备份失败（${zh}），未执行恢复，数据库未作改动。请排除原因后重试；确实无需保留原有内容的，请加 --no-copy。`,
    `What the database holds could not be backed up (${en}), so nothing was restored or changed. Fix the cause, or add --no-copy to restore without that copy.`,
  )
}

/** A backup from an installation with another secret brings second factors that this one cannot read. */
async function warnOfUnreadableFactors(data: string, databaseUrl: string): Promise<void> {
  const { rows } = await withClient(databaseUrl, (client) =>
    client.query<{ loginName: string; secondFactor: string }>(
      `SELECT "loginName", "secondFactor" FROM "User" WHERE "secondFactor" IS NOT NULL AND "disabledAt" IS NULL ORDER BY 1`,
    ),
  )
  const usable = rows.length > 0 && hasSecret(data) ? await withUsableFactor(rows, sessionSecret(data)) : []
  const names = rows.filter((account) => !usable.includes(account)).map(({ loginName }) => loginName)
  if (names.length === 0) return
  console.log(
    `\n${bilingual(
      `注意：下列账号的动态验证码依赖原系统的密钥，暂时无法登录：${enumerated(names)}。请放回原来的 secret，或逐一执行 huiwu reset-second-factor 登录名。`,
      `Warning: these accounts cannot sign in yet, because their verification codes depend on the old installation's secret: ${names.join(", ")}. Put that secret back, or run huiwu reset-second-factor NAME for each.`,
    )}`,
  )
}

async function restore(asked: Options, file: string, databaseUrl: string): Promise<void> {
  const from = backupToOpen(asked, file)
  const copy = (): Promise<void> => keepReplaced(asked, databaseUrl, from.key).catch(refuseWithoutCopy)
  const beforeWriting = ({ madeAt }: Header): Promise<void> =>
    noteRestore(databaseUrl, asked.data, from.file, new Date(madeAt))
  const how = { force: asked.force, beforeReplacing: asked.noCopy ? undefined : copy, beforeWriting }
  const { tables, madeAt } = await loadBackup(databaseUrl, from, how)
  const rows = tables.reduce((sum, table) => sum + table.rows, 0)
  console.log(
    bilingual(
      `已恢复 ${madeAt} 的备份：${tables.length} 张表、${rows} 行。`,
      `Restored the backup of ${madeAt}: ${tables.length} tables, ${rows} rows.`,
    ),
  )
  // A fresh clone has no database client yet, and leaves this to its first start.
  if (isBuilt() || existsSync(path.join(productRoot(), "lib/generated"))) await finishRestore(databaseUrl, asked.data)
}

export async function run(argv: string[]): Promise<number> {
  const asked = options(argv)
  const [file] = asked.rest
  if (!file) throw new UsageError("请指定备份文件：huiwu restore FILE", "Name the file: huiwu restore FILE")
  const database = await openDatabase(asked.data)
  try {
    await withoutServers(database.url, () => restore(asked, file, database.url))
    const shifted = await findShiftedTimes(database.url)
    if (shifted) console.log(`\n${shifted.message}`)
    await warnOfUnreadableFactors(asked.data, database.url)
    warnOfMissingUrl(asked.data)
    return 0
  } finally {
    await database.stop()
  }
}
