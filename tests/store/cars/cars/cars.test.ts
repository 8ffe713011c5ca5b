// @module-tag long
import { createElement } from "react"
import { beforeAll, expect, onTestFinished, test } from "vitest"
import { Why } from "@/app/(office)/cars/_board/ways-out"
import { exportInput } from "@/lib/cars/car-accounts/schema/papers"
import { grantAllowances } from "@/lib/cars/car-accounts/store/allowances"
import { exportList } from "@/lib/cars/car-accounts/store/papers"
import { boardFor } from "@/lib/cars/cars/queries/board"
import { placesFor } from "@/lib/cars/cars/queries/choices"
import { meetingLines } from "@/lib/cars/cars/queries/meeting-lines"
import { formOfMeeting } from "@/lib/cars/cars/queries/meetings"
import { personalCopy } from "@/lib/cars/cars/queries/personal-copy"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { search } from "@/lib/cars/cars/queries/search"
import { waiting } from "@/lib/cars/cars/queries/waiting"
import { withOutage } from "@/lib/cars/cars/rules/breakdown"
import { warningsOf } from "@/lib/cars/cars/rules/effects"
import { formOfRequest, type GivenRequest } from "@/lib/cars/cars/rules/form"
import { draftOf } from "@/lib/cars/cars/rules/found-trips"
import { joined, moveTrip, placeRide, planAfter, takeOff, withDelay } from "@/lib/cars/cars/rules/moves"
import { poseProblem, ridesToDispatch } from "@/lib/cars/cars/rules/problem"
import { pickUpsOf, unservedOn, whoOf } from "@/lib/cars/cars/rules/rides"
import { placeInput } from "@/lib/cars/cars/schema/fleet"
import { requestFormInput } from "@/lib/cars/cars/schema/request"
import type { CarPlan, Draft } from "@/lib/cars/cars/schema/trip"
import { approveRequest, followMeeting, returnRequest, submitRequest, withdrawRequest } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { enterPlace, removePlace, removeVehicle } from "@/lib/cars/cars/store/keep-fleet"
import { requestById } from "@/lib/cars/cars/store/requests"
import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { waysOut } from "@/lib/cars/dispatch/rules/ways-out"
import { busyDay } from "@/lib/cli/demo/parts/cars"
import { eventFor } from "@/lib/core/events/queries/access"
import { cancelMeeting, restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import { timeOf } from "@/lib/kernel/zoned"
import { db, inTransaction } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { nounSentence } from "@/lib/platform/noun-words"
import { refusalWords } from "@/lib/platform/refusal-words"
import { editPlan, editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { findingStream, forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { lateDesk, later, workOf } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf, carOffice, LEADERS, ZONE } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { htmlIn } from "@/tests/support/html"
import { undoAndReview as undoLateChange } from "@/tests/support/late-change"
import { randomOf } from "@/tests/support/random"
import { textInFile } from "@/tests/support/readers/file-text"
import { withSelfApproval } from "@/tests/support/self-approval"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let dispatcher: UserActor
let approver: UserActor
let places: ReadonlyMap<string, string>
let leaderIds: string[]
let deskOf: CarOffice["deskOf"]

beforeAll(async () => {
  ;({ dispatcher, approver, places, leaderIds, deskOf } = await carOffice())
})

const formOf = ({ riders, ...given }: GivenRequest, change: object) =>
  requestFormInput.parse({ ...given, riderIds: riders.map(({ personId }) => personId), ...change })
const standing = ({ trips }: CarPlan) => trips.map(({ revision: _, ...trip }) => trip)
const mails = async (): Promise<string> =>
  JSON.stringify((await db().outboxMessage.findMany({ where: { kind: "cars" } })).map(({ payload }) => payload))

test("a busy day is dispatched, argued with, changed by a breakdown at 7:40, and taken back", {
  tags: "ci",
}, async () => {
  const day = "2027-03-09"
  const { read, carry, undo, span } = deskOf(day)
  const ids = await busyDay(dispatcher, day, places, leaderIds)
  const auto = accepted(
    await inTransaction((tx) => dispatchRequests(tx, dispatcher, ids.slice(0, -1), at(day, "06:00"))),
  )
  expect(auto).toEqual({ unserved: [], warnings: [], toCall: expect.arrayContaining(["贺志刚", "吴一凡", "许文彬"]) })
  expect(JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))).toContain("用车已安排")
  expect(await mails()).toMatch(/已派车：3月9日 周二 07:\d\d 在县人大机关上车，前往高铁站。\d号车 浙A·3000\d，司机/)
  const first = await read()
  expect(first.trips.map(({ ticket }) => ticket)).toEqual(
    first.trips.map((_, nth) => `2027-${String(nth + 1).padStart(4, "0")}`),
  )
  expect(warningsOf({ ...first, trips: [] }, { put: first.trips, cancel: [] })).toEqual([])
  const [left, ...others] = unservedOn(first, day)
  expect([whoOf(left.request), others]).toEqual(["罗建明", []])

  const posed = poseProblem(first, span, [left])
  const ways = waysOut(posed.problem, left.requestId)
  expect(ways).toHaveLength(3)
  const shared = draftOf(posed, ways.find(({ kind }) => kind === "share").trips)
  expect(codeOf(await carry(first, shared, approver))).toBe("not_allowed")
  accepted(await carry(first, shared))
  expect(codeOf(await carry(first, shared))).toBe("car_plan_changed")
  const whole = await read("07:40")
  expect(unservedOn(whole, day)).toEqual([])
  const again = poseProblem(whole, span, [])
  expect(draftOf(again, planDay(again.problem).trips)).toEqual({ put: [], cancel: [] })

  const broken = whole.trips.find(({ from }) => from > whole.now + 300).vehicleId
  const out = withOutage(whole, { subjectId: broken, from: whole.now, to: span.to, reason: "水箱漏水" })
  const next = planAfter(whole, out)
  const rescue = poseProblem(next, span, ridesToDispatch(next, day))
  accepted(await carry(whole, joined(out, draftOf(rescue, planDay(rescue.problem).trips))))
  const after = await read("07:40")
  expect(after.trips.filter(({ vehicleId }) => vehicleId === broken)).toEqual([])
  const [lost] = unservedOn(after, day)
  expect(codeOf(placeRide(after, lost, { vehicleId: broken }))).toBe("car_out_of_service")
  expect(await mails()).toContain("的派车已取消")
  const today = await waiting({
    actor: dispatcher,
    now: at(day, "07:40"),
    locale: "zh-CN",
    zone: ZONE,
    personId: null,
    events: new Map(),
  })
  expect(today.map(({ code }) => code)).toEqual(["cars_to_dispatch"])

  accepted(await undo())
  expect(standing(await read())).toEqual(standing(whole))
  accepted(await undo())
  expect(standing(await read())).toEqual(standing(first))
  expect(codeOf(await removeVehicle(dispatcher, { vehicleId: broken }))).toBe("fleet_in_use")
  expect(codeOf(await removePlace(dispatcher, { placeId: places.get("南坪镇") }))).toBe("place_in_use")
})

test("after any moves the ledger holds exactly the trips, numbers have no gaps, and undo leads back to an empty day", async () => {
  const day = "2027-03-10"
  const { read, carry, undo } = deskOf(day)
  await busyDay(dispatcher, day, places, leaderIds)
  const random = randomOf(7)
  const any = <T>(all: readonly T[]): T => all[random(all.length)]
  let made = 0
  for (let step = 0; step < 30; step++) {
    const plan = await read()
    const trip = any(plan.trips)
    const vehicleId = any(plan.vehicles).id
    const ride = any([...unservedOn(plan, day), ...(trip ? pickUpsOf(trip) : [])])
    const moves: (() => Outcome<Draft>)[] = [
      () => moveTrip(plan, trip.id, { vehicleId, minutes: 5 * random(13) - 30 }),
      () => ({ ok: true, value: takeOff(plan, [any(pickUpsOf(trip))]) }),
      () => ({ ok: true, value: withDelay(plan, trip.id, 5 + random(30)) }),
    ]
    const move = trip && random(3) === 0 ? any(moves)() : placeRide(plan, ride, { vehicleId })
    if (!move.ok) continue
    accepted(await carry(plan, move.value))
    made++
    const { trips, holds } = await read()
    const rows = trips.flatMap(({ id, vehicleId: car, driverId, from, to }) =>
      [car, driverId].map((who) => `${id} ${who} ${from} ${to}`),
    )
    expect(holds.map(({ causeId, subjectId, from, to }) => `${causeId} ${subjectId} ${from} ${to}`).sort()).toEqual(
      expect.arrayContaining(rows.sort()),
    )
    expect(holds.filter(({ causeId }) => !trips.some(({ id }) => id === causeId))).toEqual([])
  }
  expect(made).toBeGreaterThan(14)
  const [hold] = await db().occupancy.findMany({ where: { subjectKind: "CAR" }, omit: { id: true } })
  await expect(db().occupancy.create({ data: hold })).rejects.toThrow(/occupancy_exclusive/)
  while ((await db().step.count({ where: { area: "cars", undoneAt: null } })) > 0) accepted(await undo())
  expect((await read()).trips.filter(({ from }) => from > toMinutes(at(day, "00:00")))).toEqual([])
  const numbers = (await db().trip.findMany({ orderBy: { number: "asc" } })).map(({ number }) => number)
  expect(numbers).toEqual(numbers.map((_, nth) => nth + 1))
})

test("what is wrong with a request or a car is named, and a corrected request keeps its car and its number", {
  tags: "ci",
}, async () => {
  const day = "2027-03-15"
  const { read, carry, ask } = deskOf(day)
  expect(codeOf(await ask({ shape: "RETURN", backTime: "08:00" }))).toBe("car_back_before_out")
  expect(codeOf(await ask({ riderIds: [] }))).toBe("car_without_riders")
  expect(codeOf(await ask({}, approver))).toBe("no_such_person")
  accepted(await ask({ shape: "RETURN", backTime: "15:00" }))
  expect(codeOf(await ask({}))).toBe("car_request_known")
  accepted(await ask({ time: "10:00", riderIds: [], groupName: "考察团", groupCount: 9 }))
  accepted(await ask({ time: "11:00", toName: "省人大" }))
  accepted(await ask({ time: "09:05", riderIds: [leaderIds[1]], alone: true }))
  let plan = await read()
  const [ride, alone, group, far] = unservedOn(plan, day)
  const car = { vehicleId: carOf(plan, "2号车") }
  expect(codeOf(placeRide(plan, group, car))).toBe("car_too_small")
  expect(codeOf(placeRide(plan, far, car))).toBe("place_without_drive")
  const changed = (vehicle: object, driver: object = {}) => ({
    ...plan,
    vehicles: plan.vehicles.map((other) => ({ ...other, ...vehicle })),
    drivers: plan.drivers.map((other) => ({ ...other, ...driver })),
  })
  const unfit = [
    changed({ inspectionUntil: "2027-03-14" }),
    changed({ insuranceUntil: "2027-03-14" }),
    changed({ licence: "B1" }),
    changed({}, { licenceUntil: "2027-03-14" }),
  ]
  expect(unfit.map((other) => codeOf(placeRide(other, ride, car)))).toEqual([
    "inspection_expired",
    "insurance_expired",
    "licence_too_low",
    "licence_expired",
  ])
  accepted(await carry(plan, accepted(placeRide(plan, ride, car))))
  plan = await read()
  const joins = accepted(placeRide(plan, alone, car))
  expect(joins.put[0].stops.map(({ kind }) => kind)).toEqual(["PICK_UP", "DROP_OFF", "PICK_UP", "DROP_OFF"])

  const [{ ticket }] = plan.trips
  const form = formOfRequest(ride.request, ZONE)
  expect(codeOf(await submitRequest(approver, formOf(form, {}), at(day, "06:00")))).toBe("no_such_car_request")
  accepted(await submitRequest(dispatcher, formOf(form, { time: "09:30" }), at(day, "06:00")))
  expect(codeOf(await submitRequest(dispatcher, formOf(form, { time: "09:45" }), at(day, "06:00")))).toBe(
    "car_request_changed",
  )
  expect((await read()).trips).toMatchObject([{ ticket, ...car, from: toMinutes(at(day, "09:30")) }])
  accepted(await withdrawRequest(dispatcher, { requestId: ride.requestId, revision: 1 }, at(day, "06:00")))
  expect(await db().trip.findFirst({ where: { number: Number(ticket.slice(5)) } })).toMatchObject({
    state: "CANCELLED",
  })
  accepted(
    await returnRequest(dispatcher, { requestId: far.requestId, revision: 0, reason: "请乘高铁" }, at(day, "06:00")),
  )
  expect(await mails()).toContain("前往省人大的用车申请已退回：请乘高铁")
})

test("on a holiday a car needs a reason and the approver, unless it is on call", { tags: "ci" }, async () => {
  const day = "2027-05-01"
  const { read, ask } = deskOf(day)
  expect(codeOf(await ask({}))).toBe("car_holiday_reason")
  accepted(await ask({ holidayReason: "防汛检查" }))
  const plan = await read()
  const [ride] = unservedOn(plan, day)
  expect(codeOf(placeRide(plan, ride, { vehicleId: carOf(plan, "2号车") }))).toBe("car_sealed")
  expect(placeRide(plan, ride, { vehicleId: carOf(plan, "1号车") }).ok).toBe(true)
  const seen = { requestId: ride.requestId, revision: 0 }
  expect(codeOf(await approveRequest(dispatcher, seen))).toBe("no_such_car_request")
  accepted(await approveRequest(approver, seen))
  expect(placeRide(await read(), ride, { vehicleId: carOf(plan, "2号车") }).ok).toBe(true)
})

test("the approver's own car goes to an administrator, unless the office allows it, which the list then says", {
  tags: "ci",
}, async () => {
  const day = "2027-05-02"
  const { ask } = deskOf(day)
  const chief = await makeUser("guanli", "ADMINISTRATOR")
  const seenOf = async (time: string, actor: UserActor) => {
    return { requestId: accepted(await ask({ holidayReason: "防汛检查", time }, actor)).requestId, revision: 0 }
  }
  const ridden = await seenOf("09:00", dispatcher)
  await db().user.update({ where: { id: approver.id }, data: { personId: leaderIds[0] } })
  expect(codeOf(await approveRequest(approver, ridden))).toBe("own_approval")
  const asked = await seenOf("10:00", approver)
  await db().user.update({ where: { id: approver.id }, data: { personId: null } })
  const refused = await approveRequest(approver, asked)
  expect(!refused.ok && refusalWords(refused.refusal, "zh-CN")).toContain("请交由guanli办理")
  const toApprove = async (actor: UserActor) =>
    (await waiting({ actor, now: at(day, "06:00"), zone: ZONE, locale: "zh-CN", events: new Map() }))
      .filter(({ code }) => code === "car_to_approve")
      .map(({ id }) => id.split(" ")[0])
  expect([await toApprove(approver), await toApprove(chief)]).toEqual([[ridden.requestId], [asked.requestId]])
  accepted(await withSelfApproval(() => approveRequest(approver, asked)))
  const list = exportInput.parse({ list: "requests", period: "2027-05" })
  const { bytes } = accepted(await exportList(approver, list, { now: at(day, "06:00"), locale: "zh-CN" }))
  expect(await textInFile(Buffer.from(bytes))).toContain("zhuren（自行批准）")
})

test("a request that nobody may approve is on Today of the administrator, with the way out", async () => {
  const day = "2027-05-03"
  const chief = await makeUser("weiyi", "ADMINISTRATOR")
  const { requestId } = accepted(await deskOf(day).ask({ holidayReason: "防汛检查" }, chief))
  const items = async (actor: UserActor) =>
    (await waiting({ actor, now: at("2026-12-30", "06:00"), zone: ZONE, locale: "zh-CN", events: new Map() })).filter(
      ({ id }) => id.startsWith(requestId),
    )
  expect(await items(chief)).toEqual([])
  const others = {
    id: { not: chief.id },
    disabledAt: null,
    OR: [{ role: "ADMINISTRATOR" as const }, { id: approver.id }],
  }
  const ids = (await db().user.updateManyAndReturn({ where: others, data: { disabledAt: new Date() } })).map(
    ({ id }) => id,
  )
  const alone = await items(chief)
  const ofSecond = await items(await makeUser("dier", "ADMINISTRATOR"))
  await db().user.updateMany({ where: { id: { in: ids } }, data: { disabledAt: null } })
  expect(alone).toMatchObject([
    { code: "car_without_approver", detail: expect.stringMatching(/2027年5月3日.*用车规定/) },
  ])
  expect(ofSecond).toMatchObject([{ code: "car_to_approve" }])
})

test("a typed destination stays with its request until the dispatcher keeps it, and is dispatched meanwhile", {
  tags: "ci",
}, async () => {
  const day = "2027-05-11"
  const group = { riderIds: [], groupName: "办公室", groupCount: 1 }
  const [asker, colleague] = [await makeUser("asker", "CLERK"), await makeUser("colleague", "CLERK")]
  const { requestId } = accepted(await deskOf(day).ask({ ...group, toName: "安宁心理诊所" }, asker))
  const sees = async (actor: UserActor): Promise<boolean> =>
    JSON.stringify([await boardFor(actor, day, at(day, "06:00"), "zh-CN"), await placesFor(db(), actor)]).includes(
      "诊所",
    )
  expect(await Promise.all([asker, dispatcher, approver, colleague].map(sees))).toEqual([true, true, true, false])
  const { toId: placeId } = await db().carRequest.findUniqueOrThrow({ where: { id: requestId } })
  expect(codeOf(await deskOf(day).ask({ ...group, toId: placeId, time: "15:00" }, colleague))).toBe("no_such_place")
  const save = (more: object) =>
    enterPlace(dispatcher, { ...placeInput.parse({ placeId, name: "安宁心理诊所", ...more }), isBase: false })
  accepted(await save({ unlisted: true, minutes: 10, kilometres: 4 }))
  const sent = accepted(await inTransaction((tx) => dispatchRequests(tx, dispatcher, [requestId], at(day, "06:00"))))
  expect([sent.unserved, await sees(colleague)]).toEqual([[], false])
  accepted(await save({}))
  expect(await sees(colleague)).toBe(true)
})

test("a ride follows its meeting and ends with a leave, and keeps its rider from other meetings but not from its own", async () => {
  const late = await lateDesk()
  const { eventId, organiser, opening, people } = late.session
  const name = "赵四"
  const participationId = people[name]
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: participationId } })
  const { form } = await formOfMeeting(organiser, opening)
  accepted(
    await submitRequest(
      organiser,
      formOf(form, { riderIds: [personId], toId: places.get("县政府"), toName: "" }),
      later(1),
    ),
  )
  const request = async () => (await servedRequests(db(), { meetingId: opening }))[0]
  const times = async () => (await request()).rides.map(({ pickUpAt }) => timeOf(new Date(pickUpAt * 60_000), ZONE))
  const { id, at: due } = await request()
  accepted(await inTransaction((tx) => dispatchRequests(tx, dispatcher, [id], later(1))))
  const promised = await times()
  expect(promised).toHaveLength(2)
  const lines = await linesOfPerson({
    eventId,
    participationId,
    now: toMinutes(later(1)),
    meetings: [],
    stateOf: () => ({ phase: "notBegun" }),
  })
  const own = lines
    .filter(({ noun }) => noun === "cars")
    .map(({ sentence }) => nounSentence("cars", sentence, { locale: "zh-CN", zone: ZONE }))
  expect(own[0]).toMatch(/在县人大机关上车前往县政府：\d号车/)

  const { event } = await eventFor(organiser, eventId)
  const clashes = async () => {
    forgetFindings(eventId)
    return (await findingStream(event, db())).findings.filter(({ code }) => code === "person_twice").length
  }
  const holds = { subjectKind: "PERSON", subjectId: personId, to: { lte: new Date(due * 60_000) } }
  const [hold] = await db().occupancy.findMany({ where: holds })
  await db().occupancy.update({ where: { id: hold.id }, data: { to: new Date((due + 60) * 60_000) } })
  expect(await clashes()).toBe(0)
  await db().occupancy.update({ where: { id: hold.id }, data: { role: "" } })
  expect(await clashes()).toBe(1)
  await db().occupancy.update({ where: { id: hold.id }, data: hold })

  const { startsAt } = await db().meeting.findUniqueOrThrow({ where: { id: opening } })
  const from = timeOf(new Date(+startsAt - 30 * 60_000), ZONE)
  const moved = late.asked({ what: "time", meetingId: opening, day: form.day, from })
  expect(workOf((await late.desk(moved)).review)).toMatch(RegExp(`${name}的用车随会议改为.*车辆不变`))
  const { changeId, versionId } = accepted(await late.confirm(moved))
  expect(await times(), "the driver hears nothing before the check").toEqual(promised)
  accepted(await confirmUrgent(late.session.checker, versionId, later(6)))
  expect(await request()).toMatchObject({ at: due - 30, served: true })
  const undone = accepted(await undoLateChange(organiser, { eventId, changeId }, later(6)))
  accepted(await confirmUrgent(late.session.checker, undone.versionId, later(6)))
  expect(await times()).toEqual(promised)

  const leave = accepted(
    await late.confirm(
      late.asked({ what: "leave", who: participationId, scope: "event", reason: "出差", approvedBy: "主任" }),
    ),
  )
  expect(await request()).toMatchObject({ state: "CANCELLED", rides: [] })
  accepted(await undoLateChange(organiser, { eventId, changeId: leave.changeId }, later(7)))
  expect(await times()).toEqual(promised)

  const hour = later(7)
  const errand = { ...form, meetingId: "", riderIds: [personId], toId: places.get("东山镇"), toName: "", time: "19:00" }
  const other = accepted(
    await submitRequest(organiser, requestFormInput.parse({ ...errand, shape: "ONE_WAY", backTime: "" }), hour),
  )
  const stateOfOther = async () => (await db().carRequest.findUniqueOrThrow({ where: { id: other.requestId } })).state
  for (const [scope, answers, state] of [
    [`day:${form.day}`, {}, "CANCELLED"],
    [`day:${form.day}`, { [`cars:${other.requestId}`]: "" }, "APPROVED"],
    [`morning:${form.day}`, {}, "APPROVED"],
    ["event", {}, "APPROVED"],
  ]) {
    const asked = {
      ...late.asked({ what: "leave", who: participationId, scope, reason: "因病", approvedBy: "主任" }),
      answers,
    }
    const sick = accepted(await late.confirm(asked))
    expect(await stateOfOther(), `${scope}`).toBe(state)
    accepted(await undoLateChange(organiser, { eventId, changeId: sick.changeId }, hour))
    expect(await stateOfOther()).toBe("APPROVED")
  }
  accepted(
    await withdrawRequest(
      organiser,
      { requestId: other.requestId, revision: (await requestById(db(), other.requestId)).revision },
      hour,
    ),
  )

  // The driver hears of a cancellation when everybody else does.
  for (const [change, isCancelled] of [
    [cancelMeeting, true],
    [restoreMeeting, false],
  ]) {
    const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: opening } })
    const before = await request()
    accepted(await editPlan(change)(organiser, { eventId, meetingId: opening, revision }, hour))
    expect(await request()).toEqual(before)
    await published(late.session, hour)
    if (isCancelled) expect(await request()).toMatchObject({ state: "CANCELLED", rides: [] })
    else expect(await times()).toEqual(promised)
  }

  const remove = (agreed?: string) =>
    asEdit({ revision: null, own: [], agreed }, () =>
      editPlan(deleteMeeting)(organiser, { eventId, meetingId: opening, confirmed: true }, hour),
    )
  const { consequences } = (await remove()).question
  expect(consequences.parts[0].lines[0]["zh-CN"]).toBe(`${name}不再需要用车，申请取消`)
  expect(await times()).toEqual(promised)
  const { id: requestId } = await request()
  accepted(await remove(consequences.digest))
  const step = await db().step.findFirstOrThrow({ where: { eventId, area: "meetings" }, orderBy: { id: "desc" } })
  for (const redo of [false, true, false]) {
    if (!redo) expect(await requestById(db(), requestId)).toMatchObject({ state: "CANCELLED" })
    accepted(await editPlanAs(organiser, () => undoOrRedo(organiser, { eventId, stepId: String(step.id), redo }), hour))
    if (!redo) expect(await times()).toEqual(promised)
  }

  const onPage = async () =>
    (await meetingLines({ actor: organiser, event, meeting: { id: opening }, locale: "zh-CN" }))[0].text
  expect(await onPage()).toMatch(new RegExp(`^${name}：\\d号车`))
  const copy = { personId, locale: "zh-CN", stamp: String, joined: (...parts: string[]) => parts.join(" ") }
  expect(JSON.stringify(await personalCopy.CarRider(copy))).toContain("县人大机关 → 县政府")
  const [{ ticket, tripId }] = (await request()).rides
  const hits = await search({ actor: organiser, event: null, query: ticket, locale: "zh-CN", best: () => [] })
  expect(hits.map(({ href }) => href)).toEqual([`/cars?day=${form.day}`])

  const [first, second] = await Promise.all(
    ["王伟", "李龚"].map(async (driver) => {
      const place = await db().participation.findUniqueOrThrow({ where: { id: people[driver] } })
      return (await db().driver.create({ data: { personId: place.personId, licence: "C1" } })).id
    }),
  )
  await db().trip.update({ where: { id: tripId }, data: { driverId: first } })
  const away = { what: "leave", who: people.王伟, scope: "event", reason: "住院", approvedBy: "主任" }
  const asked = late.asked(away)
  const [{ key }] = (await late.desk(asked)).lines.answers.find(({ by }) => by === "cars.driving").lines
  accepted(
    await late.confirm(late.asked(away, { answers: { ...late.chairedBy("张三"), [`cars:${key}`]: people.李龚 } })),
  )
  expect(await db().trip.findUnique({ where: { id: tripId } })).toMatchObject({ driverId: second })

  await db().meeting.update({ where: { id: opening }, data: { cancelledAt: later(8) } })
  expect(await onPage()).toContain("会议有变")
  accepted(await followMeeting(organiser, { requestId: id, revision: (await request()).revision }, later(8)))
  expect(await request()).toMatchObject({ state: "CANCELLED", rides: [] })
})

test("when cars are short the higher leader rides, and riders are named by rank", async () => {
  const day = "2027-06-08"
  const { read, ask, span } = deskOf(day)
  await busyDay(dispatcher, day, places, leaderIds)
  const unservedNames = async (): Promise<string[]> => {
    const plan = await read()
    const { unserved } = planDay(poseProblem(plan, span, ridesToDispatch(plan, day)).problem)
    return unserved.map(({ request }) => whoOf(plan.requests.find(({ id }) => id === request)))
  }
  const [left] = await unservedNames()
  const personId = leaderIds[LEADERS.indexOf(left)]
  const order = [personId, ...leaderIds.filter((id) => id !== personId)]
  await db().leaderRank.createMany({ data: order.map((id, index) => ({ personId: id, position: index + 1 })) })
  expect(await unservedNames()).toEqual([expect.not.stringContaining(left)])
  const { requestId } = accepted(await ask({ riderIds: [order[2], order[0]], time: "20:00", payer: "" }))
  expect((await read()).requests.find(({ id }) => id === requestId).riderIds).toEqual([order[0], order[2]])
  await db().leaderRank.deleteMany()
})

test("a group gets the large car that has no driver of its own, with a driver who is free", async () => {
  const day = "2027-06-15"
  const { read, ask, span } = deskOf(day)
  const van = await db().vehicle.findFirstOrThrow({ where: { name: "3号车" } })
  await db().vehicle.update({ where: { id: van.id }, data: { driverId: null } })
  const { drivers, vehicles } = await read()
  const spare = {
    id: { in: drivers.map(({ id }) => id).filter((id) => vehicles.every(({ driverId }) => driverId !== id)) },
  }
  await db().driver.updateMany({ where: spare, data: { retired: true } })
  onTestFinished(async () => {
    await db().vehicle.update({ where: { id: van.id }, data: { driverId: van.driverId } })
    await db().driver.updateMany({ where: spare, data: { retired: false } })
  })
  const asked = async (rider: number, fields: object) =>
    accepted(await ask({ riderIds: [leaderIds[rider]], alone: true, ...fields })).requestId
  const dispatch = async (...ids: string[]) =>
    accepted(await inTransaction((tx) => dispatchRequests(tx, dispatcher, ids, at(day, "06:00")))).unserved
  const group = { groupName: "调研组", groupCount: 4 }
  const large = await asked(0, { ...group, shape: "WAIT", backTime: "11:00" })
  expect(
    await dispatch(large, await asked(1, {}), await asked(2, { time: "15:00" }), await asked(3, { time: "15:00" })),
  ).toEqual([])
  const trip = (await read()).trips.find(({ stops }) => stops[0].requestId === large)
  expect(trip).toMatchObject({ vehicleId: van.id, driverId: expect.any(String) })

  const late = await asked(4, { ...group, time: "15:00" })
  expect(await dispatch(late)).toEqual([late])
  const plan = await read()
  const posed = poseProblem(plan, span, ridesToDispatch(plan, day))
  const [{ reason }] = planDay(posed.problem).unserved
  expect(reason.cars).toContainEqual({ vehicle: van.id, obstacle: { code: "off_duty" } })
  expect(posed.withoutOwnDriver).toEqual([van.id])

  const driver = plan.drivers.find(({ retired }) => !retired)
  const unlicensed = {
    ...plan,
    drivers: plan.drivers.map((each) => ({ ...each, licence: "C1" })),
    vehicles: plan.vehicles.map((each) =>
      each.id === van.id ? { ...each, licence: "A1", driverId: driver.id } : each,
    ),
  }
  const shown = { desk: { board: { plan: unlicensed, day } }, ride: ridesToDispatch(plan, day)[0], reason }
  expect(htmlIn(createElement(Why, { ...shown, withoutOwnDriver: [van.id] }))).toContain(`${driver.name}持 C1 驾照`)
})

test("the office pays for an errand, unless the rider has an allowance in that year", async () => {
  const { ask } = deskOf("2027-06-16")
  const payer = async (time: string) => {
    const { requestId } = accepted(await ask({ payer: "usual", time }))
    return (await db().carRequest.findUniqueOrThrow({ where: { id: requestId } })).payerPersonId
  }
  expect(await payer("09:00")).toBeNull()
  const grant = { personIds: [leaderIds[0]], unit: "", year: 2027, fen: 900_000 }
  accepted(await grantAllowances(await makeUser("kuaiji", "ADMINISTRATOR"), grant, at("2027-06-16", "06:00")))
  expect(await payer("15:00")).toBe(leaderIds[0])
})
