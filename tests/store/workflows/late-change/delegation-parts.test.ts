// @module-tag long
import { beforeEach, expect, test } from "vitest"
import { electionSetup } from "@/lib/day/votes/schema/election"
import { busesFor } from "@/lib/logistics/buses/queries/page-data"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { db } from "@/lib/platform/db"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import type { ChangeInput } from "@/lib/workflows/late-change/schema"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { accepted, published } from "../publishing/flow"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()

let late: LateDesk
let eventId: string
/** 赵四 goes from 南坪镇 to 城关镇 in every test. */
let oldGroupId: string
let newGroupId: string
const groupIdOf = async (shortName: string) => (await db().group.findFirstOrThrow({ where: { eventId, shortName } })).id
beforeEach(async () => {
  late = await lateDesk()
  eventId = late.session.eventId
  oldGroupId = await groupIdOf("南坪镇")
  newGroupId = await groupIdOf("城关镇")
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
})

const move = (answers: object = {}) =>
  late.asked({ what: "delegation", who: late.idOf("赵四"), groupId: newGroupId }, { answers })
const linesOf = async (by: string, input = move()) => saidBy((await late.desk(input)).lines, by)
const publish = async (versionId: string | null) =>
  accepted(await confirmUrgent(late.session.checker, versionId ?? "", later(10)))

/** Confirms and publishes the change. Returns how to take it back. */
async function carryOut(input: ChangeInput = move()): Promise<() => Promise<unknown>> {
  const { changeId, versionId } = accepted(await late.confirm(input))
  await publish(versionId)
  return async () =>
    publish(accepted(await undoAndReview(late.session.organiser, { eventId, changeId }, later(11))).versionId)
}

async function newsOf(name: string): Promise<string> {
  const reader = { kind: "delegate" as const, participationId: late.idOf(name), eventId, name }
  return JSON.stringify(await changesSince(reader, (await ownPart(reader)) ?? expect.fail(), 0))
}

/** Each delegation rides a bus of its own to the opening, led by its first deputy. Returns how to read the riders. */
async function withBuses(seats: number): Promise<() => Promise<string[][]>> {
  for (const [name, leader, rider] of [
    ["1号车", "李龚", "王伟"],
    ["2号车", "张三", "赵四"],
  ]) {
    const { id: busId } = await db().bus.create({
      data: { eventId, name, seats, stop: "云溪宾馆", leaderId: late.idOf(leader) },
    })
    await db().busRun.create({ data: { busId, meetingId: late.session.opening, before: 40, after: 10, minutes: 15 } })
    await db().busRider.create({ data: { busId, participationId: late.idOf(rider) } })
  }
  return async () => {
    const { shuttles, nameOf } = await busesFor(late.session.organiser, eventId, later(1))
    return shuttles[0].runs.map((run) => run.riders.map(nameOf))
  }
}
const AS_BEFORE = [
  ["李龚", "王伟"],
  ["张三", "赵四"],
]

test("a deputy changes to the bus of the new delegation, both leaders are told, and the undo tells all three", async () => {
  const riders = await withBuses(3)
  expect(await linesOf("buses.riders")).toEqual([expect.stringMatching(/^赵四：.*1号车/)])
  const undo = await carryOut()
  expect(await riders()).toEqual([["李龚", "王伟", "赵四"], ["张三"]])
  expect(await newsOf("赵四")).toMatch(/乘车改为：[^"]*1号车/)
  expect(await newsOf("李龚")).toContain("1号车增加乘车人员：赵四")
  expect(await newsOf("张三")).toContain("赵四不再乘2号车")
  await undo()
  expect(await riders()).toEqual(AS_BEFORE)
  expect(await newsOf("赵四")).toMatch(/乘车改为：[^"]*2号车/)
  expect(await newsOf("李龚")).toContain("赵四不再乘1号车")
  expect(await newsOf("张三")).toContain("2号车增加乘车人员：赵四")
})

test.each([
  ["that bus is full", 2, undefined],
  ["the clerk chooses so", 3, ""],
])("a deputy keeps the old bus when %s", async (_, seats, choice) => {
  const riders = await withBuses(seats)
  const input = move(choice === undefined ? {} : { [`buses:party ${late.idOf("赵四")}`]: choice })
  expect(await linesOf("buses.riders", input)).toEqual(["赵四仍乘2号车，与新的代表团或工作组不同车"])
  await carryOut(input)
  expect(await riders()).toEqual(AS_BEFORE)
})

test("a deputy is told the wave of the new delegation, and is counted at the meal of its meeting", async () => {
  const { organiser, debate } = late.session
  const lunch = { wanted: true, name: "午餐", from: "12:00", to: "13:00", price: "40", audience: "everybody" }
  const plan = { eventId, firstDay: "2027-01-13", lastDay: "2027-01-13", place: "食堂", waveSize: 2, meals: [lunch] }
  accepted(await planMeals(organiser, planMealsInput.parse(plan), later(1)))
  const { id: _, ...row } = await db().sitting.findFirstOrThrow({ where: { eventId }, omit: { kitchenOrder: true } })
  await db().sitting.create({ data: { ...row, name: "茶歇", audience: "meeting", meetingId: debate, waveSize: 0 } })
  expect(await linesOf("meals.counts")).toEqual(["赵四增加 1 餐"])
  expect(await linesOf("meals.waves")).toEqual([expect.stringMatching(/^赵四的用餐批次.*午餐 12:00$/)])
  const undo = await carryOut()
  expect((await mealsFor(organiser, eventId, later(1))).sittings.map(({ planned }) => planned.total)).toEqual([5, 3])
  expect(await newsOf("赵四")).toMatch(/午餐改为[^"]*12:00/)
  await undo()
  expect(await newsOf("赵四")).toMatch(/午餐改为[^"]*12:15/)
})

test("a deputy gets a bed when the new delegation stays at the hotel", async () => {
  const rooms = { create: { floor: "1", number: "101", beds: 1 } }
  await db().hotel.create({ data: { eventId, name: "云溪宾馆", rooms } })
  await db().person.updateMany({ where: { name: "赵四" }, data: { sex: "MALE" } })
  const nights = { arrivesOn: "2027-01-13", leavesOn: "2027-01-14" }
  await db().groupBedNeed.create({ data: { eventId, groupId: newGroupId, ...nights } })
  const stays = () => db().stay.findMany({ where: { participation: { eventId } } })
  const undo = await carryOut()
  expect(await stays()).toMatchObject([{ participationId: late.idOf("赵四"), ...nights }])
  await undo()
  expect(await stays()).toEqual([])
})

/** Gives 赵四 the roles of a member of his delegation, and one for his own unit. Returns how to read who holds them. */
async function withRoles(tellers: string[]) {
  const participationId = late.idOf("赵四")
  await db().person.updateMany({ where: { name: "赵四" }, data: { unit: "南坪小学" } })
  await db().bulletinRecorder.create({ data: { groupId: oldGroupId, participationId } })
  for (const unit of ["南坪镇代表团", "南坪小学"])
    await db().unitAgent.create({ data: { eventId, unit, role: "liaison", participationId } })
  const setup = electionSetup.parse({ posts: [{ id: "县长", office: "chief", round: "first", seats: 1 }], tellers })
  const election = { eventId, meetingId: late.session.opening, title: "选举县长", colour: "pink", state: "approved" }
  await db().election.create({ data: { ...election, setup } })
  await published(late.session)
  const nameOf = (row: { participationId: string }) =>
    Object.keys(late.session.people).find((name) => late.idOf(name) === row.participationId)
  return async () => {
    const agents = await db().unitAgent.findMany({ where: { eventId } })
    const { state, setup: stored } = await db().election.findFirstOrThrow({ where: { eventId } })
    return {
      recorder: nameOf(await db().bulletinRecorder.findUniqueOrThrow({ where: { groupId: oldGroupId } })),
      ...Object.fromEntries(agents.map((agent) => [agent.unit, nameOf(agent)])),
      tellers: electionSetup.parse(stored).tellers,
      state,
    }
  }
}

test("the roles that a deputy held for the old delegation pass to one of its members, and come back with the undo", async () => {
  const holders = await withRoles(["王伟", "赵四"])
  const before = await holders()
  const undo = await carryOut()
  expect(await holders()).toEqual({
    recorder: "张三",
    南坪镇代表团: "张三",
    南坪小学: "赵四",
    tellers: ["王伟", "张三"],
    state: "draft",
  })
  await undo()
  expect(await holders()).toEqual(before)
})

test("a teller stays one when the old delegation has another, and a role without a successor is a warning", async () => {
  await withRoles(["张三", "赵四"])
  const { answers } = (await late.desk(move({ [`minutes:${oldGroupId}`]: "" }))).lines
  expect(answers.map(({ by }) => by)).not.toContain("votes.tellers")
  expect(answers.find(({ by }) => by === "minutes.recorders")?.lines).toMatchObject([{ tone: "warning" }])
})
