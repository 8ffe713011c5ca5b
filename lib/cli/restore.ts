import { mkdirSync } from "node:fs"
import path from "node:path"
import { verifyBackup } from "@/lib/platform/backup/file"
import { writeBackup } from "@/lib/platform/backup/write"
import { clock } from "@/lib/platform/clock"
import { productVersion } from "@/lib/platform/health"
import { bilingual } from "@/lib/platform/operator-language"
import { backupFolder } from "./backup-keep"
import { backupKey } from "./backup-key"
import { loadBackup } from "./backup-load"
import { backupToOpen } from "./backup-unsealed"
import { openDatabase } from "./database"
import { warnOfMissingUrl } from "./external-mark"
import { type Options, options, UsageError } from "./options"
import { findShiftedTimes } from "./repair-times/detect"

/** Backs up what is about to be replaced, and says where. It stays until the operator removes it. */
export async function keepReplaced(asked: Options, databaseUrl: string): Promise<void> {
  const folder = backupFolder(asked.data) ?? asked.data
  const madeAt = clock.now()
  const file = path.join(folder, `replaced-${madeAt.toISOString().replace(/[-:.]/g, "")}.huiwu`)
  const key = backupKey({ ...asked, plain: false })
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  await writeBackup(databaseUrl, file, { version: productVersion(), madeAt, key })
  await verifyBackup({ file, key })
  console.log(bilingual("原有内容已备份到", `What the database held is backed up in: ${file}`, " "))
}

export async function run(argv: string[]): Promise<number> {
  const asked = options(argv)
  const [file] = asked.rest
  if (!file) throw new UsageError("请指定备份文件：huiwu restore FILE", "Name the file: huiwu restore FILE")
  // Locks the data directory. Refused while the product is running.
  const database = await openDatabase(asked.data)
  try {
    const from = await backupToOpen(asked, file, database.url)
    const how = { force: asked.force, beforeDropping: () => keepReplaced(asked, database.url) }
    const { tables, madeAt } = await loadBackup(database.url, from, how)
    const rows = tables.reduce((sum, table) => sum + table.rows, 0)
    console.log(
      bilingual(
        `已恢复 ${madeAt} 的备份：${tables.length} 张表、${rows} 行。`,
        `Restored the backup of ${madeAt}: ${tables.length} tables, ${rows} rows.`,
      ),
    )
    const shifted = await findShiftedTimes(database.url)
    if (shifted) console.log(`\n${shifted.message}`)
    warnOfMissingUrl(asked.data)
    return 0
  } finally {
    await database.stop()
  }
}
