// @module-tag long
import { beforeAll, expect, test, vi } from "vitest"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { driverTripOf } from "@/lib/cars/car-accounts/rules/driver"
import { nextDoor, tickedWith } from "@/lib/cars/car-accounts/rules/phone"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { slipsPaper } from "@/lib/cars/car-accounts/templates/slips"
import { planOfDay } from "@/lib/cars/cars/queries/plan"
import { carReaderOf } from "@/lib/cars/cars/queries/reader"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { loadRefusal } from "@/lib/cars/cars/rules/judge"
import { lateSeat } from "@/lib/cars/cars/rules/late-seat"
import { planAfter, takeOff } from "@/lib/cars/cars/rules/moves"
import { rideOf } from "@/lib/cars/cars/rules/rides"
import { driven } from "@/lib/cars/cars/rules/timing"
import { NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { placeNamed, saveDistance } from "@/lib/cars/cars/store/places"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { clockText } from "@/lib/kernel/day-minutes"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { teamView } from "@/lib/veterans/queries/own"
import { roundPage, veteranPage } from "@/lib/veterans/queries/pages"
import { waiting } from "@/lib/veterans/queries/waiting"
import { tallyOf } from "@/lib/veterans/rules/lines"
import { roundPaper } from "@/lib/veterans/rules/papers"
import { withDeeds } from "@/lib/veterans/rules/phone"
import { doubtfulLeg, stageOf } from "@/lib/veterans/rules/way"
import { arrangeStopInput, changeWayInput, roundInput, teamDeed, USUAL_ROUND } from "@/lib/veterans/schema/round"
import { veteranInput } from "@/lib/veterans/schema/veteran"
import { takeDeed } from "@/lib/veterans/store/phone"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { closeRound, saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop, markStop, shareOutRound } from "@/lib/veterans/store/stops"
import { saveTeam } from "@/lib/veterans/store/teams"
import { saveVeteran } from "@/lib/veterans/store/veterans"
import { changeWay, dispatchRound, tickSeveral } from "@/lib/veterans/store/ways"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { loadArrangementsOfPerson } from "@/lib/workflows/personal-page/queries/schedule"
import { at, carOffice, ZONE } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { undoNewest } from "@/tests/support/row-steps"
import { waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../workflows/publishing/flow"

freshDatabase()

// One morning, whose tests follow each other.

const DAY = "2027-03-02"
const EVE = at("2027-03-01", "15:00")
/** A couple and their neighbour, one in a wheelchair, and three who each live elsewhere. */
const HOMES = {
  赵一: "和平街1号",
  钱二: "和平街2号",
  孙三: "和平街1号",
  李四: "和平街4号",
  周五: "文昌路5号",
  吴六: "建设路6号",
  郑七: "滨河路7号",
}
const ids: Record<string, string> = {}
let clerk: Awaited<ReturnType<typeof makeUser>>
let colleague: typeof clerk
let link: Awaited<ReturnType<typeof standingLinkByToken>>
let roundId: string
let teamId: string

const linesAt = async (time: string) => (await roundPage(clerk, roundId, at(DAY, time))).lines
const lineOf = async (name: string, time = "07:00") =>
  (await linesAt(time)).find(({ veteran }) => veteran.name === name)
const change = async (name: string, what: string, time: string, more = {}) =>
  codeOf(
    await changeWay(
      clerk,
      changeWayInput.parse({ roundId, personId: ids[name], day: DAY, change: what, ...more }),
      at(DAY, time),
    ),
  )
const mark = async (name: string, result: "visited" | "notMet", time: string) =>
  accepted(await markStop(clerk, { roundId, personId: ids[name], result, was: "", note: "" }, at(DAY, time)))
const tripOf = async (name: string, leg: "OUT" | "BACK") => (await lineOf(name)).ride.legs[leg].trip
const cars = async (name: string) => (await lineOf(name)).ride?.cars.map(({ leg }) => leg)
const todayAt = (now: Date) =>
  waiting({ actor: clerk, now, locale: "zh-CN", zone: ZONE, personId: null, events: new Map() })
const namedToday = async (code: string, now: Date) => (await todayAt(now)).find((item) => item.code === code)?.detail
/** The addresses at somebody's stops on the trip of one of their legs. */
const doorsOf = async (name: string, leg: "OUT" | "BACK") => {
  const { key, trip } = (await lineOf(name)).ride.legs[leg]
  const { stops } = driverTripOf((await sheetsOf(db(), { id: trip.id }))[0])
  return stops
    .filter(({ ride }) => ride.requestId === key.requestId && ride.leg === key.leg)
    .map(({ address }) => address)
}
const homeAt = async (name: string) => (await lineOf(name)).ride.cars.find(({ leg }) => leg === "BACK")?.minute

beforeAll(async () => {
  const { places, leaderIds, approver } = await carOffice()
  colleague = approver
  clerk = await makeUser("admin", "ADMINISTRATOR")
  await db().person.updateMany({ where: { driver: { isNot: null } }, data: { email: "driver@example.org" } })
  accepted(await setUpRoll(clerk, { bodyId: "", keeperIds: [] }))
  for (const [nth, [name, address]] of Object.entries(HOMES).entries()) {
    const needs = name === "李四" ? { wheelchair: true, escort: true } : {}
    const input = veteranInput.parse({ name, address, sex: "", phone: `1390000710${nth}`, ...needs })
    ids[name] = accepted(await saveVeteran(clerk, input, EVE)).personId
  }
  await inTransaction(async (tx) => {
    for (const name of ["和平街", "文昌路", "建设路", "滨河路", "县医院"]) {
      const { placeId: fromId } = accepted(await placeNamed(tx, clerk, name, { home: name === "文昌路" }))
      accepted(await saveDistance(tx, clerk, { fromId, toId: places.get("县人大机关"), minutes: 4, kilometres: 2 }))
    }
    return accept(null)
  })
  const round = {
    ...USUAL_ROUND.checkUp,
    kind: "checkUp",
    title: "体检",
    fromDay: DAY,
    untilDay: DAY,
    destination: "县医院",
  }
  roundId = accepted(await saveRound(clerk, roundInput.parse(round), EVE)).roundId
  accepted(await saveTeam(clerk, { roundId, teamId: "", name: "第1组", others: "", leaderIds: [leaderIds[0]] }, EVE))
  teamId = (await db().roundTeam.findFirstOrThrow()).id
  accepted(await shareOutRound(clerk, { roundId, anew: false }, EVE))
  for (const name of Object.keys(HOMES)) {
    const time = ["赵一", "钱二", "孙三"].includes(name) ? "07:30" : "08:30"
    accepted(
      await arrangeStop(clerk, arrangeStopInput.parse({ roundId, teamId, personId: ids[name], day: DAY, time }), EVE),
    )
  }
  accepted(await issueStandingLink(clerk, { personId: leaderIds[0] }, EVE))
  link = await standingLinkByToken((await standingLinksFor(clerk, { personId: leaderIds[0] }))[0].path.slice(3))
})

test("who has no car is missing, until one press of somebody who may dispatch", { tags: "ci" }, async () => {
  expect((await linesAt("06:00")).map(({ why }) => why)).toEqual(Array(7).fill("noCar"))
  expect(codeOf(await dispatchRound(colleague, { roundId }, EVE))).toBe("not_allowed")
  expect(accepted(await dispatchRound(clerk, { roundId }, EVE)).left).toBe(0)
  expect((await linesAt("06:00")).map(({ state, stage }) => `${state} ${stage}`)).toEqual(
    Array(7).fill("arranged toFetch"),
  )
})

test("each door has its minutes, a wheelchair and an escort their seats, and only the driver is told", {
  tags: "ci",
}, async () => {
  const plan = await planOfDay(db(), DAY, EVE)
  const { id } = await tripOf("赵一", "OUT")
  const { stops } = plan.trips.find((trip) => trip.id === id)
  const doors = (some: typeof stops) => some.slice(0, 3).map((stop) => stop.at - some[0].at)
  expect(doors(stops)).toEqual([0, 3, 6])
  expect(
    doors(
      driven(
        plan,
        stops.map((stop) => ({ ...stop, at: stops[0].at })),
      ),
    ),
  ).toEqual([0, 3, 6])

  const his = await tripOf("李四", "OUT")
  const small = { ...plan.vehicles[0], seats: 2 }
  expect(
    loadRefusal(
      plan,
      NO_CHANGE,
      plan.trips.find((trip) => trip.id === his.id),
      small,
    ),
  ).toMatchObject({ code: "car_too_small" })
  const told = JSON.stringify([
    await db().outboxMessage.findMany({ select: { payload: true } }),
    (await waitingLines(new Date(0))).map(({ words }) => words),
  ])
  expect.soft(told).toContain("在家门口上车")
  expect.soft(told).not.toContain("在和平街上车")
  const rider = await db().person.findFirstOrThrow({ where: { name: "李四" } })
  const [{ line: next }] = await loadArrangementsOfPerson(rider.id, new Date(0))
  expect(wordsFor("zh-CN", "cars")(next.brief.key, next.brief.values)).toContain("在家门口上车")
  const sheets = await sheetsOf(db(), { id: his.id })
  expect(driverTripOf(sheets[0]).stops.find(({ who }) => who === "李四")).toMatchObject({
    address: "和平街4号",
    phone: "13900007103",
    needs: { wheelchair: true, escort: true, doorMinutes: 8 },
  })
  const wording = { t: wordsFor("zh-CN", "carAccounts"), zone: ZONE, locale: "zh-CN", officeName: "" } as const
  expect(JSON.stringify(slipsPaper(sheets, wording, new Set()))).toMatch(/和平街4号","李四上车\\n坐轮椅/)
  expect(JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))).toContain(
    "李四坐轮椅。李四有人陪同乘车。李四上下车约8分钟。",
  )
  const { shown } = await carReaderOf(colleague)
  expect((await requestsOfOrigin(db(), "round")).map(shown).filter(({ wheelchair }) => wheelchair)).toEqual([])
})

test("the house stands at the veteran's end of each way, and nowhere else", async () => {
  expect([await doorsOf("李四", "OUT"), await doorsOf("李四", "BACK")]).toEqual([
    ["和平街4号", ""],
    ["", "和平街4号"],
  ])
  const [sheet] = await sheetsOf(db(), { id: (await tripOf("李四", "OUT")).id })
  expect(driverTripOf(sheet).calls).toContainEqual({ name: "李四", phone: "13900007103", atDoor: true })
})

test("a slip counts the escort", async () => {
  const sheets = await sheetsOf(db(), { id: (await tripOf("李四", "OUT")).id })
  const wording = { t: wordsFor("zh-CN", "carAccounts"), zone: ZONE, locale: "zh-CN", officeName: "" } as const
  expect(JSON.stringify(slipsPaper(sheets, wording, new Set()))).toContain(
    `（${sheets[0].rides.length + 1} 人，含陪同 1 人）`,
  )
})

test("a couple is fetched and set down one after the other, and then their neighbour", async () => {
  for (const leg of ["OUT", "BACK"] as const) {
    const { stops } = driverTripOf((await sheetsOf(db(), { id: (await tripOf("赵一", leg)).id }))[0])
    const doors = stops.filter(
      ({ who, ride, boards }) =>
        ["赵一", "钱二", "孙三"].includes(who) && ride.leg === leg && boards === (leg === "OUT"),
    )
    expect.soft(doors.map(({ who }) => HOMES[who])).toEqual(["和平街1号", "和平街1号", "和平街2号"])
  }
})

test("one tap ticks a couple at their door, and not their neighbour", async () => {
  const trip = driverTripOf((await sheetsOf(db(), { id: (await tripOf("赵一", "OUT")).id }))[0])
  const tapped = tickedWith(trip, nextDoor(trip)).map(({ who }) => who)
  expect(tapped.sort()).toEqual(["孙三", "赵一"])
})

test("Today says so when it does not name everybody", async () => {
  expect(await namedToday("round_missing", at("2027-03-03", "09:00"))).toMatch(/^[^、]+、[^、]+、[^、]+等 7 人$/)
})

async function undoAt(time: string): Promise<void> {
  const stopped = vi.spyOn(clock, "now").mockReturnValue(at(DAY, time))
  accepted(await undoNewest(clerk))
  stopped.mockRestore()
}

test("somebody makes one way by themselves, and keeps the car for the other", async () => {
  const carOf = async (leg: string) => (await lineOf("周五")).ride.cars.find((car) => car.leg === leg)
  const back = await carOf("BACK")
  expect(await change("周五", "ownWayThere", "06:00")).toBe("accepted")
  expect(await lineOf("周五")).toMatchObject({ state: "arranged", stage: "ownWay", ride: { cars: [back] } })
  expect(await doorsOf("周五", "BACK")).toEqual(["", "文昌路5号"])
  expect(await change("周五", "longer", "06:00", { time: "11:30" })).toBe("accepted")
  expect([await cars("周五"), await homeAt("周五")]).toEqual([["BACK"], 690])
  await undoAt("06:00")
  await mark("周五", "visited", "06:00")
  expect([await cars("周五"), (await lineOf("周五")).stage]).toEqual([["BACK"], "examined"])
  await undoAt("06:00")
  expect(await change("周五", "ownWay", "06:00")).toBe("accepted")
  expect(await cars("周五")).toBeUndefined()
  expect(await change("周五", "byCar", "06:00")).toBe("accepted")
  expect(await cars("周五")).toEqual(["BACK"])
  expect(await change("周五", "byCar", "06:00")).toBe("accepted")
  expect(await cars("周五")).toEqual(["OUT", "BACK"])

  const there = await carOf("OUT")
  expect(await change("周五", "ownWayHome", "06:00")).toBe("accepted")
  expect(await lineOf("周五")).toMatchObject({ state: "arranged", stage: "toFetch", ride: { cars: [there] } })
  expect(await doorsOf("周五", "OUT")).toEqual(["文昌路5号", ""])
  await undoAt("06:00")
  expect(await cars("周五")).toEqual(["OUT", "BACK"])
})

test("several are ticked as one step, and Today names whose ride home is overdue", async () => {
  const personIds = [ids.赵一, ids.孙三]
  const tick = async (step: "fetched" | "visited" | "home") =>
    accepted(await tickSeveral(clerk, { roundId, personIds, step }, at(DAY, "07:15")))
  const stages = async () => [(await lineOf("赵一")).stage, (await lineOf("孙三")).stage]
  expect((await tick("home")).skipped.sort()).toEqual(["孙三", "赵一"])
  expect([await tick("fetched"), await tick("visited")]).toEqual(Array(2).fill({ count: 2, skipped: [] }))
  const due = await homeAt("赵一")
  const named = async (minute: number) => (await namedToday("round_not_taken_home", at(DAY, clockText(minute)))) ?? ""
  expect(await named(due + 20)).not.toContain("赵一")
  expect(await named(due + 21)).toContain("赵一")

  const { key, trip } = (await lineOf("赵一")).ride.legs.BACK
  const boarding = { ...key, tripId: trip.id, kind: "PICK_UP" }
  await db().stopTick.create({ data: { ...boarding, at: at(DAY, "09:30") } })
  const { at: arrival } = await db().tripStop.findFirstOrThrow({ where: { ...key, kind: "DROP_OFF" } })
  const onTheWay = (minutes: number) => namedToday("round_not_arrived", new Date(+arrival + minutes * 60_000))
  expect([await onTheWay(20), await onTheWay(21)]).toEqual([undefined, "赵一"])
  expect(await named(due + 21)).not.toContain("赵一")
  await db().stopTick.deleteMany({ where: boarding })

  await tick("home")
  for (const stage of ["home", "examined", "fetched"]) {
    expect(await stages()).toEqual([stage, stage])
    await undoAt("07:16")
  }
  expect(await stages()).toEqual(["toFetch", "toFetch"])
})

test("a route gives the time at which the car arrives", async () => {
  const where = { ...(await lineOf("郑七")).ride.legs.OUT.key, kind: "DROP_OFF" }
  const planned = await db().tripStop.findFirstOrThrow({ where })
  await db().tripStop.updateMany({ where, data: { at: at(DAY, "08:21") } })
  const { stops } = await teamView(link, teamId, EVE)
  await db().tripStop.updateMany({ where, data: { at: planned.at } })
  expect(stops.find(({ name }) => name === "郑七")).toMatchObject({ minute: 8 * 60 + 21, number: 4 })
})

test("Today names who is not fetched well after their time", async () => {
  expect(await namedToday("round_not_fetched", at(DAY, "07:20"))).toBeUndefined()
  expect((await namedToday("round_not_fetched", at(DAY, "07:50")))?.split("、").sort()).toEqual([
    "孙三",
    "赵一",
    "钱二",
  ])
})

test("a way home finds a seat in a car that is on the road", async () => {
  const { key, trip } = (await lineOf("赵一")).ride.legs.BACK
  const whole = await planOfDay(db(), DAY, EVE)
  const plan = planAfter(whole, takeOff(whole, [key]))
  const running = {
    ...plan,
    trips: plan.trips.map((other) => (other.id === trip.id ? { ...other, state: "UNDER_WAY" as const } : other)),
  }
  expect(lateSeat(plan, rideOf(plan, key), 60)).toBeNull()
  expect(lateSeat(running, rideOf(plan, key), 60).put.map(({ id }) => id)).toEqual([trip.id])
})

test("the driver and the companion tick the same rows, and each sees the other's", async () => {
  const { id: tripId } = await tripOf("赵一", "OUT")
  const now = at(DAY, "07:15")
  await transaction((tx) => markTrip(tx, tripId, "UNDER_WAY", now))
  const [sheet] = await sheetsOf(db(), { id: tripId })
  const door = async () => nextDoor(driverTripOf((await sheetsOf(db(), { id: tripId }))[0]))
  const first = await door()
  const drive = async (kind: "tick" | "untick") =>
    accepted(
      await takeDriverEntry(
        { ...sheet.driver, linkId: "link" },
        { nonce: newId(), at: now, deed: { kind, tripId, ...first.ride, boards: true } },
        now,
      ),
    )
  await drive("tick")
  expect((await lineOf(first.who)).stage).toBe("fetched")
  await drive("untick")
  expect((await lineOf(first.who)).stage).toBe("toFetch")

  for (const name of ["赵一", "钱二", "孙三"]) {
    const deed = teamDeed.parse({ kind: "way", personId: ids[name], day: DAY, change: "fetched" })
    const card = async () => (await teamView(link, teamId, now)).stops.find((stop) => stop.name === name)
    const offline = withDeeds(await card(), [deed])
    accepted(await takeDeed(link, teamId, { nonce: newId(), at: now, deed }, now))
    expect([stageOf(offline.way, ""), await card()]).toEqual(["fetched", offline])
  }
  expect(await door()).toMatchObject({ boards: false, place: "县医院" })
})

test("who is examined has got out, and so the driver's next door is no longer the hospital", async () => {
  const { id } = await tripOf("赵一", "OUT")
  const door = async () => nextDoor(driverTripOf((await sheetsOf(db(), { id }))[0]))
  const arrival = await door()
  const examinedByMistake = async () => {
    await mark("赵一", "visited", "09:00")
    expect.soft((await tripOf("赵一", "OUT")).progress).toBe("over")
    expect.soft(await door()).not.toMatchObject({ boards: false, place: "县医院", at: arrival.at })
    accepted(
      await markStop(clerk, { roundId, personId: ids.赵一, result: "", was: "visited", note: "" }, at(DAY, "09:01")),
    )
    return (await tripOf("赵一", "OUT")).progress
  }
  expect([await examinedByMistake(), await door()]).toEqual(["aboard", arrival])

  const byDriver = { ...(await lineOf("赵一")).ride.legs.OUT.key, tripId: id, kind: "DROP_OFF" }
  await db().stopTick.create({ data: { ...byDriver, at: at(DAY, "07:31") } })
  expect(await examinedByMistake()).toBe("over")
  await db().stopTick.deleteMany({ where: byDriver })
})

test("several are ticked home although no examination was reported", async () => {
  const input = { roundId, personIds: [ids.赵一, ids.郑七], step: "home" as const }
  expect(accepted(await tickSeveral(clerk, input, at(DAY, "07:18")))).toEqual({ count: 1, skipped: ["郑七"] })
  expect(await lineOf("赵一")).toMatchObject({ stage: "home", stop: { result: "" }, way: { out: "over" } })
  await undoAt("07:19")
})

test("a car that is named by its plate has it once", async () => {
  const { vehicle } = await db().trip.findUniqueOrThrow({
    where: { id: (await tripOf("赵一", "OUT")).id },
    include: { vehicle: true },
  })
  await db().vehicle.update({ where: { id: vehicle.id }, data: { name: "豫K10001", plate: "豫K10001" } })
  expect.soft((await lineOf("赵一")).ride.cars[0].vehicle).toBe("豫K10001")
  await db().vehicle.update({ where: { id: vehicle.id }, data: { name: vehicle.name, plate: vehicle.plate } })
})

test("needs longer, goes by himself and not today change only what is not driven", async () => {
  const there = await tripOf("赵一", "OUT")
  expect(await change("赵一", "longer", "07:20", { time: "07:00" })).toBe("way_back_too_early")
  expect(await change("赵一", "longer", "07:20", { time: "11:30" })).toBe("accepted")
  expect([await tripOf("赵一", "OUT"), await homeAt("赵一")]).toEqual([there, 690])
  await undoAt("07:21")
  expect(await homeAt("赵一")).toBeLessThan(600)

  expect(await change("钱二", "ownWay", "07:22")).toBe("accepted")
  expect(await cars("钱二")).toEqual(["OUT"])
  expect(await change("钱二", "byCar", "07:23")).toBe("accepted")
  expect(await cars("钱二")).toEqual(["OUT", "BACK"])

  await mark("孙三", "notMet", "07:24")
  expect([await cars("孙三"), (await lineOf("孙三")).stage]).toEqual([["OUT", "BACK"], "fetched"])
  const later = arrangeStopInput.parse({ roundId, teamId, personId: ids.孙三, day: "2027-03-03", time: "08:00" })
  expect(codeOf(await arrangeStop(clerk, later, at(DAY, "07:25")))).toBe("way_not_home")
  expect(await change("孙三", "home", "09:50")).toBe("accepted")
  accepted(await arrangeStop(clerk, later, at(DAY, "09:55")))
  expect(await lineOf("孙三")).toMatchObject({ stage: "toFetch", stop: { result: "" } })

  await mark("周五", "notMet", "07:26")
  expect(await change("吴六", "ownWay", "07:26")).toBe("accepted")
  expect([await cars("周五"), await cars("吴六")]).toEqual([undefined, undefined])
  await mark("吴六", "visited", "09:00")
  expect(await lineOf("吴六")).toMatchObject({ state: "visited", stage: "home" })
})

test("a way home for which no car is free in time gets a later one", async () => {
  const from = at(DAY, "14:00")
  const held = (await db().vehicle.findMany()).map(({ id }) => {
    return {
      subjectKind: "CAR",
      subjectId: id,
      cause: "OUTAGE",
      causeId: id,
      exclusive: true,
      title: "",
      from,
      to: at(DAY, "15:00"),
    }
  })
  await db().occupancy.createMany({ data: held })
  expect(await change("郑七", "longer", "10:00", { time: "14:20" })).toBe("accepted")
  expect(await homeAt("郑七")).toBe(15 * 60 + 4)
  const { longWaits } = await roundPage(clerk, roundId, at(DAY, "10:00"))
  expect(longWaits).toContainEqual({ name: "郑七", minute: 15 * 60 + 4, minutes: 44 })
  expect.soft(await namedToday("round_long_wait", at(DAY, "15:04"))).toBe("郑七 15:04（等44分钟）")
  expect((await roundPage(clerk, roundId, at(DAY, "15:05"))).longWaits).toEqual([])
})

test("somebody whose car home went without them is doubted, and gets another", async () => {
  await mark("李四", "visited", "10:00")
  const { id } = await tripOf("李四", "BACK")
  await transaction((tx) => markTrip(tx, id, "DONE", at(DAY, "11:00")))
  const left = await lineOf("李四")
  expect([left.stage, doubtfulLeg(left.way, "visited")]).toEqual(["home", "BACK"])
  expect.soft(await namedToday("round_presumed_home", at(DAY, "11:01"))).toContain("李四")
  expect(await change("李四", "longer", "11:05", { time: "11:30" })).toBe("accepted")
  expect([(await lineOf("李四")).stage, await homeAt("李四")]).toEqual(["examined", 690])
  expect.soft(await doorsOf("李四", "BACK")).toEqual(["", "和平街4号"])
  expect(await change("李四", "home", "11:50")).toBe("accepted")
  expect(await change("李四", "longer", "11:55", { time: "12:30" })).toBe("way_homeward")
})

test("who is examined and has no car home stays examined and is on Today, and no round closes over somebody who is not home", async () => {
  const now = at(DAY, "12:00")
  for (const name of ["赵一", "钱二", "郑七"]) await mark(name, "visited", "12:00")
  await db().roundStop.updateMany({ where: { personId: { in: [ids.周五, ids.孙三] } }, data: { result: "declined" } })
  await db().vehicle.updateMany({ data: { insuranceUntil: "2027-01-01" } })
  expect(await change("赵一", "longer", "12:00", { time: "13:00" })).toBe("accepted")
  expect
    .soft(await lineOf("赵一", "12:00"))
    .toMatchObject({ state: "visited", why: "noCar", stage: "examined", carless: ["BACK"] })
  expect(await namedToday("round_without_car", now)).toBe("赵一")
  expect(await change("赵一", "ownWay", "12:00")).toBe("accepted")
  expect(codeOf(await closeRound(clerk, { roundId }, now))).toBe("round_not_home")
  const later = at("2027-03-04", "09:00")
  expect.soft(tallyOf((await roundPage(clerk, roundId, later)).lines)).toMatchObject({ visited: 5, missing: 0 })
  expect.soft(await namedToday("round_not_home", later)).toContain("郑七")
  expect(codeOf(await closeRound(clerk, { roundId }, later))).toBe("round_not_home")
  for (const name of ["钱二", "郑七"]) expect(await change(name, "home", "12:00")).toBe("accepted")
  await undoAt("12:00")
  expect(await change("郑七", "home", "12:00")).toBe("accepted")
  accepted(await closeRound(clerk, { roundId }, now))
})

test("a visit counts for the whole household, and is taken back for one", async () => {
  const days = { fromDay: "2027-03-08", untilDay: "2027-03-08" }
  const round = roundInput.parse({ ...USUAL_ROUND.festival, ...days, kind: "festival", repeat: "none", title: "慰问" })
  const key = accepted(await saveRound(clerk, round, EVE))
  const { leaderId } = await db().roundTeam.findFirstOrThrow()
  accepted(await saveTeam(clerk, { ...key, teamId: "", name: "第1组", others: "", leaderIds: [leaderId] }, EVE))
  accepted(await shareOutRound(clerk, { ...key, anew: false }, EVE))
  const visitedAfter = async (name: string, was: "" | "visited", result: "" | "visited") => {
    accepted(await markStop(clerk, { ...key, personId: ids[name], was, result, note: "" }, EVE))
    const { lines } = await roundPage(clerk, key.roundId, EVE)
    return lines.flatMap(({ state, veteran }) => (state === "visited" ? veteran.name : [])).sort()
  }
  expect(await visitedAfter("赵一", "", "visited")).toEqual(["孙三", "赵一"])
  expect(await visitedAfter("孙三", "visited", "")).toEqual(["赵一"])
  expect(await visitedAfter("赵一", "visited", "visited")).toEqual(["赵一"])
})

test("a household is not met together, and a visit has the day on which it was made", async () => {
  const days = { fromDay: "2027-03-15", untilDay: "2027-03-15" }
  const key = accepted(
    await saveRound(
      clerk,
      roundInput.parse({ ...USUAL_ROUND.festival, ...days, kind: "festival", title: "走访" }),
      EVE,
    ),
  )
  const { leaderId } = await db().roundTeam.findFirstOrThrow()
  accepted(await saveTeam(clerk, { ...key, teamId: "", name: "第1组", others: "", leaderIds: [leaderId] }, EVE))
  accepted(await shareOutRound(clerk, { ...key, anew: false }, EVE))
  const later = at("2027-03-18", "10:00")
  const report = (name: string, result: "visited" | "notMet", more = {}, now = later) =>
    markStop(clerk, { ...key, personId: ids[name], was: "", result, note: "", ...more }, now)
  accepted(await report("赵一", "notMet"))
  const { lines } = await roundPage(clerk, key.roundId, later)
  expect
    .soft(lines.flatMap(({ why, veteran }) => (why === "notMet" ? veteran.name : [])).sort())
    .toEqual(["孙三", "赵一"])
  accepted(await report("赵一", "visited", { was: "notMet" }))
  const deed = teamDeed.parse({ kind: "mark", personId: ids.钱二, was: "", result: "visited" })
  const team = await db().roundTeam.findFirstOrThrow({ where: key })
  accepted(await takeDeed(link, team.id, { nonce: "late", at: at("2027-03-16", "10:00"), deed }, later))
  accepted(await report("李四", "visited"))
  accepted(await report("周五", "visited"))
  accepted(await report("周五", "visited", { was: "visited", day: "2027-03-17" }))
  accepted(await report("吴六", "visited", {}, at("2027-03-12", "10:00")))
  expect.soft(codeOf(await report("郑七", "visited", { day: "2027-03-19" }))).toBe("time_in_future")
  const after = await roundPage(clerk, key.roundId, later)
  const [{ rows }] = roundPaper(after.facts, after.lines, { t: wordsFor("zh-CN", "veterans"), locale: "zh-CN" }).blocks
  expect(Object.fromEntries(rows.map(([name, , when]) => [name, when]))).toMatchObject({
    赵一: "3月18日 周四",
    孙三: "3月18日 周四",
    钱二: "3月16日 周二",
    李四: "3月15日 周一",
    周五: "3月17日 周三",
    吴六: "3月12日 周五",
  })
  expect((await veteranPage(clerk, ids.钱二, later)).stops[0].day).toBe("2027-03-16")
})

test("a round of days off is not shared out unless it says so, and no round repeats unasked", async () => {
  const days = { fromDay: "2027-03-20", untilDay: "2027-03-21" }
  const round = roundInput.parse({ ...USUAL_ROUND.festival, ...days, kind: "festival", title: "中秋节慰问" })
  const key = accepted(await saveRound(clerk, round, EVE))
  const { leaderId } = await db().roundTeam.findFirstOrThrow()
  accepted(await saveTeam(clerk, { ...key, teamId: "", name: "第1组", others: "", leaderIds: [leaderId] }, EVE))
  expect.soft(codeOf(await shareOutRound(clerk, { ...key, anew: false }, EVE))).toBe("round_days_off")
  expect((await roundPage(clerk, key.roundId, EVE)).next).toBeNull()
})
