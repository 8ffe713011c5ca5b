import { beforeEach, expect, it } from "vitest"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { storedHall } from "@/lib/core/venues/rules/stored"
import { saveHall } from "@/lib/core/venues/store/hall"
import { db } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { copyPlan } from "@/lib/seating/store/copy"
import { editLayout, startLayout } from "@/lib/seating/store/layout"
import { setLocked } from "@/lib/seating/store/lock"
import { applyMoves } from "@/lib/seating/store/move"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { shareHall } from "@/lib/seating/store/share"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { code, type Session, session, user } from "./session"

freshDatabase()
filesAgree()

let own: Session
let morning: { eventId: string; planId: string }
let night: typeof morning
const planOf = async (meetingId) => (await seatingPlanFor(own.organiser, own.eventId, meetingId)).plan
const shape = ({ description, seats }) => ({
  description,
  seats: seats.map((seat) => `${seat.participationId} ${seat.seatId}`).sort(),
})
const toTables = () => startLayout(own.organiser, { ...night, from: { kind: "tables", guests: 25, size: 10 } })
const edit = (change, actor = own.organiser) => editLayout(actor, { ...night, edit: change })
async function seat(...seatIds) {
  const { unseatedIds } = await planOf(own.second)
  const moves = seatIds.map((to, at) => ({ participationId: unseatedIds[at], from: null, to, reason: null }))
  expect(code(await applyMoves(own.organiser, { ...night, moves }))).toBe("ok")
  return moves.map(({ participationId }) => participationId)
}
async function press(redo = false) {
  const steps = await undoableFor(own.organiser, { ...night, area: "seating" })
  return code(
    await undoOrRedo(own.organiser, { eventId: own.eventId, stepId: steps[redo ? "redo" : "undo"][0].id, redo }),
  )
}

beforeEach(async () => {
  await db().event.deleteMany()
  await db().person.deleteMany()
  await db().room.deleteMany()
  await db().venue.deleteMany()
  own = await session()
  const start = async (meetingId) => ({
    eventId: own.eventId,
    planId: (await createAndArrangePlan(own.organiser, own.eventId, meetingId)).value.planId,
  })
  morning = await start(own.plenary)
  night = await start(own.second)
})

it("one hall has rows in the morning and tables at night, and undo brings the rows back with their people", async () => {
  const rows = shape(await planOf(own.plenary))
  const before = shape(await planOf(own.second))
  expect((await toTables()).value.unseated).toBe(before.seats.length)
  expect((await planOf(own.second)).geometry.tables).toHaveLength(3)
  expect(shape(await planOf(own.plenary))).toEqual(rows)
  expect(await press()).toBe("ok")
  expect(shape(await planOf(own.second))).toEqual(before)
  expect(await press(true)).toBe("ok")
  expect((await planOf(own.second)).geometry.seats).toHaveLength(30)
})

it("deleting a table unseats its people alone, and is refused for a locked one, a stranger and an unknown table", async () => {
  await toTables()
  const [first, second] = await seat("0/0/0", "0/1/0")
  await setLocked(own.organiser, { ...night, participationIds: [second], locked: true })
  const before = shape(await planOf(own.second))
  expect(code(await edit({ op: "remove", id: "0/1" }))).toBe("person_locked")
  expect(code(await edit({ op: "remove", id: "0/7" }))).toBe("no_such_object")
  expect(
    code(await edit({ op: "remove", id: "0/0" }, await user(`stranger-${first}-${night.planId}`, "ORGANISER"))),
  ).toBe("no_such_event")
  expect(code(await edit({ op: "remove", id: "0/0" }))).toBe("ok")
  expect(shape(await planOf(own.second)).seats).toEqual([`${second} 0/1/0`])
  expect(await press()).toBe("ok")
  expect(shape(await planOf(own.second))).toEqual(before)
})

it("adding a table is not undone while a colleague's guest sits at it", async () => {
  await toTables()
  await edit({ op: "add", key: "new", what: "long", name: "" })
  const colleague = await user(`colleague-${night.planId}`, "ORGANISER", { eventId: own.eventId })
  const [participationId] = (await planOf(own.second)).unseatedIds
  await applyMoves(colleague, { ...night, moves: [{ participationId, from: null, to: "0/new/0", reason: null }] })
  expect(await press()).toBe("step_overtaken")
  expect((await planOf(own.second)).geometry.tables).toHaveLength(4)
})

it("sessions that share seats share the layout, which only the first one changes", async () => {
  await toTables()
  await seat("0/0/0", "0/1/0")
  expect(code(await shareHall(own.organiser, { ...morning, fromPlanId: night.planId }))).toBe("ok")
  await edit({ op: "remove", id: "0/0" })
  expect(shape(await planOf(own.plenary))).toEqual(shape(await planOf(own.second)))
  expect(code(await editLayout(own.organiser, { ...morning, edit: { op: "renumber" } }))).toBe("hall_shared")
})

it("a copy takes the layout with the seats, and is undone as one", async () => {
  await toTables()
  await seat("0/2/4")
  const tables = shape(await planOf(own.second))
  expect(code(await copyPlan(own.organiser, { ...night, fromPlanId: morning.planId }))).toBe("ok")
  expect((await planOf(own.second)).geometry.tables).toEqual([])
  expect(await press()).toBe("ok")
  expect(shape(await planOf(own.second))).toEqual(tables)
})

it.each([
  [
    "is over",
    () => db().meeting.update({ where: { id: own.second }, data: { startsAt: new Date(0), endsAt: new Date(60_000) } }),
  ],
  ["has its own layout", () => edit({ op: "add", key: "p", what: "pillar", name: "" })],
])("a change of the room's layout passes by a session that %s", async (_, prepare) => {
  await prepare()
  const before = shape(await planOf(own.second))
  const hall = await db().hall.findFirstOrThrow()
  const { stage: _stage, ...smaller } = storedHall(hall.description)
  const admin = await user(`admin-${night.planId}`, "ADMINISTRATOR")
  expect(code(await saveHall(admin, hall.roomId, smaller, { confirmed: true }))).toBe("ok")
  expect(shape(await planOf(own.second))).toEqual(before)
  expect((await planOf(own.plenary)).geometry.stage).toBeNull()
})
