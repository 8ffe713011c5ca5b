// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { requestsTable } from "@/lib/cars/car-accounts/queries/lists"
import { sheetOf } from "@/lib/cars/car-accounts/queries/sheets"
import { driverTripOf } from "@/lib/cars/car-accounts/rules/driver"
import { nextDoor, tickedWith } from "@/lib/cars/car-accounts/rules/phone"
import { slipsPaper } from "@/lib/cars/car-accounts/templates/slips"
import { carReaderOf } from "@/lib/cars/cars/queries/reader"
import { firstToCall, peopleTold } from "@/lib/cars/cars/rules/arrangements"
import { strandedBy, withOutage } from "@/lib/cars/cars/rules/breakdown"
import { followedBy, placeRide, planShown, takeOff, withDelay } from "@/lib/cars/cars/rules/moves"
import { offersFor } from "@/lib/cars/cars/rules/offers"
import { problemAfter, proposalOf, withOwnCar } from "@/lib/cars/cars/rules/replan"
import { tripOf, unservedOn, whoOf } from "@/lib/cars/cars/rules/rides"
import { placeName } from "@/lib/cars/cars/rules/roads"
import type { CarPlan, ChangeKind, Draft } from "@/lib/cars/cars/schema/trip"
import { cancelRequest } from "@/lib/cars/cars/store/requests"
import { tickStop } from "@/lib/cars/cars/store/ticks"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { fromMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { timeOf } from "@/lib/kernel/zoned"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { openSince } from "@/lib/workflows/by-hand/rules/lines"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf, carOffice, ZONE } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { waitingLines } from "@/tests/support/untold"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await carOffice()
  await db().leaderRank.createMany({ data: office.leaderIds.map((personId, nth) => ({ personId, position: nth + 1 })) })
})

const AWAY = { shape: "WAIT", time: "07:00", backTime: "17:00", alone: true }
const mails = async (): Promise<string> =>
  JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))
const routeOf = (plan: CarPlan, requestId: string): string =>
  tripOf(plan.trips, { requestId, leg: "OUT" })
    .stops.map((stop) => `${timeOf(fromMinutes(stop.at), ZONE)} ${placeName(plan, stop.placeId)}`)
    .join(" ")

function morning(day: string) {
  const desk = office.deskOf(day)
  const { span } = desk
  const placeId = office.places.get("开发区")
  /** A request of the nth leader, with all its ways in `car`. */
  async function ask(nth: number, car: string, fields: object = {}): Promise<string> {
    const { requestId } = accepted(await desk.ask({ riderIds: [office.leaderIds[nth]], ...fields }))
    for (let plan = await desk.read(); unservedOn(plan, day).length > 0; plan = await desk.read()) {
      const placed = placeRide(plan, unservedOn(plan, day)[0], { vehicleId: carOf(plan, car) })
      accepted(await desk.carry(plan, accepted(placed)))
    }
    return requestId
  }
  const tripFor = async (requestId: string) => tripOf((await desk.read()).trips, { requestId, leg: "OUT" })
  async function leave(requestId: string): Promise<string> {
    const { id, from } = await tripFor(requestId)
    await inTransaction(async (tx) => accept(await markTrip(tx, id, "UNDER_WAY", fromMinutes(from))))
    return id
  }
  async function board(requestId: string): Promise<void> {
    const stop = { tripId: await leave(requestId), requestId, leg: "OUT", kind: "PICK_UP" } as const
    accepted(await inTransaction((tx) => tickStop(tx, office.dispatcher, stop, at(day, "09:00"))))
  }
  function proposal(plan: CarPlan, kind: ChangeKind, happened: Draft): Draft {
    const first = withOwnCar({ plan, day, span }, kind, happened)
    const posed = problemAfter({ plan, day, span }, kind, first)
    return posed ? proposalOf({ plan, day, span }, kind, first, posed, planDay(posed.problem).trips) : first
  }
  const outageOf = (plan: CarPlan, reason = "") => ({
    subjectId: carOf(plan, "1号车"),
    from: plan.now,
    to: span.to - 1,
    reason,
  })
  const offers = (plan: CarPlan) => offersFor({ plan, day, span }, unservedOn(plan, day)[0])
  const without = (plan: CarPlan): string[] => unservedOn(plan, day).map(({ request }) => whoOf(request))
  const read = (time: string) => desk.read(time, [placeId])
  return { ...desk, read, placeId, ask, tripFor, leave, board, proposal, outageOf, offers, without }
}

test("all whose time has passed are aboard at a breakdown, unless the clerk knows better", async () => {
  const day = "2027-03-09"
  const { ask, read, carry, board, outageOf, placeId } = morning(day)
  const ids = [await ask(0, "1号车"), await ask(1, "1号车"), await ask(2, "1号车")]
  await board(ids[1])
  const plan = await read("09:10")
  const aboard = strandedBy(plan, outageOf(plan))
  expect(aboard.map(({ requestId }) => requestId).sort()).toEqual(ids.toSorted())
  accepted(await carry(plan, withOutage(plan, outageOf(plan), placeId, [{ requestId: ids[2], leg: "OUT" }])))
  const after = await read("09:11")
  expect(
    unservedOn(after, day)
      .map(({ request, fromId }) => `${whoOf(request)} ${placeName(after, fromId)}`)
      .sort(),
  ).toEqual(["崔毅 开发区", "康永敏 县人大机关", "徐兰毅 开发区"])
})

test("one tap covers all at one door, but not those with doors of their own", async () => {
  const { ask, leave } = morning("2027-03-10")
  await ask(0, "1号车")
  await ask(1, "1号车")
  const sheet = await sheetOf(db(), await leave(await ask(2, "1号车")))
  const tapped = (trip = driverTripOf(sheet)): number => tickedWith(trip, nextDoor(trip)).length
  expect(tapped()).toBe(3)
  const rides = sheet.rides.map((ride) => ({ ...ride, originKind: "round" }))
  expect(
    tapped(driverTripOf({ ...sheet, rides, stops: sheet.stops.map((stop) => ({ ...stop, atHouse: true })) })),
  ).toBe(1)
})

async function lateWithReturn(day: string) {
  const desk = morning(day)
  const requestId = await desk.ask(0, "1号车", { shape: "RETURN", backTime: "10:45" })
  await desk.ask(1, "2号车", AWAY)
  await desk.ask(2, "3号车", AWAY)
  const tripId = await desk.leave(requestId)
  const plan = await desk.read("09:20")
  return { ...desk, requestId, plan, delay: withDelay(plan, tripId, 30) }
}
const WAITED = "09:00 县人大机关 10:00 东山镇 10:45 东山镇 11:15 县人大机关"

test("a late car waits for the way back instead of losing it", async () => {
  const { plan, delay, proposal, carry, read, requestId } = await lateWithReturn("2027-03-11")
  accepted(await carry(plan, proposal(plan, "delay", delay)))
  expect(routeOf(await read("09:21"), requestId)).toBe(WAITED)
})

test("the ways out offer the car that is there", async () => {
  const { plan, delay, carry, read, offers, requestId } = await lateWithReturn("2027-03-12")
  accepted(await carry(plan, delay))
  const later = await read("09:40")
  expect(offers(later).reason).toBeNull()
  accepted(await carry(later, offers(later).offers[0].draft))
  expect(routeOf(await read("09:41"), requestId)).toBe(WAITED)
})

test("joining a late trip by hand keeps its delay", async () => {
  const { plan, delay, carry, read, requestId } = await lateWithReturn("2027-03-15")
  accepted(await carry(plan, delay))
  const later = await read("09:40")
  const placed = accepted(placeRide(later, { requestId, leg: "BACK" }, { vehicleId: carOf(plan, "1号车") }))
  expect(routeOf(planShown(later, placed), requestId)).toBe(WAITED)
})

test("a car that is late on its way home is not promised before it is back", async () => {
  const { ask, leave, read, proposal } = morning("2027-03-16")
  const tripId = await leave(await ask(0, "1号车"))
  const requestId = await ask(1, "1号车", { time: "10:05" })
  const plan = await read("09:35")
  const after = planShown(plan, proposal(plan, "delay", withDelay(plan, tripId, 60)))
  expect(tripOf(after.trips, { requestId, leg: "OUT" }).vehicleId).not.toBe(carOf(plan, "1号车"))
})

test("a ride that is over is not told as cancelled", async () => {
  const { ask, leave, read, carry, outageOf } = morning("2027-03-17")
  await leave(await ask(0, "1号车"))
  const plan = await read("09:25")
  const arrived = withOutage(plan, outageOf(plan), office.places.get("东山镇"))
  accepted(await carry(plan, arrived))
  expect(await mails()).not.toContain("原定 3月17日 周三 09:00 由")
  expect(peopleTold(plan, arrived).map(({ name }) => name)).not.toContain("崔毅")
})

test("a request that ends after its rider was driven is not listed as if no car had gone", async () => {
  const { ask, board } = morning("2027-05-18")
  const [ridden, idle] = [await ask(0, "1号车", { shape: "RETURN", backTime: "17:00" }), await ask(1, "2号车")]
  await board(ridden)
  for (const requestId of [ridden, idle]) {
    const ending = { requestId, evenIfDriven: true }
    accepted(await inTransaction((tx) => cancelRequest(tx, office.dispatcher, ending, at("2027-05-18", "08:00"))))
  }
  const wording = { t: wordsFor("zh-CN", "carAccounts"), zone: ZONE, locale: "zh-CN", officeName: "" }
  const { rows } = await requestsTable(wording, await carReaderOf(office.dispatcher, "zh-CN"), "2027-05")
  expect(JSON.stringify(rows).match(/[^"]*取消/g)).toEqual(["出车后取消", "已取消"])
})

/** The only free car leaves empty for the stranded rider, and a lower one who wanted to go there loses it. */
async function reliefLeavesEmpty(day: string) {
  const desk = morning(day)
  await desk.leave(await desk.ask(0, "1号车"))
  await desk.ask(1, "3号车", AWAY)
  await desk.ask(5, "2号车", { time: "09:45", toId: desk.placeId, alone: true })
  const plan = await desk.read("09:15")
  const outage = desk.outageOf(plan, "停在双河口加油站")
  return { ...desk, plan, broken: withOutage(plan, outage, desk.placeId) }
}

test("a way out is chosen in the preview, and confirmed with it", async () => {
  const { plan, broken, proposal, offers, without, carry, read } = await reliefLeavesEmpty("2027-03-18")
  const draft = proposal(plan, "outage", broken)
  expect(without(planShown(plan, draft))).toEqual(["高远"])
  const own = offers(planShown(plan, draft)).offers.filter(({ way }) => way.kind !== "hire")
  const changesRelief = own.find((offer) => offer.draft.put.some(({ id }) => id !== ""))
  accepted(await carry(plan, followedBy(draft, changesRelief.draft)))
  expect(without(await read("09:16"))).toEqual([])
})

test("a car that has left only by the clock can be joined for some minutes", async () => {
  const { plan, broken, proposal, offers, without, carry, read } = await reliefLeavesEmpty("2027-03-19")
  accepted(await carry(plan, proposal(plan, "outage", broken)))
  const relief = (await read("09:15")).trips.find(({ vehicleId }) => vehicleId === carOf(plan, "2号车"))
  const atTheDoor = (now: CarPlan) =>
    offers(now).offers.find(({ draft }) =>
      draft.put.some(({ id, stops }) => id === relief.id && stops[0].placeId === now.rule.baseId),
    )
  expect(atTheDoor(await read("09:15"))).toBeDefined()
  expect(atTheDoor(await read("09:22"))).toBeUndefined()
  const soon = await read("09:17")
  expect(atTheDoor(soon)?.draft.put[0].from).toBeGreaterThanOrEqual(soon.now)
  accepted(await carry(soon, atTheDoor(soon).draft))
  expect(without(await read("09:18"))).toEqual([])
})

test("taking a rider off a late trip keeps its delay", async () => {
  const { ask, read, tripFor } = morning("2027-03-22")
  const stays = await ask(0, "1号车")
  const requestId = await ask(1, "1号车")
  const plan = await read("09:10")
  const late = planShown(plan, withDelay(plan, (await tripFor(stays)).id, 30))
  expect(routeOf(planShown(late, takeOff(late, [{ requestId, leg: "OUT" }])), stays)).toMatch(/10:0\d 东山镇$/)
})

test("the relief hears the first driver's words and number, and is called first", async () => {
  const day = "2027-03-23"
  const { plan, broken, proposal, carry, read } = await reliefLeavesEmpty(day)
  const draft = proposal(plan, "outage", broken)
  accepted(await carry(plan, draft))
  const { trips } = await read("09:16")
  const sheetIn = (car: string) => sheetOf(db(), trips.find(({ vehicleId }) => vehicleId === carOf(plan, car)).id)
  const [first, relief] = [await sheetIn("1号车"), await sheetIn("2号车")]
  const words = /原车司机 贺志刚 10000019000。现场情况：停在双河口加油站/
  expect.soft(JSON.stringify((await waitingLines(at(day, "09:16"))).map((line) => line.words))).toMatch(words)
  const wording = { t: wordsFor("zh-CN", "carAccounts"), zone: ZONE, locale: "zh-CN", officeName: "" } as const
  expect.soft(JSON.stringify(slipsPaper([relief], wording, new Set()))).toMatch(words)
  expect
    .soft(nextDoor(driverTripOf(relief)).handover)
    .toEqual({ name: "贺志刚", phone: "10000019000", note: "停在双河口加油站" })
  expect.soft(nextDoor(driverTripOf(first))).toBeUndefined()
  expect.soft(driverTripOf(first).brokenAt).toBe("开发区")

  const { matters } = await untoldFor(office.dispatcher, at(day, "09:16"))
  const calls = openSince(matters, fromMinutes(plan.now), firstToCall(plan, draft)).map(({ name }) => name)
  expect(calls[0]).toBe("吴一凡")
  expect(calls).toContain("贺志刚")
  expect(matters.flatMap(({ open }) => open).length).toBeGreaterThan(calls.length)
  expect(firstToCall(plan, draft).slice(1)).toEqual([office.leaderIds[0]])
})
