// @module-tag long
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, beforeAll, expect, it, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { KEPT_ROWS_MB } from "@/lib/core/undo-steps/schema/removed"
import type { UserActor } from "@/lib/kernel/actor"
import { catalogueOf } from "@/lib/platform/catalogue"
import { closeDb, db, inTransaction } from "@/lib/platform/db"
import { openTasks, writeTasks } from "@/lib/session/tasks/store/write"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { event, organiser } from "@/tests/store/core/meetings/stage"
import { code } from "@/tests/store/seating/session"
import { makeDatabase } from "@/tests/support/clone"
import { commandOf } from "@/tests/support/command"
import { accessOf, fileOf } from "@/tests/support/releases/recorded"
import { ask } from "@/tests/support/whole-state"

// The back-up of a release has rows in every table that it knew. Two tables that no noun knows stand for those to come.
const RELEASE = "62881751"
const { secret, ids } = accessOf(RELEASE)
const { eventId, meetingId } = ids
const database = await makeDatabase(null)
const folder = mkdtempSync(path.join(tmpdir(), "huiwu-undo-"))
const sql = (text: string) => ask(database.url, text)
let actor: UserActor

beforeAll(async () => {
  vi.stubEnv("DATABASE_URL", database.url)
  vi.stubEnv("NEXTAUTH_SECRET", secret)
  const { code, err } = await commandOf(main)("restore", fileOf(RELEASE, "backup.huiwu"), "--data", folder)
  if (code !== 0) throw new Error(err)
  actor = await organiser(eventId)
  await sql(`DELETE FROM "Register"; DELETE FROM "Step";
    CREATE TABLE "Ride" (id text PRIMARY KEY, "meetingId" text REFERENCES "Meeting" ON DELETE CASCADE,
      "riderId" text REFERENCES "Participation" ON DELETE CASCADE, "driverId" text REFERENCES "Participation" ON DELETE SET NULL,
      "returnId" text REFERENCES "Ride" ON DELETE SET NULL, ticket bytea, details jsonb);
    CREATE TABLE "Stop" ("rideId" text REFERENCES "Ride" ON DELETE CASCADE, number int, at timestamptz, PRIMARY KEY ("rideId", number));
    INSERT INTO "Ride" SELECT id, '${meetingId}', id, lag(id) OVER (ORDER BY id), lead(id) OVER (ORDER BY id), '\\x00ff', '{"a": [1.5]}'
      FROM "Participation";
    INSERT INTO "Stop" SELECT id, 1, now() FROM "Ride"`)
})
afterAll(async () => {
  await closeDb()
  await database.drop()
  rmSync(folder, { recursive: true })
  vi.unstubAllEnvs()
})

/** Tables that record what happens, and room holds, which are written anew from the meetings. */
const MOVING_ON = /^(_prisma|Audit|ApiChange$|Step$|Occupancy$)/

/** Every row of every table, without the counters that each change raises. */
async function everything(): Promise<Record<string, unknown>> {
  const names = [...(await catalogueOf(db())).tables.keys()].filter((name) => !MOVING_ON.test(name))
  // A redo notes the addresses of those removed in new rows.
  const row = (name: string) =>
    `to_jsonb(stored) - ARRAY[${name === "HeardFact" ? "'id', 'createdAt'" : "'revision', 'draftRevision', 'updatedAt'"}]`
  const each = names.map(
    (name) => `SELECT '${name}' AS name, jsonb_agg(${row(name)} ORDER BY ${row(name)}) AS rows FROM "${name}" stored`,
  )
  return Object.fromEntries((await sql(each.join(" UNION ALL "))).map(({ name, rows }) => [name, rows]))
}
const newestStep = async (): Promise<string> =>
  String((await db().step.findFirstOrThrow({ orderBy: { id: "desc" } })).id)
const turn = (stepId: string, how: { redo?: boolean; anyway?: boolean } = {}) =>
  undoOrRedo(actor, { eventId, stepId, redo: false, ...how })

/** Removes, then takes it back, makes it again and takes it back. Returns the tables that the removal changed. */
async function expectRoundTrip(remove: () => Promise<Parameters<typeof code>[0]>): Promise<string[]> {
  const before = await everything()
  expect(code(await remove())).toBe("ok")
  const after = await everything()
  const stepId = await newestStep()
  for (const redo of [false, true, false]) {
    expect(await turn(stepId, { redo })).toMatchObject({ ok: true })
    expect(await everything()).toEqual(redo ? after : before)
  }
  return Object.keys(before).filter((name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]))
}
const remove = (...people: string[]) => deleteParticipants(actor, { eventId, ids: people })
const seated = () => db().seatAssignment.findMany({ where: { plan: { meetingId } }, orderBy: { seatId: "asc" } })

it("people come back with every row and reference of every table", async () => {
  const people = (await db().participation.findMany({ where: { eventId } })).map(({ id }) => id)
  const keys = (await catalogueOf(db())).foreignKeys.filter(({ target }) => target === "Participation")
  for (const { table, columns } of keys.filter(({ onDelete }) => onDelete === "clear"))
    await sql(`UPDATE "${table}" SET "${columns[0]}" = '${people[0]}' WHERE "${columns[0]}" IS NULL
      AND ctid = (SELECT min(ctid) FROM "${table}")`)
  const filled = await everything()
  const changed = await expectRoundTrip(() => remove(...people))
  expect(changed).toEqual(expect.arrayContaining(["AreaLead", "Person", "SeatHistory", "PhoneCall", "Stop"]))
  expect(keys.filter(({ table }) => filled[table] !== null && !changed.includes(table))).toEqual([])
  await expectRoundTrip(() => remove(people[0] ?? ""))
})

it("a meeting comes back with every row and reference of every table, and a task with its files", async () => {
  const changed = await expectRoundTrip(() => deleteMeeting(actor, { eventId, meetingId, confirmed: true }))
  expect(changed).toEqual(expect.arrayContaining(["GateClosing", "SeatAssignment", "Task", "RunMark", "Stop"]))
  const drop = [(await db().taskFile.findFirstOrThrow()).taskId]
  const dropTask = () =>
    inTransaction(async (tx) => {
      const open = await openTasks(tx, actor, eventId)
      return open.ok ? writeTasks(open.value, actor, "task.delete", { drop }) : open
    })
  expect(await expectRoundTrip(dropTask)).toContain("TaskFile")
})

it("what cannot come back is named and nothing changes, until the rest is asked for", async () => {
  const [seat, other] = await seated()
  const { participationId: id, seatId } = seat
  await sql(`UPDATE "AreaLead" SET "backupId" = '${id}'`)
  await remove(id)
  const stepId = await newestStep()
  await db().seatAssignment.update({ where: { id: other.id }, data: { seatId } })
  await sql(`UPDATE "AreaLead" SET "backupId" = '${other.participationId}'`)
  const before = await everything()
  const refused = await turn(stepId)
  expect(refused.refusal.code).toBe("rows_cannot_return")
  expect(refused.refusal.tables.toSorted()).toEqual(["AreaLead", "SeatAssignment"])
  expect(await everything()).toEqual(before)
  expect(code(await turn(stepId, { anyway: true }))).toBe("ok")
  expect(await sql(`SELECT number FROM "Stop" WHERE "rideId" = '${id}'`)).toHaveLength(1)
  expect(await db().areaLead.count({ where: { backupId: id } })).toBe(0)
  expect((await seated()).find((taken) => taken.seatId === seatId)?.id).toBe(other.id)
})

it("a seat that the hall has lost, rows that are too large, and a column that an upgrade demands are named too", {
  tags: "ci",
}, async () => {
  const [{ id, participationId }] = await seated()
  await db().seatAssignment.update({ where: { id }, data: { seatId: "gone" } })
  await sql(
    `UPDATE "Ride" SET ticket = convert_to(repeat('x', ${KEPT_ROWS_MB * 2 ** 19}), 'UTF8') WHERE id = '${participationId}'`,
  )
  await db().dutyLeave.create({ data: { participationId, startsAt: new Date(0), endsAt: new Date(1) } })
  await remove(participationId)
  await sql(`ALTER TABLE "DutyLeave" ADD reason text NOT NULL DEFAULT ''; ALTER TABLE "DutyLeave" ALTER reason DROP DEFAULT;
    ALTER TABLE "Participation" ADD added text NOT NULL DEFAULT ''`)
  const stepId = await newestStep()
  expect((await turn(stepId)).refusal.tables.toSorted()).toEqual(["DutyLeave", "Ride", "SeatAssignment"])
  await sql(`ALTER TABLE "DutyLeave" DROP reason`)
  expect(code(await turn(stepId, { anyway: true }))).toBe("ok")
})

it("a step that holds no rows, as the releases wrote them, still brings its person back", { tags: "ci" }, async () => {
  const [{ participationId: id }] = await seated()
  await remove(id)
  await sql(`UPDATE "Step" SET data = data - 'removed'`)
  expect(code(await turn(await newestStep()))).toBe("ok")
  expect(await db().participation.count({ where: { id } })).toBe(1)
})

it("somebody erased in another event stays in no step of the event that they have left", { tags: "ci" }, async () => {
  const [{ participationId: id }] = await seated()
  const { personId, person } = await db().participation.findUniqueOrThrow({ where: { id }, include: { person: true } })
  const elsewhere = await event()
  const place = await db().participation.create({ data: { eventId: elsewhere.eventId, personId, category: "DEPUTY" } })
  await deleteMeeting(actor, { eventId, meetingId, confirmed: true })
  await remove(id)
  const steps = async (): Promise<string> => JSON.stringify(await sql('SELECT words, data FROM "Step"'))
  expect(await steps()).toContain(person.name)
  expect(code(await erasePerson(elsewhere.actor, { eventId: elsewhere.eventId, participationId: place.id }))).toBe("ok")
  for (const trace of [id, personId]) expect(await steps()).not.toContain(trace)
})
