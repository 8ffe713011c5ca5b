// @module-tag long
import { beforeAll, expect, test, vi } from "vitest"
import { previewList } from "@/lib/cars/car-accounts/queries/import"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { importList } from "@/lib/cars/car-accounts/store/import"
import { planOfDay } from "@/lib/cars/cars/queries/plan"
import { requestsOf } from "@/lib/cars/cars/queries/requests"
import { withOutage } from "@/lib/cars/cars/rules/breakdown"
import { moveTrip, placeRide, takeOff, withDelay } from "@/lib/cars/cars/rules/moves"
import { planSeen } from "@/lib/cars/cars/rules/rides"
import { carRuleInput, driverFormInput, placeInput, vehicleInput } from "@/lib/cars/cars/schema/fleet"
import { requestFormInput } from "@/lib/cars/cars/schema/request"
import { type CarPlan, type Draft, draftInput } from "@/lib/cars/cars/schema/trip"
import {
  approveRequest,
  followMeeting,
  referRequest,
  returnRequest,
  submitRequest,
  withdrawRequest,
} from "@/lib/cars/cars/store/ask"
import { carryOutDraft, endOutage } from "@/lib/cars/cars/store/changes"
import {
  enterDistance,
  enterDriver,
  enterPlace,
  enterVehicle,
  removeDistance,
  removeDriver,
  removePlace,
  removeVehicle,
  saveCarRule,
} from "@/lib/cars/cars/store/keep-fleet"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { openOffice } from "@/lib/core/events/store/office"
import type { UserActor } from "@/lib/kernel/actor"
import { textIn } from "@/lib/kernel/worded"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { officeHistoryFor, rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { carRows, expectWayBack, newestStep, turnStep, undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2027-01-05T09:00+08:00")
let admin: UserActor
let dispatcher: UserActor
let approver: UserActor
let clerk: UserActor
let places: ReadonlyMap<string, string>

beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  admin = await makeUser("guanli", "ADMINISTRATOR")
  dispatcher = await makeUser("diaodu", "CLERK")
  approver = await makeUser("zhuren", "CHECKER")
  clerk = await makeUser("keyuan", "CLERK")
  await openOffice()
  places = await smallFleet("2027-01-05", dispatcher.id, approver.id)
  return () => vi.restoreAllMocks()
})

const person = async (name: string): Promise<string> =>
  (await db().person.create({ data: { name, email: "rider@example.org" } })).id
const carOf = async (name: string): Promise<string> => (await db().vehicle.findUniqueOrThrow({ where: { name } })).id
const rule = (approval: string) =>
  saveCarRule(
    admin,
    carRuleInput.parse({
      approval,
      baseId: places.get("县人大机关"),
      dispatcherId: dispatcher.id,
      approverId: approver.id,
    }),
  )
const stepOf = async (change: Promise<{ ok: boolean }>) => {
  expect(await change).toMatchObject({ ok: true })
  return newestStep()
}

/** One request of a day, known by its purpose, with all that can be done to it. */
function rideOn(day: string, purpose: string, usual: object = { groupName: purpose, groupCount: 1 }) {
  const request = async () => (await requestsOf(db(), { purpose }))[0]
  const seen = async () => ({ requestId: (await request()).id, revision: (await request()).revision })
  const ask = async (actor: UserActor, fields: object = {}) => {
    const journey = {
      fromId: places.get("县人大机关"),
      toId: places.get("东山镇"),
      shape: "ONE_WAY",
      day,
      time: "09:00",
    }
    const known = (await request()) ? await seen() : {}
    return submitRequest(actor, requestFormInput.parse({ ...journey, purpose, ...usual, ...known, ...fields }), NOW)
  }
  const carry = async (draft: (plan: CarPlan) => Draft) => {
    const plan = await planOfDay(db(), day, NOW)
    return carryOutDraft(dispatcher, draftInput.parse({ day, seen: planSeen(plan), ...draft(plan) }), NOW)
  }
  const key = async () => ({ requestId: (await request()).id, leg: "OUT" }) as const
  const place = async (car = "1号车") => {
    const ride = await key()
    const vehicleId = await carOf(car)
    return carry((plan) => accepted(placeRide(plan, ride, { vehicleId })))
  }
  const leave = async () => {
    const ride = await key()
    return carry((plan) => takeOff(plan, [ride]))
  }
  return { request, seen, ask, carry, place, leave }
}

test("each change of the fleet, the places and the rule, also an import, is one step that goes back and forth", {
  tags: "ci",
}, async () => {
  const driver = async () => (await db().driver.findFirstOrThrow({ where: { person: { name: "马建国" } } })).id
  const placeId = async () => (await db().place.findUniqueOrThrow({ where: { name: "水库" } })).id
  const ends = async () => ({ fromId: await placeId(), toId: places.get("东山镇") })
  const imported = async () => {
    const input = {
      list: "vehicles",
      file: { name: "车辆.csv", bytes: Buffer.from("车辆,乘客座位\n9号车,4\n") },
      answers: {},
    } as const
    return importList(admin, { ...input, digest: accepted(await previewList(admin, input, NOW)).digest }, NOW)
  }
  await expectWayBack(admin, [
    () => enterDriver(admin, driverFormInput.parse({ name: "马建国", phone: "13900001234" })),
    async () =>
      enterDriver(admin, driverFormInput.parse({ driverId: await driver(), phone: "13900004321", licence: "B1" })),
    async () => enterVehicle(admin, vehicleInput.parse({ name: "4号车", seats: 4, driverId: await driver() })),
    async () => enterVehicle(admin, vehicleInput.parse({ vehicleId: await carOf("4号车"), name: "4号车", seats: 6 })),
    () => enterPlace(admin, { ...placeInput.parse({ name: "水库", minutes: 20, kilometres: 9 }), isBase: false }),
    async () => enterDistance(admin, { ...(await ends()), minutes: 12, kilometres: 5 }),
    async () => removeDistance(admin, await ends()),
    async () => removePlace(admin, { placeId: await placeId() }),
    async () => removeDriver(admin, { driverId: await driver() }),
    async () => removeVehicle(admin, { vehicleId: await carOf("4号车") }),
    imported,
    () => rule("FAR"),
  ])
  expect(codeOf(await undoNewest(dispatcher))).toBe("not_allowed")
  accepted(await undoNewest(admin))
})

test("each change of a request and of the board is one step that goes back and forth, and no ticket's number is lost", async () => {
  const riderIds = [await person("崔毅"), await person("高远")]
  const { ask, seen, carry, place, leave } = rideOn("2027-03-09", "调研", { riderIds })
  const subjectId = await carOf("2号车")
  const outage = () => db().occupancy.findFirstOrThrow({ where: { subjectId, title: "水箱漏水" } })
  await expectWayBack(
    admin,
    [
      () => ask(clerk, { riderIds: [], groupName: "调研组", groupCount: 2, toName: "临时去处" }),
      () => ask(admin),
      async () => referRequest(dispatcher, await seen()),
      async () => approveRequest(admin, await seen()),
      place,
      () => ask(admin, { riderIds: riderIds.slice(1) }),
      () => ask(admin, { time: "10:00" }),
      () => carry((plan) => accepted(moveTrip(plan, plan.trips[0].id, { vehicleId: subjectId, minutes: 5 }))),
      () => carry((plan) => withDelay(plan, plan.trips[0].id, 10)),
      () => carry((plan) => withOutage(plan, { ...plan.trips[0], subjectId, reason: "水箱漏水" })),
      async () => endOutage(dispatcher, { outageId: (await outage()).id }, NOW),
      place,
      leave,
      place,
      async () => withdrawRequest(clerk, await seen(), NOW),
      () => ask(admin),
      async () => returnRequest(approver, { ...(await seen()), reason: "无车" }, NOW),
    ],
    carRows,
  )
  expect((await db().trip.findMany({ orderBy: { number: "asc" } })).map(({ number }) => number)).toEqual([1, 2, 3])
})

test("an undone dispatch names whom it tells, tells them, shows in the API's changes and keeps its ticket in the register", async () => {
  const { ask, place } = rideOn("2027-03-10", "走访", { riderIds: [await person("徐兰")] })
  accepted(await ask(dispatcher))
  accepted(await place())
  await db().outboxMessage.deleteMany()
  await db().apiChange.deleteMany()
  const press = (agreed?: string) => asEdit({ revision: null, own: [], agreed }, () => undoNewest(dispatcher))
  const { digest, parts } = (await press()).question.consequences
  expect(parts[0].lines.map((line) => textIn(line, "zh-CN")).join()).toMatch(/(?=.*徐兰)(?=.*贺志刚)/)
  expect(accepted(await press(digest)).toCall).toContain("贺志刚")
  expect(JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))).toMatch(
    /原定 3月10日[^"]*前往东山镇的派车已/,
  )
  expect(new Set((await db().apiChange.findMany()).map(({ kind }) => kind))).toEqual(new Set(["Trip", "CarRequest"]))
  expect(await sheetsOf(db(), { startsAt: { gt: new Date("2027-03-10T00:00+08:00") } })).toMatchObject([
    { state: "CANCELLED", ticket: expect.stringMatching(/^2027-/) },
  ])
})

test("a trip does not come back when its car is taken or unfit, its rider has died or wants another time, and none is undone once driven", async () => {
  const personId = await person("康永")
  const { ask, place, leave } = rideOn("2027-03-11", "检查", { riderIds: [personId] })
  const other = rideOn("2027-03-11", "接站")
  for (const change of [() => ask(dispatcher), () => other.ask(dispatcher)]) accepted(await change())
  const placed = await stepOf(place())
  const left = await stepOf(leave())
  const refusal = async () => codeOf(await turnStep(dispatcher, left))
  const id = await carOf("1号车")
  const changes = {
    car_taken: other.place,
    car_out_of_service: () =>
      other.carry(({ requests: [{ at }] }) => ({
        put: [],
        cancel: [],
        outage: { subjectId: id, from: at, to: at + 60, reason: "保养" },
      })),
    vehicle_retired: async () =>
      enterVehicle(dispatcher, vehicleInput.parse({ vehicleId: id, name: "1号车", seats: 4, retired: true })),
    car_request_moved_on: () => ask(dispatcher, { time: "15:00" }),
  }
  for (const [code, change] of Object.entries(changes)) {
    const step = await stepOf(change())
    expect(await refusal()).toBe(code)
    accepted(await turnStep(dispatcher, step))
  }
  await db().death.create({ data: { personId, day: "2027-01-04", ended: [] } })
  expect(await refusal()).toBe("car_rider_dead")
  await db().death.deleteMany()
  accepted(await turnStep(dispatcher, left))
  const { tripId } = await db().tripStop.findFirstOrThrow({ where: { request: { purpose: "检查" } } })
  for (const [state, code] of [
    ["UNDER_WAY", "trip_under_way"],
    ["DONE", "trip_finished"],
  ] as const) {
    await transaction((tx) => markTrip(tx, tripId, state, NOW))
    expect(codeOf(await turnStep(dispatcher, placed))).toBe(code)
  }
})

test("a rider does not come back into a car that has no seat left", async () => {
  const first = rideOn("2027-03-12", "座谈", { groupName: "甲组", groupCount: 3 })
  accepted(await first.ask(clerk))
  accepted(await first.place("2号车"))
  const fewer = await stepOf(first.ask(clerk, { groupCount: 1 }))
  await db().vehicle.update({ where: { name: "2号车" }, data: { seats: 2 } })
  expect(codeOf(await turnStep(clerk, fewer))).toBe("car_too_small")
  await db().vehicle.update({ where: { name: "2号车" }, data: { seats: 4 } })
  accepted(await turnStep(clerk, fewer))
})

test("a request follows its meeting as one step, and does not come back for a meeting that was cancelled", async () => {
  const { eventId } = await smallSession()
  const meeting = await db().meeting.findFirstOrThrow({ where: { eventId, startsAt: { not: null } } })
  const where = { id: meeting.id }
  const { ask, seen } = rideOn("2027-01-12", "赴会")
  accepted(await ask(admin, { meetingId: meeting.id }))
  await db().meeting.update({ where, data: { startsAt: new Date(+meeting.startsAt + 600_000) } })
  await expectWayBack(admin, [async () => followMeeting(admin, await seen(), NOW)], carRows)
  await db().meeting.update({ where, data: { cancelledAt: NOW } })
  accepted(await followMeeting(admin, await seen(), NOW))
  expect(codeOf(await undoNewest(admin))).toBe("car_meeting_off")
})

test("whoever asks reaches only their own steps, and none of them after the request was approved or given a car", {
  tags: "ci",
}, async () => {
  const { ask, seen, place } = rideOn("2027-03-15", "送件")
  const asked = await stepOf(ask(clerk))
  const later = await stepOf(ask(clerk, { time: "10:00" }))
  const placed = await stepOf(place())
  expect(codeOf(await turnStep(clerk, placed))).toBe("no_such_step")
  expect(new Set((await officeHistoryFor(clerk, 1)).entries.map(({ byName }) => byName))).toEqual(new Set([clerk.name]))
  expect(await rowStepsFor(clerk, "car-accounts", OFFICE_ID)).toBeNull()
  expect(await rowStepsFor(await makeUser("menwei", "DOOR"), "cars", OFFICE_ID)).toBeNull()
  expect(codeOf(await turnStep(clerk, later))).toBe("car_request_moved_on")
  for (const step of [placed, later]) accepted(await turnStep(dispatcher, step))
  const again = await stepOf(place())
  expect(codeOf(await turnStep(clerk, asked))).toBe("car_request_moved_on")
  accepted(await turnStep(dispatcher, again))

  accepted(await rule("ALL"))
  accepted(await ask(clerk, { toId: places.get("市人大") }))
  const nearer = await stepOf(ask(clerk, { toId: places.get("县政府") }))
  accepted(await approveRequest(approver, await seen()))
  expect(codeOf(await turnStep(clerk, nearer))).toBe("car_request_moved_on")
  accepted(await rule("NONE"))
})

test("undo and redo give no approval that the user could not give", { tags: "ci" }, async () => {
  const { ask, seen, request, place } = rideOn("2027-03-16", "汇报")
  const unruled = await stepOf(ask(admin))
  accepted(await turnStep(admin, unruled))
  accepted(await rule("ALL"))
  expect(codeOf(await turnStep(admin, unruled, true))).toBe("car_request_unapproved")
  accepted(await ask(admin))
  const approved = await stepOf(approveRequest(approver, await seen()))
  expect(codeOf(await turnStep(dispatcher, approved))).toBe("not_allowed")
  accepted(await turnStep(approver, approved))
  expect(codeOf(await turnStep(admin, approved, true))).toBe("own_approval")
  accepted(await turnStep(approver, approved, true))
  const returned = await stepOf(returnRequest(approver, { ...(await seen()), reason: "改期" }, NOW))
  expect(codeOf(await turnStep(dispatcher, returned))).toBe("not_allowed")
  expect(codeOf(await turnStep(admin, returned))).toBe("own_approval")
  accepted(await turnStep(approver, returned))
  accepted(await place())
  expect(codeOf(await turnStep(approver, approved))).toBe("car_request_moved_on")
  expect(await request()).toMatchObject({ state: "APPROVED", approvedByName: approver.name })
  accepted(await rule("NONE"))
})

test("a driver's link is no step, and does not come back with the driver", async () => {
  const { driverId } = accepted(await enterDriver(dispatcher, driverFormInput.parse({ name: "田野" })))
  const { personId } = await db().driver.findUniqueOrThrow({ where: { id: driverId } })
  const steps = await db().step.count()
  for (const wanted of [true, false]) accepted(await setDriverLink(dispatcher, { personId, wanted }, NOW))
  expect(await db().step.count()).toBe(steps)
  accepted(await removeDriver(dispatcher, { driverId }))
  accepted(await undoNewest(dispatcher))
  expect([
    await db().driver.count({ where: { personId } }),
    await db().standingLink.count({ where: { personId, revokedAt: null } }),
  ]).toEqual([1, 0])
})

test("erasing a rider deletes the steps of their requests and of their home", { tags: "ci" }, async () => {
  const personId = await person("魏雅瑶")
  const home = placeInput.parse({ name: "桂花巷", address: "桂花巷7号", home: true })
  const { placeId: toId } = accepted(await enterPlace(dispatcher, { ...home, isBase: false }))
  const { ask, seen } = rideOn("2027-03-17", "复诊", { riderIds: [personId], toId })
  accepted(await ask(dispatcher))
  accepted(await referRequest(dispatcher, await seen()))
  const steps = async () => JSON.stringify(await db().step.findMany({ select: { words: true, data: true } }))
  expect(await steps()).toMatch(/桂花巷/)
  accepted(await eraseUnlisted(admin, { personId }))
  expect((await steps()).match(/魏雅瑶|桂花巷|复诊/)).toBeNull()
})

test("a dispatch is named as such, also when its rider is told for the first time", async () => {
  const ride = rideOn("2027-03-22", "首次通知", { riderIds: [await person("初乘人")] })
  accepted(await rule("NONE"))
  accepted(await ride.ask(admin))
  expect((await stepOf(ride.place())).words).toMatchObject({ action: "trip.dispatch" })
})

test("a driver who is absent from the office is out of service on the board", async () => {
  const { driver } = await db().vehicle.findUniqueOrThrow({ where: { name: "1号车" }, include: { driver: true } })
  const during = { from: new Date("2027-03-23T08:30+08:00"), to: new Date("2027-03-23T18:00+08:00") }
  const hold = {
    subjectKind: "PERSON",
    subjectId: driver.personId,
    cause: "APPOINTMENT",
    causeId: "sick",
    role: "ABSENT",
  }
  await db().occupancy.create({ data: { ...hold, ...during, title: "住院", exclusive: false } })
  const ride = rideOn("2027-03-23", "司机请假")
  accepted(await ride.ask(admin))
  await ride.place().catch(() => null)
  expect(await db().trip.count({ where: { driverId: driver.id, startsAt: { gte: during.from, lt: during.to } } })).toBe(
    0,
  )
  expect((await planOfDay(db(), "2027-03-23", NOW)).holds).toContainEqual(
    expect.objectContaining({ subjectId: driver.id, title: "请假" }),
  )
})
