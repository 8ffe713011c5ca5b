import { Client } from "pg"
import { bilingual, englishDetail } from "@/lib/platform/operator-language"
import { withClient } from "@/lib/platform/postgres/connection"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { asProgram } from "@/lib/platform/postgres/grants"
import { describeRunning, OLDEST_MAJOR, type Words } from "@/lib/platform/postgres/installation"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { placeOf, urlOf } from "@/lib/platform/postgres/place"
import { runningPid, serverVersion, tryConnect } from "@/lib/platform/postgres/server"
import { appliedMigrations } from "@/lib/platform/schema-version"
import { refuseMissingUrl } from "./external-mark"

export type OpenDatabase = {
  /** With the rights of its owner: for migrations, back-ups and the command line. */
  readonly url: string
  /** For the web server, which may only add to the audit log. The same where the operator names one user. */
  readonly programUrl: string
  readonly embedded: boolean
  /** Which PostgreSQL this is, for the operator. */
  readonly which: Words
  readonly stop: () => Promise<void>
}

/** Checks first that an external server answers and is recent enough. */
export async function openExternal(programUrl: string): Promise<OpenDatabase> {
  const url = process.env.DATABASE_OWNER_URL || programUrl
  const name = url === programUrl ? "DATABASE_URL" : "DATABASE_OWNER_URL"
  const client = await tryConnect(url)
  if (!(client instanceof Client)) {
    throw new LauncherError(
      `无法连接 ${name} 指定的数据库：${client.message}。`,
      `The database named by ${name} cannot be reached: ${client.message}.`,
    )
  }
  const version = await serverVersion(client)
  await client.end()
  if (Number.parseInt(version, 10) < OLDEST_MAJOR) {
    throw new LauncherError(`需要 PostgreSQL ${OLDEST_MAJOR} 以上。`, `PostgreSQL ${OLDEST_MAJOR} or later is needed.`)
  }
  const which = {
    zh: `PostgreSQL ${version}，由 DATABASE_URL 指定`,
    en: `the server that DATABASE_URL names${englishDetail(` (PostgreSQL ${version})`)}`,
  }
  return { url, programUrl, which, embedded: false, stop: async () => undefined }
}

/** The database for the server: DATABASE_URL if set, otherwise the embedded one, which runs until `stop`. */
export const openDatabase = (data: string): Promise<OpenDatabase> =>
  process.env.DATABASE_URL ? openExternal(process.env.DATABASE_URL) : openEmbedded(data)

export async function openEmbedded(data: string): Promise<OpenDatabase> {
  const embedded = await startEmbedded(data, {
    onDeath: () =>
      console.error(bilingual("数据库意外停止，正在重新启动…", "The database stopped; starting it again…", " ")),
    onRecovered: () => console.error(bilingual("数据库已恢复。", "The database is back.", " ")),
    onLost: (error) =>
      console.error(
        bilingual(
          "数据库仍无法启动，将继续重试",
          `The database does not come back yet; it is tried on:\n${error.message}`,
          " ",
        ),
      ),
  })
  const which = describeRunning(embedded.place, embedded.version)
  return { url: embedded.url, programUrl: embedded.programUrl, which, embedded: true, stop: embedded.stop }
}

/**
 * Runs `work` with the product's stores on this database, which may differ from the environment's. Stores are imported by
 * `work` on demand, because on a fresh clone the launcher generates the database client first.
 */
export async function onDatabase<T>(url: string, work: () => Promise<T>): Promise<T> {
  const { closeDb } = await import("@/lib/platform/db")
  const { loadOfficeProfile } = await import("@/lib/core/office/queries/profile")
  const given = process.env.DATABASE_URL
  process.env.DATABASE_URL = url
  try {
    // A database without tables has no profile, and `work` reports any other failure in its own words.
    await loadOfficeProfile().catch(() => undefined)
    return await work()
  } finally {
    await closeDb()
    if (given === undefined) delete process.env.DATABASE_URL
    else process.env.DATABASE_URL = given
  }
}

/** The database for short commands: the running one, or one started temporarily. */
export async function visitDatabase(data: string): Promise<OpenDatabase> {
  if (process.env.DATABASE_URL) return openDatabase(data)
  refuseMissingUrl(data)
  const place = placeOf(data)
  if (runningPid(place)) {
    const url = urlOf(place, "huiwu")
    const client = await tryConnect(url)
    if (client instanceof Client) {
      const which = describeRunning(place, await serverVersion(client))
      await client.end()
      return { url, programUrl: asProgram(url), which, embedded: true, stop: async () => undefined }
    }
  }
  return openDatabase(data)
}

/** For commands that would otherwise report success on a database without tables, which is never the one that was meant. */
export async function refuseNeverStarted(url: string): Promise<void> {
  if ((await withClient(url, appliedMigrations)).applied.length > 0) return
  throw new LauncherError(
    "该数据库中没有会务的数据。请使用与启动时相同的 --data 和 DATABASE_URL。",
    "This database holds no data of Huiwu. Use the same --data and DATABASE_URL as for the start.",
  )
}
