import { afterAll, beforeAll, expect, inject, test } from "vitest"
import { killProgram, type Trial, type Undisturbed, undisturbed } from "@/tests/support/crash-rounds"
import { killedDatabase } from "@/tests/support/killed-database"
import { rounds } from "@/tests/support/rounds"
import { publishTrial } from "@/tests/support/trials"
import { ask } from "@/tests/support/whole-state"

const KILLS = rounds(2, 20)
const DATABASE_KILLS = rounds(1, 5)
const template = "crash_publish"
let trial: Trial
let whole: Undisturbed

const prepare = (server: string, from: string) => publishTrial({ server, from, template })

beforeAll(async () => {
  trial = await prepare(inject("databaseServer"), "huiwu_template")
  whole = await undisturbed(trial)
})

afterAll(async () => {
  await ask(inject("databaseServer"), `DROP DATABASE IF EXISTS ${template} WITH (FORCE)`)
})

test("an undisturbed publication writes the number, everybody's part, the notice, its copies and the mails together", () => {
  const { before, after } = whole
  const added = (table: string) => Number(after[table]) - Number(before[table])
  expect([before.versions, after.versions]).toEqual(["CHECKED -", "PUBLISHED 1"])
  expect(["Notice", "NoticeRecipient", "OutboxMessage", "AuditEntry"].map(added)).toEqual([
    1,
    Number(after.Participation),
    Math.ceil(Number(after.Person) / 3),
    1,
  ])
})

test("killed at seeded moments while publishing, the version is out for everybody or for nobody", async () => {
  const tally = await killProgram(trial, whole, KILLS)
  expect(tally.old + tally.fresh).toBeGreaterThanOrEqual(KILLS)
  expect(tally.old, "moments before the end").toBeGreaterThan(0)
  expect(tally.fresh, "moments after the end").toBeGreaterThan(0)
}, 600_000)

test("so does killing the database's process while publishing", async () => {
  const tally = await killedDatabase(prepare, DATABASE_KILLS)
  expect(tally.old + tally.fresh).toBeGreaterThanOrEqual(DATABASE_KILLS)
  expect(tally.brokenOff, "transactions that were broken off").toBeGreaterThan(0)
}, 600_000)
