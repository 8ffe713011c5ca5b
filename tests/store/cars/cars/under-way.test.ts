// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { sheetOf } from "@/lib/cars/car-accounts/queries/sheets"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { strandedBy, withOutage } from "@/lib/cars/cars/rules/breakdown"
import { draftOf } from "@/lib/cars/cars/rules/found-trips"
import { joined, placeRide, planAfter, takeOff } from "@/lib/cars/cars/rules/moves"
import { poseProblem, ridesToDispatch } from "@/lib/cars/cars/rules/problem"
import { unservedOn } from "@/lib/cars/cars/rules/rides"
import { placeName } from "@/lib/cars/cars/rules/roads"
import { cancelRequest, changeRequest } from "@/lib/cars/cars/store/requests"
import { tickStop } from "@/lib/cars/cars/store/ticks"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { timeOf } from "@/lib/kernel/zoned"
import { db, inTransaction } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf, carOffice, ZONE } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await carOffice()
})

/** One request whose ways go by the first car. */
async function dayWith(day: string, fields: object) {
  const desk = office.deskOf(day)
  const { requestId } = accepted(await desk.ask(fields))
  for (let plan = await desk.read(); unservedOn(plan, day).length > 0; plan = await desk.read())
    accepted(
      await desk.carry(plan, accepted(placeRide(plan, unservedOn(plan, day)[0], { vehicleId: carOf(plan, "1号车") }))),
    )
  const { trips } = await desk.read()
  const leave = (nth: number) =>
    inTransaction(async (tx) => accept(await markTrip(tx, trips[nth].id, "UNDER_WAY", fromMinutes(trips[nth].from))))
  const tick = (nth: number, leg, kind, time: string | null) =>
    inTransaction((tx) =>
      tickStop(tx, office.dispatcher, { tripId: trips[nth].id, requestId, leg, kind }, time && at(day, time)),
    )
  const change = (wish: object, time: string) =>
    inTransaction((tx) => changeRequest(tx, office.dispatcher, { requestId, ...wish }, at(day, time)))
  const routes = async () => {
    const plan = await desk.read()
    return plan.trips.map(({ stops }) =>
      stops.map((stop) => `${timeOf(fromMinutes(stop.at), ZONE)} ${placeName(plan, stop.placeId)}`).join(" "),
    )
  }
  const progress = async () => (await servedRequests(db(), { id: requestId }))[0].rides.map((ride) => ride.progress)
  return {
    ...desk,
    requestId,
    trips,
    leave,
    tick,
    change,
    routes,
    progress,
    minute: (time) => toMinutes(at(day, time)),
  }
}

test.each([
  ["2027-03-09", "has recorded leaving", true],
  ["2027-03-10", "has recorded nothing", false],
])(
  "on %s a car fails whose driver %s: the relief goes where its rider is, and the slip stays",
  async (day, _, hasLeft) => {
    const { read, carry, undo, span, trips, leave, routes } = await dayWith(day, {})
    if (hasLeft) await leave(0)
    const placeId = office.places.get("开发区")
    const plan = await read("09:15", [placeId])
    const outage = { subjectId: carOf(plan, "1号车"), from: plan.now, to: span.to, reason: "爆胎" }
    expect(strandedBy(plan, outage)).toEqual([trips[0].stops[0]])
    const broken = withOutage(plan, outage, placeId)
    const next = planAfter(plan, broken)
    const posed = poseProblem(next, span, ridesToDispatch(next, day))
    accepted(await carry(plan, joined(broken, draftOf(posed, planDay(posed.problem).trips))))
    // The relief needs 15 minutes from the base, and the way on leads past the base.
    expect(await routes()).toEqual(["09:00 县人大机关 09:15 开发区", "09:30 开发区 10:15 东山镇"])
    expect(unservedOn(await read("09:16"), day)).toEqual([])
    expect((await sheetOf(db(), trips[0].id)).rides.map(({ who }) => who)).toEqual(["崔毅"])
    accepted(await undo())
    expect(await routes()).toEqual(["09:00 县人大机关 09:30 东山镇"])
  },
)

test("a rider who is stranded without a relief has no car, and one who is at the goal has arrived", async () => {
  const day = "2027-03-11"
  const { read, carry, span, leave, progress } = await dayWith(day, {})
  await leave(0)
  const plan = await read("09:25", [office.places.get("开发区")])
  const outage = { subjectId: carOf(plan, "1号车"), from: plan.now, to: span.to, reason: "" }
  expect(unservedOn(planAfter(plan, withOutage(plan, outage, office.places.get("东山镇"))), day)).toEqual([])
  accepted(await carry(plan, withOutage(plan, outage, office.places.get("开发区"))))
  expect(unservedOn(await read("09:26"), day).map(({ fromId }) => fromId)).toEqual([office.places.get("开发区")])
  expect(await progress()).toEqual([])
})

test("the way back changes after its driver has set out, until its rider has got in", async () => {
  const day = "2027-03-12"
  const { leave, tick, change, routes, progress, minute } = await dayWith(day, { shape: "RETURN", backTime: "14:00" })
  accepted(await tick(0, "OUT", "DROP_OFF", "09:31"))
  await leave(1)
  accepted(await change({ backAt: minute("14:20") }, "13:45"))
  expect(await routes()).toEqual(["09:00 县人大机关 09:30 东山镇", "14:20 东山镇 14:50 县人大机关"])
  expect(codeOf(await change({ at: minute("09:10") }, "13:46"))).toBe("car_request_driven")
  accepted(await tick(1, "BACK", "PICK_UP", "14:21"))
  expect(await progress()).toEqual(["over", "aboard"])
  expect(codeOf(await change({ backAt: minute("15:00") }, "14:22"))).toBe("car_request_driven")
  accepted(await tick(1, "BACK", "PICK_UP", null))
  expect(await progress()).toEqual(["over", "ahead"])
})

test("a car that waits is asked to wait longer, and keeps what it has driven", async () => {
  const { leave, change, routes, minute } = await dayWith("2027-03-15", { shape: "WAIT", backTime: "11:00" })
  await leave(0)
  accepted(await change({ backAt: minute("12:30") }, "10:40"))
  expect(await routes()).toEqual(["09:00 县人大机关 09:30 东山镇 12:30 东山镇 13:00 县人大机关"])
})

test("a rider who has got in stays on the trip, also against a draft from before the tick", async () => {
  const day = "2027-03-16"
  const { read, carry, leave, tick, routes, requestId } = await dayWith(day, { shape: "WAIT", backTime: "11:00" })
  await leave(0)
  const before = await read("09:01")
  accepted(await tick(0, "OUT", "PICK_UP", "09:01"))
  expect(codeOf(await carry(before, takeOff(before, [{ requestId, leg: "OUT" }])))).toBe("car_request_driven")
  accepted(await inTransaction((tx) => cancelRequest(tx, office.dispatcher, { requestId }, at(day, "09:05"))))
  expect(await routes()).toEqual(["09:00 县人大机关 09:30 东山镇"])
  expect(codeOf(await tick(0, "BACK", "PICK_UP", "11:00"))).toBe("ride_not_on_trip")
})
