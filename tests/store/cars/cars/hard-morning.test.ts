// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { openReports } from "@/lib/cars/car-accounts/queries/reports"
import { sheetOf } from "@/lib/cars/car-accounts/queries/sheets"
import { waiting } from "@/lib/cars/car-accounts/queries/waiting"
import { outageOf } from "@/lib/cars/car-accounts/rules/report"
import { answeringDraftInput, driverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { carryOutAndSettle } from "@/lib/cars/car-accounts/store/reports"
import { breakText, stopText } from "@/lib/cars/car-accounts/templates/words"
import { boardFor } from "@/lib/cars/cars/queries/board"
import { strandedBy, unknownWaysOn, withOutage } from "@/lib/cars/cars/rules/breakdown"
import { planShown, withDelay } from "@/lib/cars/cars/rules/moves"
import { isShuttled, offersFor, waitingDraft } from "@/lib/cars/cars/rules/offers"
import { planSeen, requestIn, stopsOf, tripOf, tripsWith } from "@/lib/cars/cars/rules/rides"
import { driveIn, metresOf } from "@/lib/cars/cars/rules/roads"
import { placeInput } from "@/lib/cars/cars/schema/fleet"
import type { CarPlan } from "@/lib/cars/cars/schema/trip"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { enterDistance, removeDistance } from "@/lib/cars/cars/store/keep-fleet"
import { savePlace } from "@/lib/cars/cars/store/places"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf, ZONE } from "@/tests/support/cars/desk"
import { ALL_MORNING, mails, morningOf, rankedOffice } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await rankedOffice()
})
const morning = (day: string) => morningOf(office, day)

test("a sick driver's trip keeps its car and slip, with the driver of a car that has broken down", async () => {
  const { ask, read, carry, proposal, outage } = morning("2027-03-16")
  await ask(0, "1号车")
  const first = await read("07:00")
  accepted(await carry(first, outage(first, carOf(first, "2号车"))))
  const plan = await read("08:00")
  const [{ id, vehicleId, driverId }] = plan.trips
  const now = at("2027-03-16", "08:00")
  const deed = driverDeed.parse({ kind: "ill", tripId: id, note: "" })
  accepted(
    await takeDriverEntry({ id: driverId, name: "贺志刚", linkId: "link" }, { nonce: "ill", at: now, deed }, now),
  )
  accepted(await carry(plan, proposal(plan, "outage", outage(plan, driverId))))
  expect(await openReports(now)).toMatchObject([{ subjectId: driverId, name: "贺志刚" }])
  await db().driverReport.deleteMany()
  const standIn = plan.drivers.find(({ name }) => name === "吴一凡").id
  expect((await read("08:01")).trips).toMatchObject([{ id, vehicleId, driverId: standIn }])
})

test("the driver of a car that failed on the road is given no other until he can be back", async () => {
  const { ask, read, carry, proposal, outage } = morning("2027-05-11")
  const toId = office.places.get("西河镇")
  await ask(0, "1号车", { time: "08:00", toId, shape: "WAIT", backTime: "09:00" })
  await ask(1, "2号车", { time: "09:10", toId: office.places.get("县政府") })
  await ask(2, "2号车", { time: "11:00", toId: office.places.get("县政府") })
  await ask(3, "3号车", { time: "07:00", shape: "WAIT", backTime: "13:00", alone: true })
  const first = await read("08:55")
  const broken = { subjectId: carOf(first, "1号车"), from: first.now, to: first.now + 600, reason: "" }
  accepted(await carry(first, withOutage(first, broken, toId)))
  const plan = await read("08:56")
  const [away, sick] = ["贺志刚", "吴一凡"].map((who) => plan.drivers.find(({ name }) => name === who).id)
  const after = planShown(plan, proposal(plan, "outage", outage(plan, sick)))
  const leaves = after.trips
    .filter(({ driverId, from }) => driverId === away && from > plan.now)
    .map(({ from }) => from)
  expect(Math.min(...leaves)).toBeGreaterThanOrEqual(first.now + driveIn(plan, toId, plan.rule.baseId).minutes)
  expect(leaves).toContain(plan.trips.findLast(({ driverId }) => driverId === sick).from)
})

test("a driver who came back early is out, or sent again, from that very minute", async () => {
  const day = "2027-05-12"
  const { ask, read, carry, outage } = morning(day)
  await ask(0, "1号车")
  const [{ id, driverId }] = (await read()).trips
  await inTransaction(async (tx) => accept(await markTrip(tx, id, "DONE", at(day, "10:45:37"))))
  const plan = await read("10:45")
  expect(codeOf(await carry(plan, outage(plan, driverId)))).toBe("accepted")
})

test("a relief makes no detour with its rider, whose way on is asked for where it is only known through the base", async () => {
  const day = "2027-05-13"
  const { ask, read, proposal } = morning(day)
  const [placeId, toId] = ["开发区", "西河镇"].map((name) => office.places.get(name))
  const requestId = await ask(0, "1号车", { toId })
  await ask(1, "1号车", { time: "14:00", toId: office.places.get("县政府") })
  await ask(2, "2号车", { time: "09:55", toId: office.places.get("县政府") })
  await ask(3, "3号车", { time: "08:00", shape: "WAIT", backTime: "13:00", alone: true })
  const plan = await read("09:15", [placeId])
  const broken = { subjectId: carOf(plan, "1号车"), from: plan.now, to: plan.now + 200, reason: "" }
  const after = planShown(plan, proposal(plan, "outage", withOutage(plan, broken, placeId)))
  const key = { requestId, leg: "OUT" } as const
  const { pickUp, dropOff } = stopsOf(tripOf(after.trips, key), key)
  expect(dropOff.at - pickUp.at).toBe(driveIn(plan, placeId, toId).minutes)

  const [whole, driven] = [toId, placeId].map((id) => driveIn(plan, plan.rule.baseId, id))
  const rest = { minutes: whole.minutes - driven.minutes, metres: whole.metres - driven.metres }
  expect(unknownWaysOn(plan, [key, key], placeId)).toEqual([{ toId, rest }])
  expect(unknownWaysOn(plan, [key], plan.rule.baseId)).toEqual([])
  accepted(await enterDistance(office.dispatcher, { fromId: placeId, toId, minutes: 20, kilometres: 12 }))
  expect(unknownWaysOn(await read("09:15", [placeId]), [key], placeId)).toEqual([])
  accepted(await removeDistance(office.dispatcher, { fromId: placeId, toId }))
})

test("a ride that can join a car on the road in time does so, though another car is free", async () => {
  const day = "2027-05-14"
  const { ask, read } = morning(day)
  const [fromId, toId] = ["西河镇", "县人大机关"].map((name) => office.places.get(name))
  await ask(0, "1号车", { time: "08:50", toId: fromId })
  const requestId = await ask(1, null, { time: "09:30", fromId, toId })
  const now = at(day, "08:52")
  accepted(await inTransaction((tx) => dispatchRequests(tx, office.dispatcher, [requestId], now, { patience: 0 })))
  expect((await read("08:52")).trips.map(({ stops }) => stops.length)).toEqual([4])
})

test("a delay is made up while the car waits", async () => {
  const day = "2027-05-17"
  const { ask, read } = morning(day)
  await ask(0, "1号车", { shape: "WAIT", backTime: "10:30" })
  const plan = await read("09:10")
  const [trip] = plan.trips
  const wait = trip.stops[2].at - trip.stops[1].at
  const shifts = (minutes: number) => {
    const [late] = withDelay(plan, trip.id, minutes).put
    return [...late.stops.map(({ at }, nth) => at - trip.stops[nth].at), late.to - trip.to]
  }
  expect(shifts(30)).toEqual([0, 30, 0, 0, 0])
  expect(shifts(wait + 10)).toEqual([0, wait + 10, 10, 10, 10])
})

test("a reported breakdown is replanned from where the riders are, and papers and messages say so", async () => {
  const day = "2027-03-17"
  const { ask, read, undo, proposal, span } = morning(day)
  await ask(0, "1号车", { toId: office.places.get("西河镇") })
  await ask(1, "1号车", { toId: office.places.get("东山镇") })
  const [trip] = (await read()).trips
  const now = at(day, "09:36")
  const driver = { id: trip.driverId, name: "贺志刚", linkId: "link" }
  const deed = driverDeed.parse({ kind: "breakdown", tripId: trip.id, note: "爆胎" })
  accepted(await takeDriverEntry(driver, { nonce: "flat", at: at(day, "09:35"), deed }, now))
  const today = async () =>
    (
      await waiting({ actor: office.dispatcher, now, locale: "zh-CN", zone: ZONE, personId: null, events: new Map() })
    ).filter(({ code }) => code === "driver_report")
  expect(await today()).toMatchObject([{ button: "改派", href: `/cars?day=${day}&report=flat` }])

  const { plan, seen } = await boardFor(office.dispatcher, day, now, "zh-CN")
  const outage = outageOf({ plan, day, span }, (await openReports(now))[0], "爆胎")
  expect(strandedBy(plan, outage)).toHaveLength(1)
  const draft = proposal(plan, "outage", withOutage(plan, outage, office.places.get("开发区")))
  accepted(await carryOutAndSettle(office.dispatcher, answeringDraftInput.parse({ day, seen, ...draft }), now))
  expect(await today()).toEqual([])

  const t = wordsFor("zh-CN", "carAccounts")
  const [broken, relief] = await Promise.all((await read()).trips.map(({ id }) => sheetOf(db(), id)))
  expect(broken.rides.map(({ who, metres }) => `${who} ${metres}`).sort()).toEqual(["崔毅 9000", "徐兰毅 20000"])
  expect(stopText(t, broken.stops.at(-1))).toBe("行程中断，崔毅下车换乘")
  expect([broken, relief].map((sheet) => breakText(t, sheet, "zh-CN"))).toEqual([
    "在开发区中断",
    "自开发区接续中断的行程",
  ])
  expect(await mails()).toMatch(/行程中断，已另派车接续：3月17日 周三 09:51 在开发区上车/)
  const calls = (await untoldFor(office.dispatcher, now)).matters.filter(({ round }) => round.startsWith("cars:"))
  expect(JSON.stringify(calls)).toContain("本趟任务在开发区中断，崔毅由调度员另行安排车辆")
  expect(JSON.stringify(calls)).toContain("接送崔毅，接续中断的行程")
  accepted(await undo())
  expect(await today()).toHaveLength(1)

  await ask(5, null, { ...ALL_MORNING, time: "09:30" })
  const [first, second] = await waitingFor(office.dispatcher, now)
  expect([first.code, second.due < now]).toEqual(["driver_report", true])
})

test("a stranded rider without a relief is told so, and a delay is reported with its minutes", async () => {
  const day = "2027-03-18"
  const { ask, read, carry, span } = morning(day)
  await ask(4, "1号车", {})
  await ask(5, "2号车", {})
  const placeId = office.places.get("高铁站")
  const plan = await read("09:20", [placeId])
  const outage = { subjectId: carOf(plan, "1号车"), from: plan.now, to: span.to, reason: "" }
  accepted(await carry(plan, withOutage(plan, outage, placeId)))
  expect(await mails()).toContain("您的行程在高铁站中断，接续的车辆尚未派定")

  const later = await read("09:21")
  const now = at(day, "09:21")
  const { id: tripId, driverId } = later.trips.find(({ vehicleId }) => vehicleId === carOf(plan, "2号车"))
  const deed = driverDeed.parse({ kind: "delay", tripId, note: "", minutes: 20 })
  accepted(
    await takeDriverEntry({ id: driverId, name: "吴一凡", linkId: "link" }, { nonce: "jam", at: now, deed }, now),
  )
  const reported = async () => (await openReports(now)).find(({ nonce }) => nonce === "jam")
  const input = { day, seen: planSeen(later), report: "jam", ...withDelay(later, tripId, (await reported()).minutes) }
  expect(input.put[0].to).toBe(later.now + 59)
  accepted(await carryOutAndSettle(office.dispatcher, answeringDraftInput.parse(input), now))
  expect(await reported()).toBeUndefined()
})

test("a car that waits 130 km away is offered beside one that drives back, and changes the request in the same step", async () => {
  const day = "2027-03-19"
  const { ask, read, carry, undo, span } = morning(day)
  const place = placeInput.parse({ name: "省城", minutes: 100, kilometres: 130 })
  const { placeId: toId } = accepted(await inTransaction((tx) => savePlace(tx, office.dispatcher, place)))
  const requestId = await ask(0, null, { toId, time: "10:00", timeIs: "arrive", shape: "RETURN", backTime: "15:00" })
  const kilometres = (plan: CarPlan, trips = plan.trips): number =>
    tripsWith(trips, requestId).reduce((sum, { stops }) => sum + metresOf(plan, stops) / 1000, 0)
  const open = await read()
  const { offers } = offersFor({ plan: open, day, span }, { requestId, leg: "OUT" })
  expect(offers.map(({ draft }) => [kilometres(open, draft.put), draft.waitsFor])).toEqual([
    [520, undefined],
    [260, requestId],
  ])
  expect(codeOf(await carry(open, { ...offers[0].draft, waitsFor: requestId }))).toBe("car_plan_changed")
  accepted(await carry(open, offers[0].draft))

  for (const time of ["07:00", "09:00"]) {
    const plan = await read(time)
    expect(isShuttled(plan, requestIn(plan, requestId))).toBe(true)
    accepted(await carry(plan, waitingDraft({ plan, day, span }, requestId)))
    expect([kilometres(await read()), requestIn(await read(), requestId).shape]).toEqual([260, "WAIT"])
    accepted(await undo())
    expect([kilometres(await read()), requestIn(await read(), requestId).shape]).toEqual([520, "RETURN"])
  }
})
