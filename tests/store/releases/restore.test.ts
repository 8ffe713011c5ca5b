import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, beforeEach, expect, it, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { main } from "@/lib/cli/main"
import { writeBackup } from "@/lib/platform/backup/write"
import { makeDatabase } from "@/tests/support/clone"
import type { TestDatabase } from "@/tests/support/clone-database"
import { commandOf } from "@/tests/support/command"
import { fileOf } from "@/tests/support/releases/recorded"
import { ask } from "@/tests/support/whole-state"

const FIRST = fileOf("e991d55", "backup.huiwu")
let database: TestDatabase
let data: string

const huiwu = (...words: string[]) => commandOf(main)(...words, "--data", data)
const venues = async () =>
  (await ask(database.url, 'SELECT name FROM "Venue" ORDER BY name COLLATE "C"')).map(({ name }) => name)
const backUp = (name: string, key: string | null) =>
  writeBackup(database.url, path.join(data, name), { version: "1", madeAt: new Date(0), key })

beforeEach(async () => {
  database = await makeDatabase()
  data = mkdtempSync(path.join(tmpdir(), "huiwu-restore-"))
  vi.stubEnv("DATABASE_URL", database.url)
  await ask(database.url, `INSERT INTO "Venue" (id, name) VALUES ('v', '文化宫')`)
})
afterEach(async () => {
  vi.unstubAllEnvs()
  await database.drop()
  rmSync(data, { recursive: true })
})

it("takes an unencrypted backup of the first release only with --plain, and keeps what --force replaces", async () => {
  expect(await huiwu("restore", FIRST, "--plain")).toMatchObject({ code: 1, err: expect.stringContaining("--force") })
  expect(await huiwu("restore", FIRST, "--force")).toMatchObject({ code: 1, err: expect.stringContaining("--plain") })
  expect(await venues()).toEqual(["文化宫"])
  expect(await huiwu("restore", FIRST, "--force", "--plain")).toMatchObject({ code: 0 })
  expect(await venues()).toEqual(["云溪宾馆", "人民会堂"])

  const [replaced = ""] = readdirSync(path.join(data, "backups"))
  expect(await huiwu("restore", path.join(data, "backups", replaced), "--force")).toMatchObject({ code: 0, err: "" })
  expect(await venues()).toEqual(["文化宫"])
})

it("holds the messages of an earlier release's backup, which an upgrade alone does not", async () => {
  const holds = () => ask(database.url, 'SELECT FROM "RestoreHold"')
  await loadBackup(database.url, { file: FIRST, key: null }, { force: true })
  expect(await holds()).toHaveLength(0)
  await huiwu("restore", FIRST, "--force", "--plain", "--no-copy")
  expect(await holds()).toHaveLength(1)
})

it("needs --plain for a back-up that could have been sealed and is not", async () => {
  await backUp("plain.huiwu", null)
  const restore = ["restore", path.join(data, "plain.huiwu"), "--force"]
  expect(await huiwu(...restore)).toMatchObject({ code: 1, err: expect.stringContaining("--plain") })
  expect(await huiwu(...restore, "--plain")).toMatchObject({ code: 0 })
})

it("warns of a back-up that gets a new key, because its data directory had none", async () => {
  vi.stubEnv("NEXTAUTH_SECRET", "")
  expect(await huiwu("backup", path.join(data, "first"))).toMatchObject({
    code: 0,
    err: expect.stringContaining("had no key"),
  })
  expect(await huiwu("backup", path.join(data, "second"))).toMatchObject({ code: 0, err: "" })
})

it("saves what --force replaces by a backup of the same schema, and says where", async () => {
  await backUp("earlier.huiwu", null)
  await ask(database.url, `UPDATE "Venue" SET name = '新礼堂'`)
  const { code, out } = await huiwu("restore", path.join(data, "earlier.huiwu"), "--force", "--plain")
  expect([code, await venues()]).toEqual([0, ["文化宫"]])
  const [, copy = ""] = /backed up in: (\S+)/.exec(out) ?? []
  expect(await huiwu("restore", copy, "--force", "--no-copy")).toMatchObject({ code: 0 })
  expect(await venues()).toEqual(["新礼堂"])
  expect(readdirSync(path.join(data, "backups"))).toEqual([path.basename(copy)])
})

it("stops when it cannot save what --force replaces, and names the flag that does without", async () => {
  await backUp("earlier.huiwu", null)
  await ask(database.url, `UPDATE "Venue" SET name = '新礼堂'`)
  writeFileSync(path.join(data, "backups"), "not a folder")
  const restore = ["restore", path.join(data, "earlier.huiwu"), "--plain"]
  expect(await huiwu(...restore, "--force")).toMatchObject({ code: 1, err: expect.stringContaining("--no-copy") })
  expect(await huiwu(...restore, "--no-copy")).toMatchObject({ code: 1, err: expect.stringContaining("--force") })
  expect(await venues()).toEqual(["新礼堂"])
  expect(await huiwu(...restore, "--force", "--no-copy")).toMatchObject({ code: 0 })
  expect(await venues()).toEqual(["文化宫"])
})
