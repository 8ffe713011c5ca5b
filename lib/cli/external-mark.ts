// A shell or a cron job easily lacks the DATABASE_URL of the start. Its commands must not work on an empty local database instead.

import { existsSync } from "node:fs"
import { mkdir, writeFile } from "node:fs/promises"
import path from "node:path"
import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"

const markIn = (data: string): string => path.join(data, "uses-external-database")

export const usesExternalDatabase = (data: string): boolean => existsSync(markIn(data))

/** Notes that this data directory was started with DATABASE_URL. A directory that cannot be written goes without. */
export const markExternal = (data: string): Promise<void> =>
  mkdir(data, { recursive: true, mode: 0o711 })
    .then(() => writeFile(markIn(data), ""))
    .catch(() => undefined)

/** The problem with opening the product's own server for this data directory, or null. */
function findMissingUrl(data: string): LauncherError | null {
  if (process.env.DATABASE_URL || !usesExternalDatabase(data)) return null
  return new LauncherError(
    `数据目录 ${data} 使用外部数据库，但未设置 DATABASE_URL。请设置后重试；如已不再使用外部数据库，请删除 ${markIn(data)}。`,
    `The data directory ${data} belongs to an external database, but DATABASE_URL is not set. Set it and try again. If you have left that database, delete ${markIn(data)}.`,
  )
}

export function refuseMissingUrl(data: string): void {
  const missing = findMissingUrl(data)
  if (missing) throw missing
}

/** `start` and `restore` only warn, because they are also the way from an external server to the product's own. */
export function warnOfMissingUrl(data: string): void {
  const missing = findMissingUrl(data)
  if (missing)
    console.error(
      `\n${bilingual("注意：本次使用的是本机数据库。", `Warning: this uses a local database.\n${missing.message}`, " ")}`,
    )
}
