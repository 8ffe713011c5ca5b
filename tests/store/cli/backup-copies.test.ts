import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { addDays } from "date-fns"
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest"
import { backUpAndCopy } from "@/lib/cli/backup-automatic"
import { checkBackupCopy } from "@/lib/cli/doctor/backup-copy"
import { main } from "@/lib/cli/main"
import { backupCopyFor } from "@/lib/core/office/queries/backup-copy"
import { chooseBackupFolder } from "@/lib/core/office/store/backup-folder"
import { verifyBackup } from "@/lib/platform/backup/file"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { commandOf } from "@/tests/support/command"
import { currentDatabase, freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

// A test has one disk. A folder counts as another while it is listed in `mounted`.
const mounted = vi.hoisted(() => {
  vi.resetModules()
  return new Set<string>()
})
vi.mock("@/lib/platform/backup/other-disk", async (original) => {
  const { isOnOtherDisk } = await original()
  return { isOnOtherDisk: async (folder, data) => (await isOnOtherDisk(folder, data)) || mounted.has(folder) }
})
afterAll(() => {
  vi.resetModules()
})

freshDatabase({ forEachTest: true })
let base: string
let data: string
let share: string

beforeEach(() => {
  base = mkdtempSync(path.join(tmpdir(), "huiwu-copies-"))
  data = path.join(base, "data")
  share = path.join(base, "share")
  for (const folder of [data, share]) mkdirSync(folder)
  mounted.add(share)
  vi.stubEnv("HUIWU_KEY_FINGERPRINT", "0".repeat(32))
  vi.stubEnv("HUIWU_DATA", data)
  vi.stubEnv("DATABASE_OWNER_URL", currentDatabase().url)
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(base, { recursive: true })
})

const day = (later: number): Date => addDays(clock.now(), later)
const night = (later: number, folder = path.join(data, "backups")) => {
  const keep = { days: 2, weeks: 0, months: 0 }
  return backUpAndCopy({ databaseUrl: currentDatabase().url, folder, key: null, keep, now: () => day(later) }, data)
}
const backupsIn = (folder: string): string[] => readdirSync(folder).filter((name) => name.endsWith(".huiwu"))

/** Whether Today reminds, and what the doctor finds. */
async function judged(later = 0) {
  const admin = { kind: "user", id: "a", name: "a", role: "ADMINISTRATOR" } as const
  const { ok } = await checkBackupCopy(currentDatabase().url, data, day(later))
  return [(await backupCopyFor(admin, day(later)))?.isMissing, ok]
}
const REMINDED = [true, "warning"]
const SETTLED = [false, true]

it("reminds until a copy is in the chosen folder, and again when that disk has gone", async () => {
  const admin = await makeUser("admin", "ADMINISTRATOR")
  await night(0)
  expect(await judged()).toEqual(REMINDED)
  expect(await chooseBackupFolder(admin, { folder: share })).toMatchObject({ ok: true })
  const [copy = ""] = backupsIn(share)
  await verifyBackup({ file: path.join(share, copy), key: null })
  expect([await judged(), readdirSync(share)]).toEqual([SETTLED, [copy]])

  mounted.delete(share)
  await night(1)
  expect([await judged(1), backupsIn(share)]).toEqual([REMINDED, [copy]])
  mounted.add(share)
  await night(1)
  expect([await judged(1), backupsIn(share).length]).toEqual([SETTLED, 2])
})

it("removes its own old copies and no others, and takes the record of erasures along", async () => {
  const foreign = "huiwu-2020-01-01-0200.huiwu"
  writeFileSync(path.join(share, foreign), "of another installation")
  await chooseBackupFolder(await makeUser("admin", "ADMINISTRATOR"), { folder: share })
  await db().erasure.create({ data: { id: "p1", byRule: true } })
  for (const later of [0, 1, 2]) await night(later)
  expect(readdirSync(share)).toEqual([foreign, ...backupsIn(path.join(data, "backups")), "huiwu-erasures.txt"])
})

it("refuses a folder that is on the same disk, missing, a file or not absolute, and anybody but an administrator", async () => {
  const admin = await makeUser("admin", "ADMINISTRATOR")
  writeFileSync(path.join(base, "file"), "")
  mounted.add(path.join(base, "file"))
  const codes = []
  for (const folder of [base, path.join(base, "none"), path.join(base, "file"), "share"])
    codes.push((await chooseBackupFolder(admin, { folder })).refusal?.code)
  codes.push((await chooseBackupFolder(await makeUser("clerk", "ORGANISER"), { folder: share })).refusal?.code)
  expect(codes).toEqual(["backup_folder_same_disk", ...Array(3).fill("backup_folder_unusable"), "not_allowed"])
})

it("is content with automatic backups that are written to another disk", async () => {
  await night(0, share)
  expect(await judged()).toEqual(SETTLED)
})

it.each<[string, () => string[], unknown[]]>([
  ["a backup onto the same disk", () => [path.join(base, "b.huiwu"), "--plain"], REMINDED],
  ["a backup onto another disk", () => [path.join(share, "b.huiwu"), "--plain"], SETTLED],
  ["a script's report of its copy", () => ["--copied-to", "nas:/huiwu"], SETTLED],
])("%s counts as it should, and for a week at most", async (_, words, state) => {
  await night(0)
  expect(await commandOf(main)("backup", ...words())).toMatchObject({ code: 0 })
  expect([await judged(6), await judged(8)]).toEqual([state, REMINDED])
})
