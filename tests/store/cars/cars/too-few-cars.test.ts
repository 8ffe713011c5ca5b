// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { previewLine } from "@/lib/cars/cars/queries/choices"
import { withOutage } from "@/lib/cars/cars/rules/breakdown"
import { whyIdle } from "@/lib/cars/cars/rules/fitness"
import { placeRide, planShown } from "@/lib/cars/cars/rules/moves"
import { minutesAt } from "@/lib/cars/cars/rules/needs"
import { offersFor } from "@/lib/cars/cars/rules/offers"
import { rivalsOf } from "@/lib/cars/cars/rules/precedence"
import { requestIn, rideOf, stopsOf, tripOf, unservedOn } from "@/lib/cars/cars/rules/rides"
import { PRIVATE_ORIGIN } from "@/lib/cars/cars/schema/request"
import { type CarPlan, NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { markEssential } from "@/lib/cars/cars/store/ask"
import { db } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf } from "@/tests/support/cars/desk"
import { ALL_MORNING, morningOf, rankedOffice } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await rankedOffice()
})
const morning = (day: string) => morningOf(office, day)

test("after a breakdown the lowest goes without, unless that ride is essential", async () => {
  const { ask, read, carry, proposal, outage, without, grounds } = morning("2027-03-09")
  await ask(0, "1号车")
  await ask(3, "2号车")
  const requestId = await ask(7, "3号车")
  const afterBreakdown = async (): Promise<CarPlan> => {
    const plan = await read("08:00")
    return planShown(plan, proposal(plan, "outage", outage(plan, carOf(plan, "1号车"))))
  }
  expect(without(await afterBreakdown())).toEqual(["何秀珍"])
  expect(grounds(await afterBreakdown())).toEqual(["崔毅 rank", "黎桂莉 rank"])

  accepted(await markEssential(office.approver, { requestId, revision: 0, essential: true }))
  const plan = await read("08:00")
  accepted(await carry(plan, proposal(plan, "outage", outage(plan, carOf(plan, "1号车")))))
  expect(without(await read("08:01"))).toEqual(["黎桂莉"])
  expect(grounds(await read("08:01"))).toEqual(["何秀珍 essential", "崔毅 rank"])
})

test("one higher leader goes before several rides of the next, but takes no ride that has begun", async () => {
  const { ask, read, proposal, outage, without } = morning("2027-03-10")
  await ask(2, "1号车")
  await ask(0, "2号车")
  for (const time of ["09:00", "10:05", "11:10"]) await ask(3, "3号车", { time })
  const early = await read("08:00")
  expect(without(planShown(early, proposal(early, "outage", outage(early, carOf(early, "1号车")))))).toEqual(["黎桂莉"])

  const next = morning("2027-03-11")
  await next.ask(1, "1号车")
  await next.ask(0, "2号车")
  await next.ask(7, "3号车", { time: "07:00", shape: "RETURN", backTime: "10:00" })
  const plan = await next.read("08:30")
  const after = planShown(plan, next.proposal(plan, "outage", next.outage(plan, carOf(plan, "1号车"))))
  expect(next.grounds(after)).toEqual(["崔毅 rank", "何秀珍 begun"])
})

test("a higher request is not asked to give way, unless the lower one is essential", async () => {
  const day = "2027-04-20"
  const { ask, read, span } = morning(day)
  const higher = await ask(0, "1号车", { alone: true })
  await ask(1, "2号车")
  const four = { groupName: "调研组", groupCount: 3 }
  await ask(2, "3号车", { ...ALL_MORNING, ...four })
  const requestId = await ask(7, null, { time: "09:30", ...four })
  const key = { requestId, leg: "OUT" } as const
  const asked = async () =>
    offersFor({ plan: await read(), day, span }, key).offers.flatMap(({ way }) => way.other ?? [])
  expect(await asked()).toEqual([])

  accepted(await markEssential(office.approver, { requestId, revision: 0, essential: true }))
  expect(await asked()).not.toEqual([])
  const rival = rivalsOf(await read(), key).find(({ request }) => request.id === higher)
  expect(rival).toMatchObject({ ground: "lower", belowEssential: true })
})

test("a stranded rider whose way back has a car takes no higher one's", async () => {
  const { ask, read, proposal, without } = morning("2027-03-22")
  await ask(7, "1号车", { shape: "RETURN", backTime: "15:00", alone: true })
  await ask(0, "2号车", { ...ALL_MORNING, time: "09:30" })
  await ask(1, "3号车", { ...ALL_MORNING, time: "09:30" })
  const placeId = office.places.get("开发区")
  const plan = await read("09:15", [placeId])
  const outage = { subjectId: carOf(plan, "1号车"), from: plan.now, to: plan.now + 180, reason: "" }
  expect(without(planShown(plan, proposal(plan, "outage", withOutage(plan, outage, placeId))))).toEqual(["何秀珍"])
})

test("a stranded rider keeps their way back, and is offered a later car or even that of an essential ride", async () => {
  const day = "2027-03-23"
  const { ask, read, carry, proposal, span } = morning(day)
  const requestId = await ask(0, "1号车", { shape: "RETURN", backTime: "15:00", alone: true })
  const first = await read()
  const back = { requestId, leg: "BACK" } as const
  accepted(await carry(first, accepted(placeRide(first, back, { vehicleId: carOf(first, "2号车") }))))
  const essential = await ask(7, "2号车", { time: "09:30", alone: true })
  accepted(await markEssential(office.approver, { requestId: essential, revision: 0, essential: true }))
  await ask(1, "3号车", { ...ALL_MORNING, time: "08:00" })
  const placeId = office.places.get("开发区")
  const plan = await read("09:15", [placeId])
  const outage = { subjectId: carOf(plan, "1号车"), from: plan.now, to: span.to - 1, reason: "" }
  const after = planShown(plan, proposal(plan, "outage", withOutage(plan, outage, placeId)))
  expect(unservedOn(after, day)).toMatchObject([{ requestId, leg: "OUT" }])
  const { offers } = offersFor({ plan: after, day, span }, { requestId, leg: "OUT" })
  expect(offers.map(({ way, takenFrom }) => takenFrom ?? way.kind)).toEqual(
    expect.arrayContaining([[essential], "shift"]),
  )
})

test("a veteran is offered no car home before they are ready, and their door takes its minutes at home", async () => {
  const day = "2027-03-24"
  const { ask, read, span } = morning(day)
  for (const nth of [0, 1, 2]) await ask(nth, `${nth + 1}号车`, { ...ALL_MORNING, time: "10:00" })
  const requestId = await ask(7, null, { time: "10:00", toId: office.places.get("县政府") })
  await db().carRequest.update({ where: { id: requestId }, data: { originKind: PRIVATE_ORIGIN, doorMinutes: 5 } })
  const plan = await read()
  const key = { requestId, leg: "OUT" } as const
  const { wanted, earliest, request } = rideOf(plan, key)
  const pickUps = offersFor({ plan, day, span }, key).offers.map(
    ({ draft }) => stopsOf(tripOf(draft.put, key), key).pickUp.at,
  )
  expect.soft([earliest, Math.min(...pickUps)]).toEqual([wanted, wanted])
  expect((["PICK_UP", "DROP_OFF"] as const).map((kind) => minutesAt(request, { ...key, kind }))).toEqual([0, 5])
})

test("a car that nobody may drive says why it stands idle", async () => {
  const plan = await morning("2027-03-25").read()
  const [car] = plan.vehicles
  const why = (changed: object) => whyIdle(plan, { ...car, ...changed }, "2027-03-25")?.code
  expect([{}, { licence: "A1" }, { driverId: null }, { insuranceUntil: "2027-03-24" }].map(why)).toEqual([
    undefined,
    "licence_too_low",
    "car_without_driver",
    "insurance_expired",
  ])
})

test("a new request leaves promises alone, and is offered a lower one's car with what that one gets instead", async () => {
  const day = "2027-03-12"
  const { ask, read, carry, span, proposal, without } = morning(day)
  await ask(1, "1号车")
  await ask(2, "2号车")
  const errand = await ask(7, "3号车", { time: "11:00", alone: true })
  await ask(0, null)
  const plan = await read()
  expect(proposal(plan, "auto", NO_CHANGE)).toMatchObject(NO_CHANGE)
  const taken = offersFor({ plan, day, span }, unservedOn(plan, day)[0]).offers.find(({ takenFrom }) => takenFrom)
  expect(taken.takenFrom).toEqual([errand])
  accepted(await carry(plan, taken.draft))
  expect(without(await read())).toEqual([])

  await ask(6, null, { ...ALL_MORNING, backTime: "10:30" })
  const full = await read()
  expect(
    offersFor({ plan: full, day, span }, unservedOn(full, day)[0]).offers.filter(({ takenFrom }) => takenFrom),
  ).toEqual([])
})

test("only the dispatcher and the approver mark a request as essential, also in a line", { tags: "ci" }, async () => {
  const desk = office.deskOf("2027-03-15")
  const clerk = await makeUser("keyuan", "CLERK")
  const group = { riderIds: [], groupName: "调研组", groupCount: 2, essential: true }
  expect(codeOf(await desk.ask(group, clerk))).toBe("car_essential_not_yours")
  const { requestId } = accepted(await desk.ask(group))
  expect(codeOf(await markEssential(clerk, { requestId, revision: 0, essential: false }))).toBe("no_such_car_request")
  accepted(await markEssential(office.dispatcher, { requestId, revision: 0, essential: false }))
  accepted(await desk.undo())
  expect(requestIn(await desk.read(), requestId).essential).toBe(true)
  const line = { line: "明天9点 崔毅 去东山镇，必须保障" }
  const read = accepted(await previewLine(office.dispatcher, line, at("2027-03-15", "08:00")))
  expect(read).toMatchObject({ form: { essential: true }, doubts: [] })
})
