// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { bulkUpdate, updateParticipant } from "@/lib/core/people/store/edit"
import { deleteGroup } from "@/lib/core/people/store/groups"
import { toMinutes } from "@/lib/kernel/interval"
import { textIn } from "@/lib/kernel/worded"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { importPeople } from "@/lib/workflows/editing/store/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { turnStep } from "@/tests/support/row-steps"
import { accepted, NOW, published } from "../publishing/flow"
import { addPerson } from "../publishing/session"
import { atForm } from "./busy-session"
import { type LateDesk, lateDesk, saidBy } from "./desk"

freshDatabase()

let late: LateDesk
let eventId: string
/** 赵四 belongs to the old delegation, records for it and rides its bus. The new one stays at the hotel. */
let oldGroupId: string
let newGroupId: string
const groupIdOf = async (shortName: string) => (await db().group.findFirstOrThrow({ where: { eventId, shortName } })).id

beforeEach(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  late = await lateDesk()
  eventId = late.session.eventId
  oldGroupId = await groupIdOf("南坪镇")
  newGroupId = await groupIdOf("城关镇")
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
  await db().person.updateMany({ where: { name: "赵四" }, data: { sex: "MALE" } })
  // A room is held across events, and each test has its own.
  const hotel = `云溪宾馆${eventId}`
  for (const [name, leader, rider] of [
    ["1号车", "李龚", "王伟"],
    ["2号车", "张三", "赵四"],
  ]) {
    const bus = await db().bus.create({
      data: { eventId, name, seats: 30, stop: hotel, leaderId: late.idOf(leader) },
    })
    const run = { busId: bus.id, meetingId: late.session.opening, before: 40, after: 10, minutes: 15 }
    await db().busRun.create({ data: run })
    await db().busRider.create({ data: { busId: bus.id, participationId: late.idOf(rider) } })
  }
  const rooms = { create: { floor: "1", number: "101", beds: 1 } }
  await db().hotel.create({ data: { eventId, name: hotel, rooms } })
  const nights = { arrivesOn: "2027-01-13", leavesOn: "2027-01-14" }
  await db().groupBedNeed.create({ data: { eventId, groupId: newGroupId, ...nights } })
  await db().bulletinRecorder.create({ data: { groupId: oldGroupId, participationId: late.idOf("赵四") } })
})
afterEach(() => void vi.restoreAllMocks())

const AS_BEFORE = { bus: "2号车", hasBed: false, isRecorder: true }
const FOLLOWED = { bus: "1号车", hasBed: true, isRecorder: false }

async function holdings(participationId = late.idOf("赵四")) {
  const where = { participationId }
  return {
    bus: (await db().busRider.findFirst({ where, include: { bus: true } }))?.bus?.name,
    hasBed: (await db().stay.count({ where })) > 0,
    isRecorder: (await db().bulletinRecorder.count({ where })) > 0,
  }
}

async function newsOf(name: string, participationId = late.idOf(name)): Promise<string> {
  const reader = { kind: "delegate" as const, participationId, eventId, name }
  return JSON.stringify(await changesSince(reader, (await ownPart(reader)) ?? expect.fail(), 0))
}

const edit = (patch: object) =>
  atForm(() => editPlan(updateParticipant)(late.session.organiser, { eventId, id: late.idOf("赵四"), patch }))
const regroup = async (groupId = newGroupId) => (await edit({ groupId })).agree()

async function turn(redo = false): Promise<void> {
  const { id } = await db().step.findFirstOrThrow({ where: { eventId, area: "people" }, orderBy: { id: "desc" } })
  const input = { eventId, stepId: String(id), redo, anyway: false }
  accepted(await editPlan(undoOrRedo)(late.session.organiser, input))
}

const atDesk = (groupId: string, more: object = {}) =>
  late.confirm(late.asked({ what: "delegation", who: late.idOf("赵四"), groupId }, more))

test("the form says what follows, the seat follows in the draft, and all else when the version is published", async () => {
  const seats = await late.seats()
  const messages = await db().outboxMessage.count()
  const { asked, agree } = await edit({ groupId: newGroupId })
  expect(asked).toMatch(/第一次全体会议.*座位.*发布.*1号车.*张三/s)
  expect(await late.seats()).toEqual(seats)
  await agree()
  expect((await late.seats()).赵四).not.toBe(seats.赵四)
  expect([await holdings(), await db().outboxMessage.count()]).toEqual([AS_BEFORE, messages])

  const { follows, next } = await publishPageData(late.session.checker, eventId)
  expect(follows.flatMap(({ lines }) => lines.map((line) => textIn(line, "zh-CN"))).join()).toMatch(/101.*1号车/)
  expect(next.people.map(({ name }) => name)).toContain("李龚")

  await published(late.session)
  expect(await holdings()).toEqual(FOLLOWED)
  expect(await newsOf("赵四")).toMatch(/您改编入城关镇代表团.*101.*1号车/)
  expect(await newsOf("张三")).toMatch(/记录.*赵四不再乘2号车/)
  expect(await db().task.count({ where: { eventId, oneOff: true } })).toBe(1)
  const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  expect((await publishPageData(late.session.checker, eventId)).published.draftRevision).toBe(draftRevision)
})

test("the seats are those that the desk gives", async () => {
  const { changeId } = accepted(await atDesk(newGroupId))
  const ofDesk = await late.seats()
  accepted(await undoAndReview(late.session.organiser, { eventId, changeId }, NOW))
  await regroup()
  expect(await late.seats()).toEqual(ofDesk)
})

test("an undo gives the seats back at once and the rest with its version, and a redo follows again", async () => {
  const seats = await late.seats()
  await regroup()
  const moved = await late.seats()
  await published(late.session)
  await turn()
  expect([await late.seats(), await holdings()]).toEqual([seats, FOLLOWED])
  await published(late.session)
  expect(await holdings()).toEqual(AS_BEFORE)
  expect(await newsOf("赵四")).toMatch(/您改编入南坪镇代表团.*乘车改为[^"]*2号车/)
  await turn(true)
  await published(late.session)
  expect([await late.seats(), await holdings()]).toEqual([moved, FOLLOWED])
})

test("a change that is undone before it is published touches nothing and tells nobody", async () => {
  await regroup()
  await turn()
  await published(late.session)
  expect([await holdings(), await newsOf("赵四"), await newsOf("张三")]).toEqual([AS_BEFORE, "[]", "[]"])
})

test("the way back over two published changes gives back what followed both", async () => {
  const third = await db().group.create({
    data: { eventId, kind: "DELEGATION", name: "东山镇代表团", shortName: "东山镇", position: 9 },
  })
  for (const groupId of [newGroupId, third.id, oldGroupId]) {
    await regroup(groupId)
    await published(late.session)
  }
  expect(await holdings()).toEqual(AS_BEFORE)
})

test("what was chosen at the desk stays when the whole draft is published", async () => {
  accepted(await atDesk(newGroupId, { answers: { [`buses:party ${late.idOf("赵四")}`]: "" } }))
  await published(late.session)
  expect(await holdings()).toEqual({ ...FOLLOWED, bus: "2号车" })
})

test("a form that reverses an unpublished change of the desk is answered too", async () => {
  accepted(await atDesk(newGroupId))
  await regroup(oldGroupId)
  await published(late.session)
  expect(await holdings()).toMatchObject({ bus: "2号车", hasBed: false })
})

test("the form says that a head keeps the duty, unless it is changed too", async () => {
  await db().participation.update({ where: { id: late.idOf("赵四") }, data: { duty: "团长" } })
  expect((await edit({ groupId: newGroupId })).asked).toContain("仍为团长")
  expect((await edit({ groupId: newGroupId, duty: "" })).asked).not.toContain("团长")
})

async function moreDeputies(count: number): Promise<string[]> {
  const { busId } = await db().busRider.findFirstOrThrow({ where: { participationId: late.idOf("赵四") } })
  const ids: string[] = []
  for (let n = 0; n < count; n += 1) ids.push(await addPerson(eventId, `代表${n}`, oldGroupId, true))
  await db().busRider.createMany({ data: ids.map((participationId) => ({ participationId, busId })) })
  await published(late.session)
  return [late.idOf("赵四"), ...ids]
}
const inList = (ids: string[]) =>
  atForm(() => editPlan(bulkUpdate)(late.session.organiser, { eventId, ids, patch: { groupId: newGroupId } }))

test("two who change together in the list both change buses, and neither takes over from the other", async () => {
  const ids = await moreDeputies(1)
  await db().participation.update({ where: { id: ids[1] }, data: { rank: 1 } })
  await (await inList(ids)).agree()
  await db().participation.update({ where: { id: ids[1] }, data: { rank: null } })
  await published(late.session)
  expect(await holdings()).toMatchObject({ bus: "1号车", isRecorder: false })
  expect(await holdings(ids[1])).toMatchObject({ bus: "1号车", isRecorder: false })
  expect(await newsOf("代表0", ids[1])).not.toContain("记录")
})

test("however many change together, their buses and roles follow and all are told", async () => {
  const ids = await moreDeputies(20)
  await (await inList(ids)).agree()
  await published(late.session)
  for (const id of [ids[0], ids[20]]) expect(await holdings(id)).toMatchObject({ bus: "1号车", isRecorder: false })
  expect(await newsOf("代表19", ids[20])).toContain("您改编入城关镇代表团")
})

test("the preview of an import counts the seated who change delegation, and all follows it, its undo and its redo", async () => {
  const { organiser } = late.session
  const seats = await late.seats()
  await db().person.updateMany({ where: { name: "赵四" }, data: { phone: "13900001234" } })
  const file = { name: "list.csv", bytes: Buffer.from("姓名,类别,代表团,手机\n赵四,出席,城关镇代表团,13900001234") }
  const imported = { groupName: "南坪镇代表团" }
  await db().participation.update({ where: { id: late.idOf("赵四") }, data: { imported } })
  const { notes, digest } = accepted(await previewImport(organiser, { eventId, file, answers: {} }))
  expect(notes).toContainEqual({ code: "people_regrouped", data: { count: 1, seated: 1 } })
  accepted(await importPeople(organiser, { eventId, file, answers: {}, digest }))
  const moved = await late.seats()
  expect(moved.赵四).not.toBe(seats.赵四)
  const step = await db().step.findFirstOrThrow({ where: { eventId, area: "people" }, orderBy: { id: "desc" } })
  accepted(await editPlan(turnStep)(organiser, step))
  expect(await late.seats()).toEqual(seats)
  accepted(await editPlan(turnStep)(organiser, step, true))
  expect(await late.seats()).toEqual(moved)
  await published(late.session)
  expect(await holdings()).toEqual(FOLLOWED)
})

test("the members of a deleted delegation are told that they have none", async () => {
  accepted(await deleteGroup(late.session.organiser, { eventId, id: oldGroupId }))
  await published(late.session)
  expect(await newsOf("赵四")).toContain("您不再编入代表团")
})

async function mealLine() {
  const participationId = late.idOf("赵四")
  const { entries: meetings } = await ownPart({ kind: "delegate", participationId, eventId, name: "赵四" })
  const stateOf = await meetingStates({ eventId })
  const lines = await linesOfPerson({ eventId, participationId, now: toMinutes(NOW), meetings, stateOf })
  return lines.find(({ noun }) => noun === "meals") ?? expect.fail()
}

test("a page shows the wave of the published delegation", async () => {
  const lunch = { wanted: true, name: "午餐", from: "12:00", to: "13:00", price: "40", audience: "everybody" }
  const plan = { eventId, firstDay: "2027-01-13", lastDay: "2027-01-13", place: "食堂", waveSize: 2, meals: [lunch] }
  accepted(await planMeals(late.session.organiser, planMealsInput.parse(plan), NOW))
  const before = await mealLine()
  await regroup()
  expect(await mealLine()).toEqual(before)
  await published(late.session)
  expect(await mealLine()).not.toEqual(before)
  expect(await newsOf("赵四")).toMatch(/午餐改为[^"]*12:00/)
})

test("the preview names the bus that somebody keeps whose new delegation makes its own way", async () => {
  await db().bus.updateMany({ where: { eventId, name: "1号车" }, data: { leaderId: late.idOf("周海燕") } })
  await db().busRider.updateMany({ where: { participationId: late.idOf("王伟") }, data: { busId: null } })
  const { lines } = await late.desk(late.asked({ what: "delegation", who: late.idOf("赵四"), groupId: newGroupId }))
  expect(saidBy(lines, "buses.riders")).toContainEqual(expect.stringContaining("赵四仍乘2号车，新代表团自行前往"))
})
