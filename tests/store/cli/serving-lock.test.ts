import { mkdtempSync, rmSync } from "node:fs"
import { hostname, tmpdir } from "node:os"
import path from "node:path"
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { markAsServed, withoutServers } from "@/lib/cli/serving-lock"
import { makeDatabase } from "@/tests/support/clone"
import type { TestDatabase } from "@/tests/support/clone-database"
import { commandOf } from "@/tests/support/command"
import { ask } from "@/tests/support/whole-state"

const data = mkdtempSync(path.join(tmpdir(), "huiwu-serving-"))
const huiwu = (...words: string[]) => commandOf(main)(...words, "--plain", "--data", data)
const HOLDERS =
  "FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE locktype = 'advisory' AND datname = current_database()"
let database: TestDatabase

beforeAll(async () => {
  database = await makeDatabase()
  vi.stubEnv("DATABASE_URL", database.url)
})
afterAll(async () => {
  vi.unstubAllEnvs()
  await database.drop()
  rmSync(data, { recursive: true })
})

test("restore is refused until the last server of an external database has stopped", async () => {
  const file = path.join(data, "earlier.huiwu")
  await huiwu("backup", file)
  await ask(database.url, `INSERT INTO "Venue" (id, name) VALUES ('v', 'later')`)
  const [stopFirst, stopSecond] = await Promise.all([markAsServed(database.url), markAsServed(database.programUrl)])
  await stopFirst()
  const refused = await huiwu("restore", file, "--force", "--no-copy").finally(stopSecond)
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining(`(huiwu@${hostname().slice(0, 50)}`) })
  expect(await ask(database.url, 'SELECT name FROM "Venue"')).toEqual([{ name: "later" }])
  expect(await huiwu("restore", file, "--force", "--no-copy")).toMatchObject({ code: 0 })
})

test("a server does not start during a restore, but one of another database does", async () => {
  const other = await makeDatabase(null)
  await withoutServers(database.url, async () => {
    await expect(markAsServed(database.url)).rejects.toThrow(/being restored/)
    await (await markAsServed(other.url))()
  }).finally(other.drop)
})

test("a server marks the database again after losing its connection", async () => {
  const stop = await markAsServed(database.url)
  try {
    const [lost] = await ask(database.url, `SELECT pid, pg_terminate_backend(pid) ${HOLDERS} AND mode = 'ShareLock'`)
    const others = () => ask(database.url, `SELECT pid ${HOLDERS} AND mode = 'ShareLock' AND pid <> ${lost?.pid}`)
    await expect.poll(others, { timeout: 60_000 }).toHaveLength(1)
  } finally {
    await stop()
  }
})
