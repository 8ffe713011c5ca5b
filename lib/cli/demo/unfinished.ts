import { existsSync, rmSync, writeFileSync } from "node:fs"
import { db } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { bilingual } from "@/lib/platform/operator-language"
import { onDatabase } from "../database"
import { unfinishedMark } from "./database"

/** Empties the database, unless somebody has signed in to it. */
async function beginAgain(databaseUrl: string): Promise<void> {
  if (await db().auditEntry.findFirst({ where: { action: "account.sign_in" }, select: { id: true } })) return
  console.log(bilingual("上次载入未完成，现重新载入。", "The last loading was interrupted, and begins again.", " "))
  await db().$executeRaw`DROP SCHEMA public CASCADE`
  await db().$executeRaw`CREATE SCHEMA public`
  await migrate(databaseUrl)
}

/**
 * Runs `load`, which takes many transactions, so that an interruption does not leave half a demo for good. While an empty database is
 * being loaded, a file in the data directory `data` says so.
 */
export async function loadWhole<T>(databaseUrl: string, data: string, load: () => Promise<T>): Promise<T> {
  const unfinished = unfinishedMark(data)
  if (existsSync(unfinished)) await onDatabase(databaseUrl, () => beginAgain(databaseUrl))
  return onDatabase(databaseUrl, async () => {
    if ((await db().user.count()) === 0) writeFileSync(unfinished, "")
    const loaded = await load()
    rmSync(unfinished, { force: true })
    return loaded
  })
}
