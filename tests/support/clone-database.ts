import { Client } from "pg"
import { asProgram } from "@/lib/platform/postgres/grants"
import { serverVersion } from "@/lib/platform/postgres/server"

export type TestDatabase = {
  /** With the rights of its owner. */
  readonly url: string
  /** With those the program has when it serves. */
  readonly programUrl: string
  readonly drop: () => Promise<void>
}

/** What `prepare` of a run filled (test-server.ts). */
export const TEMPLATE = "huiwu_template"

/** PostgreSQL 14 always copies files, and does not know these words. */
const FILE_COPY = "STRATEGY FILE_COPY"

async function administer(server: string, sql: readonly string[]): Promise<void> {
  const client = new Client({ connectionString: server })
  await client.connect()
  try {
    const isOld = Number.parseInt(await serverVersion(client), 10) < 15
    for (const statement of sql) await client.query(isOld ? statement.replace(FILE_COPY, "") : statement)
  } finally {
    await client.end()
  }
}

/**
 * Makes the database `name` on the server whose maintenance database is `server`; one of that name is replaced, also while
 * a program is connected to it. Files are copied: nothing waits for the disk here, and that is faster than writing them to the log.
 */
export async function cloneDatabase(server: string, name: string, template: string): Promise<TestDatabase> {
  const drop = `DROP DATABASE IF EXISTS ${name} WITH (FORCE)`
  await administer(server, [drop, `CREATE DATABASE ${name} TEMPLATE ${template} ${FILE_COPY}`])
  const url = new URL(server)
  url.pathname = `/${name}`
  return { url: url.href, programUrl: asProgram(url.href), drop: () => administer(server, [drop]) }
}
