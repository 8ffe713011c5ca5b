import { chmodSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { tryRestore } from "@/lib/cli/backup-verify"
import { onDatabase, openEmbedded } from "@/lib/cli/database"
import { openDemoDatabase } from "@/lib/cli/demo/database"
import { demoUsers } from "@/lib/cli/demo-data"
import { migrate } from "@/lib/platform/migrate"
import { makeDatabase } from "@/tests/support/clone"
import type { TestDatabase } from "@/tests/support/clone-database"
import { backupOf } from "@/tests/support/releases/recorded"
import { ask, wholeState } from "@/tests/support/whole-state"

const { platform } = process
const runOn = (value) => Object.defineProperty(process, "platform", { value })
let data: string
let named: TestDatabase

beforeEach(async () => {
  data = mkdtempSync(path.join(tmpdir(), "会务 数据-"))
  chmodSync(data, 0o711)
  named = await makeDatabase()
  vi.stubEnv("DATABASE_URL", named.url)
})
afterEach(async () => {
  runOn(platform)
  vi.unstubAllEnvs()
  await ask(named.url, "DROP DATABASE IF EXISTS huiwu_demo WITH (FORCE)")
  await named.drop()
  rmSync(data, { recursive: true })
})

test("the demo runs its own server although one is named, and refuses a data directory with real data", async () => {
  const demo = await openDemoDatabase(data)
  const before = await loadBackup(demo.url, backupOf("e991d55"))
    .then(() => wholeState(demo.url))
    .finally(demo.stop)
  expect(demo.embedded).toBe(true)
  await expect(openDemoDatabase(data)).rejects.toThrow(/holds real data.*--data/)
  const real = await openEmbedded(data)
  expect(await wholeState(real.url).finally(real.stop)).toEqual(before)
})

test("on Windows the demo gets a database beside the named one, and opens it again with the same secret", async () => {
  runOn("win32")
  const before = await wholeState(named.url)
  const { url } = await openDemoDatabase(data)
  expect(await ask(url, "SELECT current_database() AS name")).toEqual([{ name: "huiwu_demo" }])
  await migrate(url)
  await onDatabase(url, demoUsers)
  expect(await openDemoDatabase(data)).toMatchObject({ url })
  expect(await wholeState(named.url)).toEqual(before)
  vi.stubEnv("NEXTAUTH_SECRET", "")
  await expect(openDemoDatabase(data)).rejects.toThrow(/another data directory/)
})

test("on Windows the demo refuses a database of its name that holds anything else", async () => {
  runOn("win32")
  await ask((await openDemoDatabase(data)).url, "CREATE TABLE salaries AS SELECT 1")
  await expect(openDemoDatabase(data)).rejects.toThrow(/huiwu_demo holds real data/)
})

test("on Windows the demo says what it needs: a server, and the right to create a database", async () => {
  runOn("win32")
  vi.stubEnv("DATABASE_URL", named.programUrl)
  await expect(openDemoDatabase(data)).rejects.toThrow('ALTER ROLE "huiwu_app" CREATEDB')
  vi.stubEnv("DATABASE_URL", "")
  await expect(openDemoDatabase(data)).rejects.toThrow(/set DATABASE_URL/)
})

test("on Windows a back-up is tried in a database of its own, which is dropped", async () => {
  runOn("win32")
  const before = await wholeState(named.url)
  expect((await tryRestore(backupOf("e991d55"))).schema).toMatch(/^0003/)
  expect(await wholeState(named.url)).toEqual(before)
  expect(await ask(named.url, "SELECT datname FROM pg_database WHERE datname LIKE 'huiwu_verify%'")).toEqual([])
})
