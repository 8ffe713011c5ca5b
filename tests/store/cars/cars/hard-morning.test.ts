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
import { previewLine } from "@/lib/cars/cars/queries/choices"
import { strandedBy, unknownWaysOn, withOutage, withStandIns } from "@/lib/cars/cars/rules/breakdown"
import { placeRide, planShown, withDelay } from "@/lib/cars/cars/rules/moves"
import { isShuttled, offersFor, waitingDraft } from "@/lib/cars/cars/rules/offers"
import { rivalsOf } from "@/lib/cars/cars/rules/precedence"
import { problemAfter, proposalOf } from "@/lib/cars/cars/rules/replan"
import { planSeen, requestIn, stopsOf, tripOf, tripsWith, unservedOn, whoOf } from "@/lib/cars/cars/rules/rides"
import { driveIn, metresOf } from "@/lib/cars/cars/rules/roads"
import { placeInput } from "@/lib/cars/cars/schema/fleet"
import { type CarPlan, type ChangeKind, type Draft, NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { markEssential } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { enterDistance, removeDistance } from "@/lib/cars/cars/store/keep-fleet"
import { savePlace } from "@/lib/cars/cars/store/places"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf, carOffice, ZONE } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await carOffice()
  await db().leaderRank.createMany({ data: office.leaderIds.map((personId, nth) => ({ personId, position: nth + 1 })) })
})

const ALL_MORNING = { shape: "WAIT", backTime: "12:00", alone: true }
const mails = async (): Promise<string> =>
  JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))

function morning(day: string) {
  const desk = office.deskOf(day)
  const { span } = desk
  /** A request of the nth leader, with all its ways in `car` if one is named. */
  async function ask(nth: number, car: string | null, fields: object = ALL_MORNING): Promise<string> {
    const { requestId } = accepted(await desk.ask({ riderIds: [office.leaderIds[nth]], ...fields }))
    while (car) {
      const plan = await desk.read()
      const ride = unservedOn(plan, day).find((other) => other.requestId === requestId)
      if (!ride) break
      accepted(await desk.carry(plan, accepted(placeRide(plan, ride, { vehicleId: carOf(plan, car) }))))
    }
    return requestId
  }
  function proposal(plan: CarPlan, kind: ChangeKind, first: Draft): Draft {
    const posed = problemAfter({ plan, day, span }, kind, first)
    return posed ? proposalOf({ plan, day, span }, kind, first, posed, planDay(posed.problem).trips) : first
  }
  const outage = (plan: CarPlan, subjectId: string): Draft =>
    withStandIns(plan, withOutage(plan, { subjectId, from: plan.now, to: span.to - 1, reason: "" }))
  const without = (plan: CarPlan): string[] => [...new Set(unservedOn(plan, day).map(({ request }) => whoOf(request)))]
  const grounds = (plan: CarPlan): string[] =>
    rivalsOf(plan, unservedOn(plan, day)[0]).map(({ request, ground }) => `${whoOf(request)} ${ground}`)
  return { ...desk, ask, proposal, outage, without, grounds }
}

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

test("only the dispatcher and the approver mark a request as essential, also in a line", async () => {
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
  expect(JSON.stringify(calls)).toContain("本趟任务在开发区中断，崔毅改由其他车辆接送")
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
