import { existsSync } from "node:fs"
import path from "node:path"
import type { Client } from "pg"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { isEmpty } from "../backup-load"
import { type OpenDatabase, openEmbedded } from "../database"
import { usesExternalDatabase } from "../external-mark"
import { hasSecret } from "../secret"
import { openSiblingDatabase } from "../sibling-database"
import { DEMOS, type Demo } from "./accounts"

/** This file exists while the demo is being loaded into an empty database. */
export const unfinishedMark = (data: string): string => path.join(data, "demo-unfinished")

/** A real installation gets its first account through a claim link. The demo begins by creating its own accounts. */
async function classify(client: Client, data: string, demo: Demo): Promise<"empty" | "demo" | "real"> {
  if (await isEmpty(client)) return "empty"
  const finds = async (sql: string): Promise<boolean> => (await client.query(sql)).rowCount !== 0
  if (await finds(`SELECT WHERE to_regclass('"ClaimToken"') IS NULL`)) return "real"
  if (await finds(`SELECT FROM "ClaimToken" WHERE "usedAt" IS NOT NULL`)) return "real"
  const { rows } = await client.query<{ loginName: string }>(`SELECT "loginName" FROM "User"`)
  if (demo.accounts.every(({ loginName }) => rows.some((row) => row.loginName === loginName))) return "demo"
  return existsSync(unfinishedMark(data)) && !(await finds(`SELECT FROM "Event" LIMIT 1`)) ? "demo" : "real"
}

const realDirectory = (data: string): LauncherError =>
  new LauncherError(
    `数据目录 ${data} 中有正式数据，未作改动。请使用 --data 为示例指定其他目录。`,
    `The data directory ${data} holds real data, and was left as it is. Give the demo another one with --data.`,
  )

async function refuseForeignData({ url, embedded }: OpenDatabase, data: string, demo: Demo): Promise<void> {
  const contents = await withClient(url, (client) => classify(client, data, demo))
  if (contents === "real")
    throw embedded
      ? realDirectory(data)
      : new LauncherError(
          `数据库 ${demo.database} 中有正式数据，未作改动。请将 DATABASE_URL 设为其他服务器，再运行示例。`,
          `The database ${demo.database} holds real data, and was left as it is. For the demo, set DATABASE_URL to another server.`,
        )
  // The demo's passwords are derived from the secret, so a new one would print passwords that do not work.
  if (contents === "demo" && !embedded && !hasSecret(data))
    throw new LauncherError(
      `数据库 ${demo.database} 中的示例属于另一个数据目录。请使用 --data 指定该目录；如需重新载入，请先执行：DROP DATABASE ${demo.database};`,
      `The demo in the database ${demo.database} belongs to another data directory. Name that with --data, or begin again after: DROP DATABASE ${demo.database};`,
    )
}

/** Opens the demo's own database. Refuses one that holds real data, before anything is written to it. */
export async function openDemoDatabase(data: string, demo: Demo = DEMOS[DEFAULT_LOCALE]): Promise<OpenDatabase> {
  if (usesExternalDatabase(data)) throw realDirectory(data)
  const database = await openEmbedded(data).catch((error: unknown) => openSiblingDatabase(error, demo.database))
  try {
    await refuseForeignData(database, data, demo)
  } catch (error) {
    await database.stop()
    throw error
  }
  return database
}
