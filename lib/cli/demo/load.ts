import { existsSync, rmSync, writeFileSync } from "node:fs"
import path from "node:path"
import { db } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { onDatabase } from "../database"
import type { DemoAccess } from "../demo-data"
import { loadLivingDemo } from "./living"

/** Empties a database that holds half a demo, unless somebody has signed in to it since. */
async function beginAgain(databaseUrl: string): Promise<void> {
  if (await db().auditEntry.findFirst({ where: { action: "account.sign_in" }, select: { id: true } })) return
  console.log("上次载入未完成，现重新载入。 The last loading was interrupted, and begins again.")
  await db().$executeRaw`DROP SCHEMA public CASCADE`
  await db().$executeRaw`CREATE SCHEMA public`
  await migrate(databaseUrl)
}

/** Loads the demo's office, and says how far it is. A file in the data directory `data` marks the loading of an empty database. */
export async function loadOffice(databaseUrl: string, data: string): Promise<DemoAccess> {
  const unfinished = path.join(data, "demo-unfinished")
  if (existsSync(unfinished)) await onDatabase(databaseUrl, () => beginAgain(databaseUrl))
  return onDatabase(databaseUrl, async () => {
    if ((await db().user.count()) === 0) writeFileSync(unfinished, "")
    const access = await loadLivingDemo((done, all) => console.log(`正在载入示例 Loading the sample: ${done}/${all}`))
    rmSync(unfinished, { force: true })
    return access
  })
}
