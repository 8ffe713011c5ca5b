import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { keptLeaveKey } from "@/lib/cars/cars/rules/leave"
import type { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { madePapers } from "@/lib/session/documents/queries/made"
import { loadCardTaskSteps } from "@/lib/session/tasks/queries/card-moves"
import { loadAssigner } from "@/lib/session/tasks/queries/own-sheet"
import { typedDuesOf } from "@/lib/session/tasks/queries/typed-dues"
import { event } from "@/tests/store/core/meetings/stage"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { runMigrationPart } from "@/tests/support/releases/migration-part"

freshDatabase({ forEachTest: true })

const migration = readFileSync("prisma/migrations/0146_state_columns/migration.sql", "utf8")
const upgrade = () => asOwner(migration.slice(migration.indexOf("-- The new columns")))

const EARLIER = new Date("2027-01-04T02:00:00Z")
const LATER = new Date("2027-01-05T02:00:00Z")

type Entry = Partial<Prisma.AuditEntryUncheckedCreateInput>

/** Without `after`, the entry is like one that was erased. */
const log = (action: string, subjectId: string, entry: Entry = {}) =>
  db().auditEntry.create({
    data: {
      action,
      subjectKind: action.split(".")[0],
      subjectId,
      subjectTitle: "",
      actorId: "system",
      actorName: "",
      ...entry,
    },
  })

const addTask = async (eventId: string, fields: object = {}): Promise<string> =>
  (await db().task.create({ data: { eventId, kind: "OTHER", title: "布置", ...fields } })).id

const addAccount = async (loginName: string, disabledAt: Date | null = null): Promise<string> =>
  (
    await db().user.create({
      data: { loginName, displayName: loginName, role: "ORGANISER", passwordHash: "", disabledAt },
    })
  ).id

test("tasks get their typed deadline, their last active assigner and whether they were reopened", async () => {
  const { eventId } = await event()
  const [typed, reopened] = [await addTask(eventId), await addTask(eventId)]
  const [first, second, gone] = [await addAccount("first"), await addAccount("second"), await addAccount("gone", LATER)]
  const due = { words: "会前两天", at: EARLIER.toISOString() }
  await log("task.create", typed, { actorId: first, after: { ownerId: "a", _typed: due } })
  await log("task.assign", typed, { actorId: second, before: { ownerId: "a" }, after: { ownerId: "b" } })
  await log("task.update", typed, { actorId: first, before: { ownerId: "b" }, after: { ownerId: "b" } })
  await log("task.assign", typed, { actorId: gone, before: { ownerId: "b" }, after: { ownerId: "c" } })
  await log("task.create", reopened, { actorId: first })
  await log("task.reopen", reopened)
  await upgrade()
  expect(await typedDuesOf(eventId, db())).toEqual(new Map([[typed, due]]))
  expect(await loadAssigner([{ id: typed }])).toMatchObject({ id: second })
  expect(await loadAssigner([{ id: reopened }])).toBeNull()
  expect(await db().task.findMany({ where: { wasReopened: true } })).toMatchObject([{ id: reopened, revision: 0 }])
})

test("a card task gets its last list of moves, which counts as accepted only if that came afterwards", async () => {
  const { eventId } = await event()
  const cards = { oneOff: true, area: "cards" }
  const [renewed, accepted] = [await addTask(eventId, cards), await addTask(eventId, cards)]
  const move = (card: string, more: object = {}) => ({ card, from: "1", to: "2", ...more })
  const moves = [move("m a", { part: 1 }), move("m b"), move("m c", { isUnpublished: true })]
  for (const id of [renewed, accepted]) {
    await log("task.create", id, { after: { _cards: [move("m a")] } })
    await log("task.accept", id)
    await log("task.update", id, { after: { _cards: moves } })
    await log("task.update", id, { after: { title: "换桌签" } })
  }
  await log("task.reopen", accepted)
  await upgrade()
  const steps = await loadCardTaskSteps(eventId, db())
  expect(Object.fromEntries(steps.map((task) => [task.id, task.moves]))).toEqual({
    [renewed]: moves,
    [accepted]: [moves[0], move("m b", { part: 2 }), moves[2]],
  })
})

async function addRide(): Promise<string> {
  const { id: placeId } = await db().place.create({ data: { name: "县政府" } })
  const asked = { originKind: "form", state: "APPROVED", askedById: "", askedByName: "", createdAt: EARLIER }
  const { id } = await db().carRequest.create({
    data: { ...asked, fromId: placeId, toId: placeId, shape: "ONE_WAY", at: LATER },
  })
  return id
}

test("a ride gets each move of which its riders were warned, and the API's feed shows no change", async () => {
  const id = await addRide()
  await log("car_request.warn", id, { after: { _moves: ["a", "b"] } })
  await log("car_request.warn", id, { after: { _moves: ["b", "c"] } })
  await log("car_request.warn", id)
  const feed = await db().apiChange.findMany({ orderBy: { id: "asc" } })
  await runMigrationPart("0148_mails_visits_warnings", "-- Rides")
  expect((await db().carRequest.findUniqueOrThrow({ where: { id } })).warnedMoves).toEqual(["a", "b", "c"])
  expect(await db().apiChange.findMany({ orderBy: { id: "asc" } })).toEqual(feed)
})

test("a ride gets each decision to keep it, and the API's feed shows no change", async () => {
  const id = await addRide()
  await log("car_request.keep", id, { after: { startsAt: EARLIER.toISOString(), _leaveIds: ["a"] } })
  await log("car_request.keep", id, { after: { startsAt: LATER.toISOString(), _leaveIds: ["b", "c"] } })
  await log("car_request.keep", id)
  const feed = await db().apiChange.findMany({ orderBy: { id: "asc" } })
  await upgrade()
  expect((await db().carRequest.findUniqueOrThrow({ where: { id } })).keptLeaveKeys).toEqual([
    keptLeaveKey("a", toMinutes(EARLIER)),
    keptLeaveKey("b", toMinutes(LATER)),
    keptLeaveKey("c", toMinutes(LATER)),
  ])
  expect(await db().apiChange.findMany({ orderBy: { id: "asc" } })).toEqual(feed)
})

test("an incident gets its reporter, and a kept lesson the time of the last decision to keep one", async () => {
  const { eventId } = await event()
  const { id } = await db().incident.create({ data: { eventId, title: "停电", place: "", reportMinutes: 10 } })
  const lesson = { source: "own", key: "a", kept: true, text: "备用电源", area: "venue", form: "task", leadDays: 1 }
  await db().lesson.create({ data: { eventId, ...lesson } })
  await log("incident.create", id, { actorId: "reporter" })
  await log("incident.note", id, { actorId: "colleague" })
  await log("lesson.keep", eventId, { at: EARLIER })
  await log("lesson.keep", eventId, { at: LATER })
  await log("lesson.drop", eventId, { at: new Date("2027-01-06T02:00:00Z") })
  await upgrade()
  expect(await db().incident.findMany()).toMatchObject([{ reporterId: "reporter" }])
  expect(await db().lesson.findMany()).toMatchObject([{ keptAt: LATER }])
})

test("accepted gaps and the last print of each paper are kept, except those of deleted events", async () => {
  const { eventId } = await event()
  const print = (after: Entry["after"], id = eventId) => log("document.print", id, { eventId: id, after })
  const made = (name: string, at: Date, mark: string) => ({
    _made: name,
    _at: at.toISOString(),
    _locale: "en",
    _mark: mark,
  })
  await print({ _accepted: "handbook a b" })
  await print({ _accepted: "handbook b" })
  await print({ _accepted: "handbook " })
  await print(made("review 1", EARLIER, "old"))
  await print(made("review 1", LATER, "new"))
  await print({ ...made("review 2", LATER, "lost"), _accepted: "handbook c" }, "deleted")
  await upgrade()
  expect(await db().acceptedHandbookGap.findMany({ orderBy: { key: "asc" } })).toEqual([
    { eventId, key: "a" },
    { eventId, key: "b" },
  ])
  expect(await madePapers("review ")).toEqual(new Map([["review 1", { now: LATER, locale: "en", sameAs: "new" }]]))
})
