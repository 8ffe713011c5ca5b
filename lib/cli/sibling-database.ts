import { escapeIdentifier } from "pg"
import { reasonOf } from "@/lib/platform/log"
import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError, NoOwnServer } from "@/lib/platform/postgres/launcher-error"
import { type OpenDatabase, openExternal } from "./database"

export type SiblingDatabase = OpenDatabase & { readonly drop: () => Promise<void> }

/** Creates the database unless it exists. */
const ensureDatabase = (serverUrl: string, name: string): Promise<void> =>
  withClient(serverUrl, async (client) => {
    if ((await client.query("SELECT FROM pg_database WHERE datname = $1", [name])).rowCount) return
    const user = escapeIdentifier(client.user ?? "")
    const create = `CREATE DATABASE ${escapeIdentifier(name)} OWNER ${user} ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0`
    await client.query(create).catch((error: unknown) => {
      throw new LauncherError(
        `无法建立单独的数据库 ${name}：${reasonOf(error)}。请数据库管理员执行：ALTER ROLE ${user} CREATEDB;`,
        `The separate database ${name} cannot be created: ${reasonOf(error)}. Ask the database's administrator to run: ALTER ROLE ${user} CREATEDB;`,
      )
    })
  })

/**
 * The fallback for work that must not touch real data, after `error` kept the product from starting a server of its own: the database
 * `name` on the server of DATABASE_URL. Rethrows any other error, and this one if no server is named.
 */
export async function openSiblingDatabase(error: unknown, name: string): Promise<SiblingDatabase> {
  if (!(error instanceof NoOwnServer) || !process.env.DATABASE_URL) throw error
  const server = await openExternal(process.env.DATABASE_URL)
  await ensureDatabase(server.url, name)
  const sibling = (url: string): string => url.replace(/^([^/]*\/\/[^/?]*)[^?]*/, `$1/${name}`)
  const drop = async (): Promise<void> => {
    await withClient(server.url, (client) => client.query(`DROP DATABASE ${escapeIdentifier(name)}`))
  }
  const which = {
    zh: `${server.which.zh}，使用单独的数据库 ${name}`,
    en: `the separate database ${name} on ${server.which.en}`,
  }
  return { ...server, which, url: sibling(server.url), programUrl: sibling(server.programUrl), drop }
}
