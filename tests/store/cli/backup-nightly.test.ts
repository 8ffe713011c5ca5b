import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, beforeEach, expect, test } from "vitest"
import { STANDARD_KEEP } from "@/lib/cli/backup-keep"
import { type Automatic, backUpBeforeUpgrade, backUpIfDue } from "@/lib/cli/backup-nightly"
import { verifyBackup } from "@/lib/platform/backup/file"
import { db } from "@/lib/platform/db"
import { killWhileRunning } from "@/tests/support/crash"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"

freshDatabase()

const base = mkdtempSync(path.join(tmpdir(), "huiwu-nightly-"))
afterAll(() => rmSync(base, { recursive: true }))

let now: Date
let input: Automatic
let count = 0
beforeEach(async () => {
  await db().backupRun.deleteMany()
  // Ten in the evening in Shanghai.
  now = new Date("2027-01-11T14:00:00Z")
  const folder = path.join(base, String(count++), "backups")
  input = {
    databaseUrl: process.env.DATABASE_URL ?? "",
    folder,
    key: "a long passphrase",
    keep: STANDARD_KEEP,
    now: () => now,
  }
})
const at = (time: string): void => {
  now = new Date(time)
}

test("is made once a night, also by several servers at once, and makes up for a night without power", async () => {
  expect(await Promise.all([1, 2, 3].map(() => backUpIfDue(input)))).toEqual(
    expect.arrayContaining(["made", "not due"]),
  )
  at("2027-01-11T17:59:00Z")
  expect(await backUpIfDue(input)).toBe("not due")
  at("2027-01-11T18:00:00Z")
  expect(await backUpIfDue(input)).toBe("made")
  expect(await backUpIfDue(input)).toBe("not due")
  at("2027-01-14T01:00:00Z")
  expect(await backUpIfDue(input)).toBe("made")
  expect(readdirSync(input.folder)).toEqual([
    "huiwu-2027-01-11-2200.huiwu",
    "huiwu-2027-01-12-0200.huiwu",
    "huiwu-2027-01-14-0900.huiwu",
  ])
  expect(await db().backupRun.findMany({ select: { error: true } })).toEqual([1, 2, 3].map(() => ({ error: null })))
})

test("is due at 02:00 in the organisation's zone, also after a day of 25 hours", async () => {
  const data = { settings: { zone: "America/New_York" } }
  await db().officeSettings.upsert({ where: { id: "office" }, create: data, update: data })
  for (const time of ["06T06:00", "06T18:00", "07T06:59", "07T07:00"]) {
    at(`2027-11-${time}:00Z`)
    await backUpIfDue(input)
  }
  await db().officeSettings.deleteMany()
  expect(await db().backupRun.count()).toBe(2)
  expect(readdirSync(input.folder)).toEqual(["huiwu-2027-11-06-0200.huiwu", "huiwu-2027-11-07-0200.huiwu"])
})

test("a failure is kept with its reason, and tried again after an hour; what a killed one left is removed", async () => {
  expectConsole(/backup.failed/)
  mkdirSync(path.dirname(input.folder), { recursive: true })
  writeFileSync(input.folder, "a file where the folder should be")
  expect(await backUpIfDue(input)).toBe("failed")
  expect(await db().backupRun.findMany()).toMatchObject([{ file: "", error: expect.stringContaining("EEXIST") }])
  rmSync(input.folder)
  for (const name of [".huiwu-backup-killed", ".huiwu-backup-running"])
    mkdirSync(path.join(input.folder, name), { recursive: true })
  utimesSync(path.join(input.folder, ".huiwu-backup-killed"), 0, 0)
  at("2027-01-11T14:59:00Z")
  expect(await backUpIfDue(input)).toBe("not due")
  at("2027-01-11T15:01:00Z")
  expect(await backUpIfDue(input)).toBe("made")
  expect(readdirSync(input.folder)).toEqual([".huiwu-backup-running", "huiwu-2027-01-11-2301.huiwu"])
})

test("a back-up that is killed leaves no file that looks whole, and nothing that can be read", async () => {
  await asOwner(`INSERT INTO "Venue" (id, name) SELECT g::text, 'Great Hall' || g FROM generate_series(1, 60000) g`)
  mkdirSync(input.folder, { recursive: true })
  const file = path.join(input.folder, "killed.huiwu")
  const env = { DATABASE_URL: input.databaseUrl, FILE: file }
  let struck = 0
  for (const moment of [0.1, 0.3, 0.5, 0.7]) {
    if ((await killWhileRunning("tests/support/scripts/back-up.ts", env, 1000, () => moment)) === "SIGKILL") struck += 1
    if (existsSync(file)) await verifyBackup({ file, key: "a long passphrase" })
  }
  expect(struck).toBeGreaterThan(0)
  const left = readdirSync(input.folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
  for (const { parentPath, name } of left)
    expect(readFileSync(path.join(parentPath, name)).includes("Great Hall"), name).toBe(false)
})

test("there is no upgrade without a back-up", async () => {
  mkdirSync(path.dirname(input.folder), { recursive: true })
  writeFileSync(input.folder, "")
  await expect(backUpBeforeUpgrade(input)).rejects.toThrow(/was not upgraded/)
})
