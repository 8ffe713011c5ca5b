import { execFileSync } from "node:child_process"
import {
  copyFileSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { gzipSync } from "node:zlib"
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { verifyBackup } from "@/lib/platform/backup/file"
import { makeDatabase } from "@/tests/support/clone"
import type { TestDatabase } from "@/tests/support/clone-database"
import { commandOf } from "@/tests/support/command"
import { fileOf, RELEASES } from "@/tests/support/releases/recorded"
import { ask } from "@/tests/support/whole-state"

let database: TestDatabase
let folder: string

const at = (name: string): string => path.join(folder, name)
const backUp = (name: string) => commandOf(main)("backup", at(name), "--plain", "--data", at("data"))
const venuesIn = async (name: string): Promise<number | undefined> =>
  (await verifyBackup({ file: at(name), key: null })).tables.find((table) => table.name === "Venue")?.rows

beforeAll(async () => {
  database = await makeDatabase()
  await ask(database.url, `INSERT INTO "Venue" (id, name) SELECT g::text, g::text FROM generate_series(1, 77) g`)
})
afterAll(() => database.drop())
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "huiwu-target-"))
  vi.stubEnv("DATABASE_URL", database.url)
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

test.each(RELEASES)("replaces a backup of release %s", async (release) => {
  copyFileSync(fileOf(release, "backup.huiwu"), at("nightly"))
  expect(await backUp("nightly")).toMatchObject({ code: 0 })
  expect(await venuesIn("nightly")).toBe(77)
})

test.each<[string, Buffer]>([
  ["an empty file", Buffer.alloc(0)],
  ["a sealed backup whose key it does not have", Buffer.from(`huiwu-sealed-1\n${"x".repeat(99)}`)],
  ["a backup that was cut off", readFileSync(fileOf("e991d55", "backup.huiwu")).subarray(0, 900)],
])("replaces %s", async (_, content) => {
  writeFileSync(at("nightly"), content)
  expect(await backUp("nightly")).toMatchObject({ code: 0 })
  expect(await venuesIn("nightly")).toBe(77)
})

test.each<[string, Buffer]>([
  ["notes", Buffer.from("Call the caterer")],
  ["a single byte", Buffer.from("\n")],
  ["another gzip file", gzipSync('{"format":"something else"}\n')],
  ["a damaged gzip file", Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 255, 255, 255])],
])("refuses to replace %s, also through a link", async (_, content) => {
  writeFileSync(at("precious"), content)
  symlinkSync("precious", at("link"))
  for (const name of ["precious", "link"])
    expect(await backUp(name)).toMatchObject({ code: 1, err: expect.stringContaining("is not a backup") })
  expect(readFileSync(at("precious"))).toEqual(content)
  expect(lstatSync(at("link")).isSymbolicLink()).toBe(true)
})

test("refuses a folder and a pipe, and leaves them what they are", async () => {
  mkdirSync(at("folder"))
  execFileSync("mkfifo", [at("pipe")])
  for (const name of ["folder", "pipe"])
    expect(await backUp(name)).toMatchObject({ code: 1, err: expect.stringContaining("folder, device or pipe") })
  expect(lstatSync(at("pipe")).isFIFO()).toBe(true)
  expect(readdirSync(at("folder"))).toEqual([])
})

test("writes through a link, whether its file exists yet or not, and keeps the link", async () => {
  mkdirSync(at("disk"))
  symlinkSync("disk/nightly", at("link"))
  for (const night of ["first", "second"]) {
    expect(await backUp("link"), night).toMatchObject({ code: 0 })
    expect(lstatSync(at("link")).isSymbolicLink()).toBe(true)
    expect(await venuesIn("disk/nightly")).toBe(77)
  }
})

test("a backup that fails half-way leaves the earlier one whole, and nothing beside it", async () => {
  await backUp("nightly")
  const earlier = readFileSync(at("nightly"))
  await ask(database.url, 'CREATE TABLE "Unreadable" (id int)')
  vi.stubEnv("DATABASE_URL", database.programUrl)
  await expect(backUp("nightly").finally(() => ask(database.url, 'DROP TABLE "Unreadable"'))).rejects.toThrow(/denied/)
  expect(readFileSync(at("nightly"))).toEqual(earlier)
  expect(readdirSync(folder)).toEqual(["nightly"])
})
