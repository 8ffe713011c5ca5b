// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { must } from "@/lib/cli/demo/must"
import { findPersons } from "@/lib/core/directory/queries/people"
import { eventsOf } from "@/lib/core/events/queries/list"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { gapsKey } from "@/lib/kernel/official/gaps"
import type { Outcome } from "@/lib/kernel/outcome"
import { correctCostsInput, costItemInput } from "@/lib/logistics/costs/schema/inputs"
import { saveCostItem } from "@/lib/logistics/costs/store/items"
import { correctCosts } from "@/lib/logistics/costs/store/statement"
import { visitList } from "@/lib/logistics/visits/queries/list"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { visitGaps } from "@/lib/logistics/visits/queries/words"
import { visitMark } from "@/lib/logistics/visits/rules/approval"
import {
  addPeopleInput,
  createVisitInput,
  letterInput,
  stopInput,
  updateVisitInput,
  visitRideInput,
  visitRoomInput,
} from "@/lib/logistics/visits/schema/inputs"
import { askApproval, decideVisit, enterPaperApproval, settleVisit } from "@/lib/logistics/visits/store/approval"
import { saveLetter } from "@/lib/logistics/visits/store/letter"
import { saveVisitRide, saveVisitRoom } from "@/lib/logistics/visits/store/logistics"
import { printVisit } from "@/lib/logistics/visits/store/papers"
import { addVisitPeople, removeVisitPerson } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { cancelVisit, createVisit, deleteVisit, updateVisit } from "@/lib/logistics/visits/store/visit"
import { db } from "@/lib/platform/db"
import { outsideHolds } from "@/lib/schedule/conflicts/queries/outside"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { searchFor } from "@/lib/workflows/search/queries/search"
import { officeEntries } from "@/lib/workflows/today/queries/calendar"
import { chargedTrip } from "@/tests/support/cars/charged-trip"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { markedPdf } from "@/tests/support/marked-files"
import { textOf } from "@/tests/support/pdf-text"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"
import { wordFile } from "@/tests/support/word-file"

freshDatabase()

const DAY = "2027-03-09"
const BEFORE = new Date("2027-03-02T10:00+08:00")
const AFTER = new Date("2027-03-11T10:00+08:00")
const WEEK = { from: toMinutes(BEFORE), to: toMinutes(AFTER) + 7 * 1440 }
const codeOf = (outcome: Outcome<unknown>): string => (outcome.ok ? "ok" : outcome.refusal.code)

let clerk: UserActor
let checker: UserActor
let admin: UserActor
beforeAll(async () => {
  clerk = await makeUser("苏波", "CLERK")
  checker = await makeUser("陈国平", "CHECKER")
  admin = await makeUser("管理员", "ADMINISTRATOR")
})

const read = async (eventId: string) => must("visit", (await visitFor(admin, eventId, BEFORE)) ?? undefined)
const seen = async (eventId: string) => ({ eventId, seen: visitMark((await read(eventId)).visit), opinion: "" })
const addPeople = (eventId: string, side: string, names: string) =>
  addVisitPeople(clerk, addPeopleInput.parse({ eventId, side, names }), BEFORE)
const holds = (eventId: string) =>
  db().occupancy.findMany({ where: { eventId, cause: "VISIT" }, orderBy: { from: "asc" } })
const waits = async (actor: UserActor, eventId: string, now: Date) =>
  (await waitingFor(actor, now))
    .filter(({ id, code }) => id === eventId && code.startsWith("visit_"))
    .map(({ code }) => code)

/** Four guests and four hosts, with a talk, a working lunch and a dinner that the guests pay. It has no letter. */
async function reception(unit: string) {
  const fields = {
    kind: "reception",
    unit,
    purpose: "考察",
    startsOn: DAY,
    endsOn: "2027-03-10",
    contact: "13900001111",
  }
  const { eventId } = must("visit", await createVisit(clerk, createVisitInput.parse(fields), BEFORE))
  must("guests", await addPeople(eventId, "guest", "顾明远 男 副主任\n叶文清 女 主任\n邵立新 男 科长\n卢晓芸 女 科员"))
  must("hosts", await addPeople(eventId, "host", "王建国 主任\n李秀兰 副主任\n张志强 科长\n赵春生 科员"))
  const hostIds = (await read(eventId)).visit.hosts.map(({ id }) => id)
  const rows = [
    { title: "座谈", from: "09:00", to: "11:00", attendeeIds: hostIds },
    { title: "午餐", from: "12:00", to: "13:00", attendeeIds: hostIds.slice(0, 3), meal: { price: "80.50" } },
    { title: "晚餐", from: "18:00", to: "19:00", meal: { price: "60", paidBy: "guests" } },
  ]
  for (const row of rows) must(row.title, await saveStop(clerk, stopInput.parse({ ...row, eventId, day: DAY }), BEFORE))
  const letter = letterInput.parse({ eventId, kind: "letter", number: "第12号", datedOn: "2027-03-01", guests: 5 })
  return { eventId, fields, hostIds, letter }
}

test("a reception needs its letter and its approval, and once settled changes only by further entries", {
  tags: "ci",
}, async () => {
  const { eventId, fields, letter, hostIds } = await reception("临江市人大常委会")
  expect(await createVisit(clerk, createVisitInput.parse(fields), BEFORE)).toEqual({ ok: true, value: { eventId } })
  const ask = () => askApproval(clerk, { eventId, approverId: checker.id }, BEFORE)
  expect(await ask()).toMatchObject({ refusal: { code: "visit_breaks_rule", kind: "visit_without_letter" } })
  await expectFileAgrees(eventId)
  const scan = new File([new Uint8Array(wordFile(["兹有四人前往考察"]))], "公函.docx")
  must("letter", await saveLetter(clerk, { ...letter, file: scan }, BEFORE))
  must("request", await ask())
  expect(await waits(checker, eventId, BEFORE)).toEqual(["visit_to_decide"])
  const first = await seen(eventId)
  expect(codeOf(await decideVisit(clerk, { ...first, approve: true }, BEFORE))).toBe("visit_not_asked")
  expect(codeOf(await decideVisit(checker, { ...first, seen: "older", approve: true }, BEFORE))).toBe("costs_changed")
  await db().person.updateMany({ where: { name: "赵春生" }, data: { email: "zhao@example.cn" } })
  const person = { eventId, participationId: hostIds[0], now: toMinutes(BEFORE), meetings: [], stateOf: () => ({}) }
  const ownStops = async () =>
    (await linesOfPerson(person, ["visits"])).map(({ sentence }) => [sentence.key, sentence.values.what])
  expect((await ownStops())[0]).toEqual(["own.planned", "座谈"])
  must("approval", await decideVisit(checker, { ...first, approve: true }, BEFORE))
  expect((await read(eventId)).visit.approval).toMatchObject({ visitors: 4, officeFen: 7 * 8050 })
  expect(await ownStops()).toEqual([
    ["own.stop", "座谈"],
    ["own.stop", "午餐"],
  ])

  const bytesOf = async (which: "plan" | "guests" | "approval" | "list" | "letter") =>
    must(which, await printVisit(clerk, { eventId, paper: which, format: "pdf" }, { now: AFTER, locale: "zh-CN" }))
      .bytes
  const paper = async (which: Parameters<typeof bytesOf>[0]) =>
    (await textInFile(Buffer.from(await bytesOf(which)))).replace(/\s/g, "")
  expect(await paper("approval")).toMatch(
    /本单位承担563\.50元.*陈国平于2027年3月2日批准。批准范围：共4人，本单位承担563\.50元/,
  )
  expect(await paper("approval")).toMatch(/（大写）人民币伍佰陆拾叁元伍角.*意见签名日期承办部门办公室/)
  const settings = { name: "云溪县人大常委会办公室" }
  await db().officeSettings.upsert({ where: { id: "office" }, create: { settings }, update: { settings } })
  for (const which of ["plan", "guests", "approval", "list"] as const)
    expect(await paper(which), which).toContain("接待单位云溪县人大常委会办公室")
  await db().visitStop.updateMany({ where: { eventId }, data: { note: "不谈资金缺口" } })
  expect(await paper("plan")).toMatch(/不谈资金缺口.*每人80\.50元/)
  expect(await paper("guests")).toContain("午餐")
  expect(await paper("guests")).not.toMatch(/元|自付|第12号/)

  expect(codeOf(await settleVisit(clerk, first, BEFORE))).toBe("costs_too_early")
  must("fifth guest", await addPeople(eventId, "guest", "倪建业"))
  expect(codeOf(await settleVisit(clerk, await seen(eventId), AFTER))).toBe("visit_unapproved")
  const outgrown = await paper("list")
  expect(outgrown).toMatch(/待补充.*超出批准范围.*563\.50元.*644\.00元/)
  expect(outgrown).not.toMatch(/陈国平于|不谈资金缺口/)
  const renewed = await paper("approval")
  expect(renewed).toMatch(/重新报批。陈国平.*563\.50元.*尚未批准.*本单位承担644\.00元/)
  expect(renewed.slice(renewed.indexOf("本单位承担644"))).not.toContain("陈国平")
  const onPaper = { ...(await seen(eventId)), approverName: "王建国", decidedOn: DAY }
  expect(codeOf(await enterPaperApproval(clerk, { ...onPaper, approverName: clerk.name }, AFTER))).toBe("own_approval")
  must("late approval", await enterPaperApproval(clerk, { ...onPaper, decidedOn: "2027-03-10" }, AFTER))
  const isListedLate = async () => (await visitList(clerk, "open")).find(({ id }) => id === eventId)?.approvedLate
  for (const which of ["approval", "list"] as const)
    expect(await paper(which)).toContain("王建国于2027年3月10日事后补批")
  expect(await isListedLate()).toBe(true)
  must("approval", await enterPaperApproval(clerk, onPaper, AFTER))
  expect([await isListedLate(), (await paper("list")).includes("补批")]).toEqual([false, false])
  const names = { approverName: "王建国", enteredByName: clerk.name, selfApproved: false }
  expect(await db().visitApproval.findUnique({ where: { eventId } })).toMatchObject(names)
  expect(await waits(clerk, eventId, AFTER)).toEqual(["visit_to_settle"])
  await db().visitLetter.update({ where: { eventId }, data: { kind: "call" } })
  expect(codeOf(await settleVisit(clerk, await seen(eventId), AFTER))).toBe("paper_gaps")
  const acceptedGaps = gapsKey(visitGaps(eventId, (await read(eventId)).visit, [], "en"))
  must("settlement", await settleVisit(clerk, { ...(await seen(eventId)), acceptedGaps, locale: "en" }, AFTER))
  expect(await paper("list")).toContain("公函尚未补齐")
  expect(await paper("list")).toContain("本单位承担（大写）人民币陆佰肆拾肆元整")
  for (const which of ["plan", "list"] as const) expect(await textOf(await bytesOf(which)), which).toHaveLength(1)
  expect(codeOf(await addPeople(eventId, "guest", "温雅琴"))).toBe("costs_settled")
  expect((await read(eventId)).visit.owedFen).toBe(5 * 6000)
  expect(await waits(clerk, eventId, AFTER)).toEqual(["visit_to_collect"])
  const payment = correctCostsInput.parse({ eventId, after: 2, part: "collected", amount: "300", reason: "收据 7" })
  expect([await correctCosts(clerk, payment, AFTER), await correctCosts(clerk, payment, AFTER)].map(codeOf)).toEqual([
    "ok",
    "changed_meanwhile",
  ])
  expect(await waits(clerk, eventId, AFTER)).toEqual([])

  expect(await paper("list")).toMatch(/顾明远.*倪建业.*644\.00/s)
  must("overpayment", await correctCosts(clerk, { ...payment, after: 3 }, AFTER))
  expect(await paper("list")).toMatch(/应退还来宾\s*300\.00/)
  expect.soft(await waits(clerk, eventId, AFTER)).toEqual(["visit_to_refund"])
  expect.soft((await visitList(clerk, "closed")).find(({ id }) => id === eventId)?.owedFen).toBe(-30_000)
  const refund = correctCostsInput.parse({ eventId, after: 4, part: "collected", amount: "-300", reason: "退还" })
  must("refund", await correctCosts(clerk, refund, AFTER))
  expect(await waits(clerk, eventId, AFTER)).toEqual([])
  expect(await paper("letter")).toContain("兹有四人前往考察")
  must("erasure", await erasePerson(admin, { eventId, participationId: (await read(eventId)).visit.visitors[0].id }))
  expect(await paper("list")).not.toContain("顾明远")
})

test("a visit is known to its members, its programme to the office, and its guests to no directory", {
  tags: "ci",
}, async () => {
  const { eventId } = await reception("青川县人大常委会")
  const stranger = await makeUser("周海燕", "ORGANISER")
  const door = await makeUser("门岗", "DOOR", { eventId })
  await db().eventMember.create({ data: { eventId, userId: checker.id } })
  expect([await visitFor(stranger, eventId, BEFORE), await visitFor(door, eventId, BEFORE)]).toEqual([null, null])
  expect(await visitFor(checker, eventId, BEFORE)).toMatchObject({ mayEdit: false, visit: { contact: "" } })
  const guests = addPeopleInput.parse({ eventId, side: "guest", names: "温雅琴" })
  const refused = await Promise.all([stranger, checker].map((actor) => addVisitPeople(actor, guests, BEFORE)))
  expect(refused.map(codeOf)).toEqual(["no_such_event", "not_allowed"])
  expect(await eventsOf(admin)).toEqual([])
  for (const actor of [admin, clerk]) {
    expect(await findPersons(actor, "叶文清", 5)).toEqual([])
    expect(await findPersons(actor, "李秀兰", 5)).not.toEqual([])
  }
  expect((await searchFor(clerk, null, "青川")).map(({ href }) => href)).toEqual([`/visits/${eventId}`])
  expect(await searchFor(stranger, null, "叶文清")).toEqual([])
  const talk = async (actor: UserActor) =>
    (await officeEntries(actor, WEEK)).find(({ title }) => title === "青川县人大常委会来访 · 座谈")
  expect((await talk(clerk))?.people).toHaveLength(4)
  expect((await talk(stranger))?.people).toEqual([])
  expect(await talk(door)).toBeUndefined()
})

test("hosts, beds and cars follow the visit when it changes, is copied, is called off and is deleted", async () => {
  const { eventId, fields, hostIds } = await reception("白河区人大常委会")
  const { visit, event } = await read(eventId)
  const busy = await outsideHolds(db(), {
    eventId: "another",
    within: WEEK,
    rooms: [],
    participants: visit.hosts.slice(3),
  })
  expect(busy.map(({ title }) => title)).toEqual(["白河区人大常委会来访 · 座谈"])
  const bed = (at: number) => {
    const room = { hotel: "云溪宾馆", room: "201", beds: 2, price: "260", arrivesOn: DAY, leavesOn: "2027-03-10" }
    return saveVisitRoom(
      clerk,
      visitRoomInput.parse({ ...room, eventId, participationId: visit.visitors[at].id }),
      BEFORE,
    )
  }
  expect([await bed(0), await bed(1), await bed(2)].map(({ ok }) => ok)).toEqual([true, false, true])
  const unknown = { where: { id: visit.visitors[1].personId } }
  const { sex } = await db().person.findUniqueOrThrow(unknown)
  await db().person.update({ ...unknown, data: { sex: null } })
  expect.soft(await bed(1)).toMatchObject({ refusal: { code: "bed_refused", why: "no_sex" } })
  await db().person.update({ ...unknown, data: { sex } })
  const ride = visitRideInput.parse({
    eventId,
    fromId: "机关",
    toId: "东山镇",
    day: DAY,
    time: "14:00",
    attendeeIds: hostIds.slice(0, 1),
  })
  expect([await saveVisitRide(clerk, ride, BEFORE), await saveVisitRide(clerk, ride, BEFORE)].map(codeOf)).toEqual([
    "ok",
    "visit_ride_exists",
  ])
  for (const participationId of [visit.visitors[3].id, hostIds[0]])
    must("removal", await removeVisitPerson(clerk, { eventId, participationId }, BEFORE))
  expect((await read(eventId)).requests).toMatchObject([{ groupCount: 3, riders: [], payer: { id: eventId } }])
  expect(await holds(eventId)).toHaveLength(5)

  const copy = must(
    "copy",
    await importEvent(admin, await eventFileOf(event, true, BEFORE), { startsOn: "2028-03-07", title: "" }, BEFORE),
  )
  expect((await read(copy.eventId)).visit).toMatchObject({
    state: "preparing",
    letter: null,
    lines: [{ fen: 5 * 8050 }, { fen: 3 * 6000 }],
  })
  expect((await holds(copy.eventId))[0].from).toEqual(new Date("2028-03-07T09:00+08:00"))

  const later = updateVisitInput.parse({
    ...fields,
    eventId,
    revision: 0,
    handlerName: "苏波",
    startsOn: "2027-03-16",
    endsOn: "",
    shift: true,
  })
  expect([await updateVisit(clerk, later, BEFORE), await updateVisit(clerk, later, BEFORE)].map(codeOf)).toEqual([
    "ok",
    "changed_meanwhile",
  ])
  expect((await holds(eventId))[0].from).toEqual(new Date("2027-03-16T09:00+08:00"))
  expect((await read(eventId)).findings.map(({ code }) => code)).not.toContain("visit_outside_days")

  expect(codeOf(await deleteVisit(clerk, { eventId }, BEFORE))).toBe("visit_not_cancelled")
  must("cancelling", await cancelVisit(clerk, { eventId, cancelled: true }, BEFORE))
  expect(await db().occupancy.count({ where: { eventId } })).toBe(0)
  expect(await read(eventId)).toMatchObject({ requests: [], findings: [], visit: { stays: [] } })
  must("restoring", await cancelVisit(clerk, { eventId, cancelled: false }, BEFORE))
  expect(await holds(eventId)).toHaveLength(5)
  must("cancelling", await cancelVisit(clerk, { eventId, cancelled: true }, BEFORE))
  must("deleting", await deleteVisit(clerk, { eventId }, BEFORE))
  expect(await db().person.count({ where: { id: { in: visit.visitors.map(({ personId }) => personId) } } })).toBe(0)
})

test("each forbidden item is named with the rule that forbids its kind", async () => {
  const { eventId } = await reception("南江县人大常委会")
  for (const title of ["黄酒", "购物卡", "水果"])
    must(title, await saveCostItem(clerk, costItemInput.parse({ eventId, part: "other", title, budget: "100" })))
  const found = (await read(eventId)).findings.filter(({ code }) => code === "visit_item_forbidden")
  expect(found.map(({ subject, source }) => [subject, source])).toEqual([
    ["黄酒", "《党政机关厉行节约反对浪费条例》第二十三条"],
    ["购物卡", "《党政机关国内公务接待管理规定》"],
  ])
})

test("a scan that is marked as secret, in its name or on a page, is refused with its letter", {
  tags: "ci",
}, async () => {
  const { eventId, letter } = await reception("望江县人大常委会")
  for (const file of [new File(["%PDF-1.7"], "机密函.pdf"), markedPdf()])
    expect(codeOf(await saveLetter(clerk, { ...letter, file }, BEFORE))).toBe("file_marked_secret")
  expect(await db().visitLetter.count({ where: { eventId } })).toBe(0)
})

test("a fare that changes after the settlement is named until a correction makes up for it", async () => {
  const { eventId, letter } = await reception("东江县人大常委会")
  must("letter", await saveLetter(clerk, letter, BEFORE))
  const charge = await chargedTrip(eventId, DAY)
  await charge(14_000)
  const onPaper = { ...(await seen(eventId)), approverName: "王建国", decidedOn: DAY }
  must("approval", await enterPaperApproval(clerk, onPaper, AFTER))
  must("settlement", await settleVisit(clerk, await seen(eventId), AFTER))
  const correct = async (part: string, amount: string) => {
    const after = (await read(eventId)).settlement?.lines.length
    must(
      part,
      await correctCosts(clerk, correctCostsInput.parse({ eventId, after, part, amount, reason: "补记" }), AFTER),
    )
  }
  const list = async (paper: "list" | "approval" = "list") => {
    const printed = await printVisit(clerk, { eventId, paper, format: "pdf" }, { now: AFTER, locale: "zh-CN" })
    return (await textInFile(Buffer.from(must("list", printed).bytes))).replace(/\s/g, "")
  }
  await correct("collected", "380")
  expect(await list()).toContain("应向来宾收取380.00元")
  expect(await list("approval")).toContain("应向来宾收取240.00元（不含车费，按实结算）")
  expect(await list("approval")).not.toContain("另有更正")
  expect(await waits(clerk, eventId, AFTER)).toEqual([])
  await charge(2000)
  expect(await waits(clerk, eventId, AFTER)).toEqual(["visit_to_correct"])
  await correct("guests", "-5")
  expect(await list()).toContain("车费比已结算的多20.00元")
  await correct("guests", "20")
  expect(await list()).not.toContain("尚未更正")
  expect(await list("approval")).toContain("结算后另有更正")
  expect(await waits(clerk, eventId, AFTER)).toEqual(["visit_to_collect"])
  await charge(-16_000)
  expect(await list()).toContain("车费比已结算的少160.00元")
})

test("a party that is too large for one car asks for two, and keeps its parts when people come and go", async () => {
  const { eventId, hostIds } = await reception("西江县人大常委会")
  const way = { eventId, fromId: "机关", toId: "东山镇", day: DAY, time: "14:00" }
  const ask = async (guests: number, attendeeIds: string[]) =>
    codeOf(await saveVisitRide(clerk, visitRideInput.parse({ ...way, guests, attendeeIds }), BEFORE))
  const seats = async () =>
    (await read(eventId)).requests.map(({ groupCount, riders }) => `${groupCount}+${riders.length}`).sort()
  expect([await ask(5, []), await ask(3, hostIds.slice(0, 2))]).toEqual(["visit_ride_guests", "ok"])
  expect([await ask(2, []), await ask(1, hostIds.slice(1))]).toEqual(["visit_ride_exists", "visit_ride_exists"])
  expect(await ask(1, hostIds.slice(2))).toBe("ok")
  must("guest", await addPeople(eventId, "guest", "倪建业"))
  must("host", await addPeople(eventId, "host", "孙立军"))
  expect(await seats()).toEqual(["1+2", "4+3"])
  const participationId = (await read(eventId)).visit.visitors[0].id
  must("removal", await removeVisitPerson(clerk, { eventId, participationId }, BEFORE))
  expect(await seats()).toEqual(["1+2", "3+3"])
  for (const paper of ["plan", "approval"] as const) {
    const printed = await printVisit(clerk, { eventId, paper, format: "pdf" }, { now: BEFORE, locale: "zh-CN" })
    expect((await textInFile(Buffer.from(must(paper, printed).bytes))).match(/东山镇/g), paper).toHaveLength(2)
  }
})

test("hosts are named by the office's order of leaders, however they were entered", async () => {
  const { eventId } = await reception("北江县人大常委会")
  const { hosts } = (await read(eventId)).visit
  const members = { create: { personId: hosts[2].personId, role: "副主任" } }
  await db().body.create({ data: { name: "云溪县人大常委会", kind: "standing", members } })
  const { visit } = await read(eventId)
  const ranked = [2, 0, 1, 3].map((at) => hosts[at])
  expect([visit.hosts, visit.stops[0].attendees]).toEqual([ranked, ranked])
})
