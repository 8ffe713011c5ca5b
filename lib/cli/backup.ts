import { statSync } from "node:fs"
import path from "node:path"
import { writeBackup } from "@/lib/platform/backup/write"
import { clock } from "@/lib/platform/clock"
import { productVersion } from "@/lib/platform/health"
import { reasonOf } from "@/lib/platform/log"
import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { recordIfElsewhere, reportCopy } from "./backup-elsewhere"
import { backupKey, backupToOpen, keyAdvice, keyPlace } from "./backup-key"
import { tryRestore } from "./backup-verify"
import { refuseNeverStarted, visitDatabase } from "./database"
import { usesExternalDatabase } from "./external-mark"
import { type Options, options, UsageError } from "./options"
import { hasSecret } from "./secret"

const rowsIn = (tables: readonly { rows: number }[]): number => tables.reduce((sum, table) => sum + table.rows, 0)

async function verify(asked: Options, file: string): Promise<number> {
  const { tables, madeAt } = await tryRestore(backupToOpen(asked, file))
  console.log(
    bilingual(
      `备份可以恢复：${madeAt}，${tables.length} 张表、${rowsIn(tables)} 行，内容逐表核对一致。`,
      `The backup can be restored: ${madeAt}, ${tables.length} tables, ${rowsIn(tables)} rows, all compared.`,
    ),
  )
  return 0
}

export async function run(argv: string[]): Promise<number> {
  const asked = options(argv)
  const [file, second] = asked.rest
  if (asked.copiedTo !== undefined && file)
    throw new UsageError("--copied-to 不能与文件名同时使用。", "--copied-to takes no file beside it.")
  if (asked.copiedTo !== undefined) return reportCopy(asked.data, asked.copiedTo)
  if (!file || (file === "verify" && !second))
    throw new UsageError(
      "请指定备份文件：huiwu backup FILE",
      "Name the file: huiwu backup FILE, huiwu backup verify FILE",
    )
  const stray = asked.rest[file === "verify" ? 2 : 1]
  if (stray)
    throw new UsageError(
      `参数“${stray}”多余。含空格的路径请加引号。`,
      `Unexpected argument “${stray}”. Put paths with spaces in quotes.`,
    )
  if (file === "verify" && second) return verify(asked, second)
  const database = await visitDatabase(asked.data)
  try {
    await refuseNeverStarted(database.url)
    const to = path.resolve(file)
    const hadSecret = hasSecret(asked.data)
    const about = { version: productVersion(), madeAt: clock.now(), key: backupKey(asked) }
    const { tables, schema } = await writeBackup(database.url, to, about).catch((error: NodeJS.ErrnoException) => {
      if (!error.path && error.code !== "ENOSPC") throw error
      throw new LauncherError(
        `无法写入 ${to}（${error.code}），未生成备份。请指定文件名，并确认其所在目录存在、可写且空间充足。`,
        `${to} cannot be written (${error.code}), so there is no backup. Name a file in a folder that exists, is writable and has space.`,
      )
    })
    // The backup is good, also where the database or the folder takes nothing more.
    await recordIfElsewhere(database.url, to, asked.data, about.madeAt).catch((error: unknown) =>
      console.error(
        bilingual("注意：未能记录本次备份", `Warning: this backup could not be recorded: ${reasonOf(error)}`, " "),
      ),
    )
    const rows = rowsIn(tables)
    const kb = Math.ceil(statSync(to).size / 1024)
    console.log(
      bilingual(
        `已备份 ${tables.length} 张表、${rows} 行（结构 ${schema}，${kb} KB）到 ${to}`,
        `Backed up ${tables.length} tables, ${rows} rows (schema ${schema}, ${kb} KB) into ${to}`,
      ),
    )
    console.log(keyAdvice(asked))
    if (!hadSecret && hasSecret(asked.data))
      console.error(
        bilingual(
          `注意：${asked.data} 中原无密钥，本备份使用新生成的密钥，原有密钥无法打开。请核对 --data。`,
          `Warning: ${asked.data} had no key, so this backup has a new one, and your installation's key will not open it. Check --data.`,
        ),
      )
    else if (
      !database.embedded &&
      !usesExternalDatabase(asked.data) &&
      about.key !== null &&
      keyPlace(asked).startsWith(asked.data)
    )
      console.log(
        bilingual(
          `注意：未发现以 ${asked.data} 启动过该数据库。请核对 --data。`,
          `Warning: this database is not known to have been started with ${asked.data}. Check --data.`,
        ),
      )
    return 0
  } finally {
    await database.stop()
  }
}
