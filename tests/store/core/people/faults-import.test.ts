import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, beforeAll, expect, inject, test } from "vitest"
import { killProgram, type Trial, type Undisturbed, undisturbed } from "@/tests/support/crash-rounds"
import { killedDatabase } from "@/tests/support/killed-database"
import { rosterFile } from "@/tests/support/roster-file"
import { rounds } from "@/tests/support/rounds"
import { importTrial } from "@/tests/support/trials"
import { ask } from "@/tests/support/whole-state"

const PEOPLE = 1000
const KILLS = rounds(2, 20)
const DATABASE_KILLS = rounds(1, 5)
const template = "crash_import"
let folder: string
let roster: string
let trial: Trial
let whole: Undisturbed

const prepare = (server: string, from: string) => importTrial({ server, from, template }, roster)

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "huiwu-roster-"))
  roster = path.join(folder, "roster.xlsx")
  writeFileSync(roster, await rosterFile(PEOPLE))
  trial = await prepare(inject("databaseServer"), "huiwu_template")
  whole = await undisturbed(trial)
})

afterAll(async () => {
  await ask(inject("databaseServer"), `DROP DATABASE IF EXISTS ${template} WITH (FORCE)`)
  rmSync(folder, { recursive: true, force: true })
})

test("an undisturbed import writes people, places in the event, delegations and one audit row together", () => {
  const { before, after } = whole
  const added = (table: string) => Number(after[table]) - Number(before[table])
  expect(["Person", "Participation", "Group", "AuditEntry"].map(added)).toEqual([PEOPLE, PEOPLE, 17, 1])
  expect(after.revision).not.toBe(before.revision)
})

test("killed at seeded moments during an import, the database holds the old state or the new one, never half", async () => {
  const tally = await killProgram(trial, whole, KILLS)
  expect(tally.old + tally.fresh).toBeGreaterThanOrEqual(KILLS)
  expect(tally.old, "moments before the end").toBeGreaterThan(0)
  expect(tally.fresh, "moments after the end").toBeGreaterThan(0)
}, 600_000)

test("so does killing the database's process during an import", async () => {
  const tally = await killedDatabase(prepare, DATABASE_KILLS)
  expect(tally.old + tally.fresh).toBeGreaterThanOrEqual(DATABASE_KILLS)
  expect(tally.brokenOff, "transactions that were broken off").toBeGreaterThan(0)
}, 600_000)
