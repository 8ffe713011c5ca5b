// @module-tag long
import { beforeEach, expect, test } from "vitest"
import { membersOn } from "@/lib/core/directory/queries/bodies"
import { endMember } from "@/lib/core/directory/store/members"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { eventFor } from "@/lib/core/events/queries/access"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import { waiting } from "@/lib/core/rank/queries/waiting"
import { confirmLeaderOrder } from "@/lib/core/rank/store/confirm"
import { bookFor, registerWords } from "@/lib/day/attendance/queries/book"
import { groupText, ungroupedText } from "@/lib/day/attendance/rules/words"
import { attendancePaperInput, enterInput, headCountInput } from "@/lib/day/attendance/schema/inputs"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { countHeads } from "@/lib/day/attendance/store/head-count"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { smallChartFor } from "@/lib/seating/queries/small-chart"
import { seatingSettings } from "@/lib/seating/schema"
import { arrange } from "@/lib/seating/store/arrange"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { papersOfEvent } from "@/lib/workflows/archive/queries/papers"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { bodyWith, importInto } from "@/tests/store/core/directory/office"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: SmallOffice
beforeEach(async () => {
  await emptyTables("Event", "Body", "Person", "User", "Venue", "OfficeSettings")
  office = await smallOffice("青川县人大常委会办公室", [])
})

const LIST = "姓名,职务\n郑怀远,主任\n林素芬,副主任\n高峰,副主任\n丁一,委员\n"
const order = async (actor: UserActor = office.admin) => {
  const { state, leaders } = await leaderOrderFor(actor, MONDAY)
  return [state, ...leaders.map(({ name }) => name)].join(" ")
}
const confirm = async (personIds: string[], actor: UserActor = office.admin) =>
  confirmLeaderOrder(actor, { personIds, shown: (await leaderOrderFor(office.admin, MONDAY)).shown }, MONDAY)
const asked = async () => {
  const input = { actor: office.admin, now: MONDAY, zone: "Asia/Shanghai", personId: null, events: new Map() }
  return (await waiting({ ...input, locale: "zh-CN" })).map(({ detail }) => detail)
}
async function confirmed(...names: string[]) {
  const body = await bodyWith(office.admin, "常委会", LIST)
  accepted(await confirm(names.map((name) => body.member(name).personId)))
  return body
}

test("the order is proposed from the office's own leaders, and an organiser does not see or confirm what is closed to them", {
  tags: "ci",
}, async () => {
  await bodyWith(office.admin, "常委会", LIST, { restricted: true })
  await db().person.create({ data: { name: "秦思远", unit: "县人大常委会办公室", post: "主任" } })
  await db().person.create({ data: { name: "外人", unit: "市人大常委会", post: "主任" } })
  expect(await order()).toBe("proposed 郑怀远 林素芬 高峰 秦思远")
  expect(await asked()).toEqual([])
  const organiser = await makeUser("别人", "ORGANISER")
  expect(await order(organiser)).not.toContain("郑怀远")
  expect(refusalOf(await confirm([], organiser))).toBe("rank_not_whole")
  expect(refusalOf(await confirm([], await makeUser("经办人", "CLERK")))).toBe("not_allowed")
})

test("a confirmed order asks again when leaders come or go, and refuses what was not seen", async () => {
  const { bodyId, member } = await confirmed("郑怀远", "高峰", "林素芬")
  expect([await order(), await asked()]).toEqual(["confirmed 郑怀远 高峰 林素芬", []])
  const { shown } = await leaderOrderFor(office.admin, MONDAY)
  await importInto(office.admin, bodyId, "姓名,职务\n唐建国,副主任\n")
  accepted(await endMember(office.admin, { memberId: member("高峰").id, untilDay: "2027-02-01" }))
  expect([await order(), await asked()]).toEqual(["changed 郑怀远 林素芬 唐建国", ["唐建国、高峰"]])
  expect(refusalOf(await confirmLeaderOrder(office.admin, { personIds: [], shown }, MONDAY))).toBe("rank_changed")
  expect(refusalOf(await confirm([member("高峰").personId]))).toBe("rank_person_gone")
  accepted(await confirm([member("郑怀远").personId, member("丁一").personId]))
  expect([await order(), await asked()]).toEqual(["confirmed 郑怀远 丁一", []])
})

test("the order follows a merge, a split and an erasure", { tags: "ci" }, async () => {
  const { member } = await confirmed("郑怀远", "高峰", "林素芬")
  const { id: keptId } = await db().person.create({ data: { name: "高锋" } })
  const { mergeId } = accepted(await mergePersons(office.admin, { keptId, goneIds: [member("高峰").personId] }, MONDAY))
  expect(await order()).toBe("confirmed 郑怀远 高锋 林素芬")
  accepted(await splitPersons(office.admin, { mergeId }))
  expect(await order()).toBe("confirmed 郑怀远 高峰 林素芬")
  accepted(await eraseUnlisted(office.admin, member("高峰")))
  expect(await order()).toBe("confirmed 郑怀远 林素芬")
  const { after } = await db().auditEntry.findFirstOrThrow({ where: { action: "rank.confirm" } })
  expect(JSON.stringify(after)).not.toContain("高峰")
})

/** Holds a meeting in a hall whose rostrum has five seats. `rostrum` names them as the hall sees them. */
async function inHall(form: object) {
  const room = accepted(await addRoom(office.admin, { venue: "机关", layout: "课桌", name: "大会议室", capacity: 60 }))
  const held = await office.hold({ roomId: room.id, ...form })
  const rostrum = async (): Promise<string> => {
    const { geometry, names } = await smallChartFor(
      office.admin,
      await eventFor(office.admin, held.eventId),
      held.meetingId,
    )
    const stage = geometry.seats.filter(({ area }) => area === "stage").sort((a, b) => a.x - b.x)
    return stage.map(({ id }) => names[id]?.text ?? "空").join(" ")
  }
  const seats = async () =>
    (await meetingPageFor(office.admin, held.meetingId, "zh-CN", MONDAY)).lines.find(({ area }) => area === "seats")
  return { ...held, rostrum, seats }
}

const COMMITTEE = ["1,郑怀远,主任", "3,林素芬,副主任", "2,欧阳明华,副主任", "4,高峰,副主任", "5,唐建国,副主任"]
const listOf = (heading: string, lineOf: (line: string) => string, ...others: string[]): string =>
  [heading, ...others, ...COMMITTEE.map(lineOf)].join("\n")

test.each([
  ["序号 and 常委会职务", listOf("序号,姓名,常委会职务", String, "6,丁一,委员")],
  [
    "常委会职务 before a post",
    listOf("序号,姓名,常委会职务,单位,职务", (line) => `${line},县总工会,主席`, "6,丁一,委员,城关街道,主任"),
  ],
  ["posts alone", listOf("序号,姓名,职务,单位", (line) => `${line},县人大常委会`, "6,丁一,主任,城关街道办事处")],
])("a committee that was imported with %s has its leaders on the rostrum", async (_, list) => {
  const { bodyId } = await bodyWith(office.admin, "常委会", list)
  const { rostrum, seats } = await inHall({ bodyId })
  expect(await rostrum()).toBe("唐建国 林素芬 郑怀远 欧阳明华 高峰")
  expect(await seats()).toMatchObject({ state: "done", text: "已排定" })
})

test("on a rostrum that is too short the last leader gives way to the chair, and is named", async () => {
  const { bodyId, member } = await bodyWith(
    office.admin,
    "常委会",
    listOf("序号,姓名,常委会职务", String, "6,丁一,委员"),
  )
  const { rostrum, seats } = await inHall({ bodyId, chair: member("丁一").personId })
  expect(await rostrum()).toBe("丁一 林素芬 郑怀远 欧阳明华 高峰")
  expect(await seats()).toMatchObject({ state: "attention", finding: { text: expect.stringContaining("唐建国") } })
})

test("a whole list brings its 序号, and a supplement comes behind", async () => {
  const { bodyId } = await bodyWith(office.admin, "名单", "序号,姓名,性别\n2,乙乙,男\n1,甲甲,男", { kind: "list" })
  const members = async () => (await membersOn(office.admin, bodyId, "2027-03-01")).map(({ name }) => name).join(" ")
  await importInto(office.admin, bodyId, "序号,姓名,性别\n2,丁丁,男\n1,丙丙,男")
  expect(await members()).toBe("甲甲 乙乙 丙丙 丁丁")
  await importInto(office.admin, bodyId, "序号,姓名,性别\n1,丁丁,男\n2,乙乙,男\n3,甲甲,男\n4,丙丙,男")
  expect(await members()).toBe("丁丁 乙乙 甲甲 丙丙")
})

test("meetings and Today follow the confirmed order, and a meeting keeps the order that it has", async () => {
  const { bodyId, member } = await confirmed("郑怀远", "高峰", "林素芬")
  const { rostrum, meetingId } = await inHall({ bodyId, chair: member("林素芬").personId })
  expect(await rostrum()).toBe("空 林素芬 郑怀远 高峰 空")
  accepted(await confirm(["郑怀远", "林素芬", "高峰"].map((name) => member(name).personId)))
  await office.correct(meetingId, { note: "带材料" })
  expect(await rostrum()).toBe("空 林素芬 郑怀远 高峰 空")
  await office.correct(meetingId, { asListed: false })
  expect(await rostrum()).toBe("空 高峰 郑怀远 林素芬 空")
  expect((await todayFor(office.admin, MONDAY)).leaders.map(({ name }) => name)).toEqual(["郑怀远", "林素芬", "高峰"])
})

test("a body's own ranks come before the office's order", async () => {
  await confirmed("郑怀远", "高峰", "林素芬")
  const list = "姓名,排名\n高峰,3\n郑怀远,1\n林素芬,2"
  const { bodyId } = await bodyWith(office.admin, "主任会议", list, { kind: "chairpersons" })
  expect(await (await inHall({ bodyId })).rostrum()).toBe("空 高峰 郑怀远 林素芬 空")
})

test("leaders in the audience of a rostrum with empty seats are a warning", async () => {
  const { member } = await confirmed("郑怀远", "高峰", "林素芬")
  const personIds = ["丁一", "林素芬", "高峰", "郑怀远"].map((name) => member(name).personId)
  const { eventId, rostrum, seats } = await inHall({ personIds })
  expect(await rostrum()).toBe("空 林素芬 郑怀远 高峰 空")
  const { id: planId } = await db().seatingPlan.findFirstOrThrow({ where: { eventId } })
  accepted(await arrange(office.admin, { eventId, planId, settings: seatingSettings.parse({}) }))
  expect(await seats()).toMatchObject({
    state: "attention",
    finding: { text: expect.stringContaining("高峰、林素芬") },
  })
})

const OF_CONGRESS = /代表|其他人员|主席团|团内|桌次|deput(y|ies)|delegation|presidium/i
const textIn = async ({ bytes }: { bytes: Buffer }): Promise<string> =>
  (await textOf(bytes)).flatMap(({ boxes }) => boxes.map(({ text }) => text)).join("")

test.each([
  ["a committee's meeting", true, "zh-CN", "组成人员"],
  ["a committee's meeting", true, "en", "Members"],
  ["a meeting of no body", false, "zh-CN", "参加人员"],
] as const)("%s shows nothing that only a congress has (%s, %s)", async (_, ofBody, locale, members) => {
  const { admin } = office
  const list = "姓名,常委会职务,代表团\n郑怀远,主任,城关代表团\n高峰,副主任,城关代表团\n丁一,委员,河东代表团"
  const { bodyId, member } = await bodyWith(admin, "常委会", list)
  const personIds = ["郑怀远", "高峰", "丁一"].map((name) => member(name).personId)
  const { eventId, meetingId } = await office.hold({ agenda: "审议预算", ...(ofBody ? { bodyId } : { personIds }) })
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  const now = new Date("2027-03-09T02:05:00Z")
  const when = { now, locale }
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId, personId: personIds[0] } })
  const entry = { eventId, meetingId, participationIds: [id], kind: "IN", way: "paper", time: "10:00", reason: "补签" }
  accepted(await enterAttendance(admin, enterInput.parse(entry), now))
  accepted(await countHeads(admin, headCountInput.parse({ eventId, meetingId, purpose: "opening" }), now))

  const { roll } = await bookFor(admin, { eventId, meetingId }, now)
  const { common } = registerWords(locale)
  const { lines } = await meetingPageFor(admin, meetingId, locale, now)
  const minutes = await minutesFor(admin, meetingId, now)
  const texts: Record<string, string> = {
    door: [
      ungroupedText(
        roll,
        roll.people.filter(({ expected }) => expected),
        common,
      ),
      ...roll.people.map((person) => groupText(roll, person, common)),
    ].join(),
    page: lines.map(({ label, text, finding }) => [label, text, finding?.text]).join(),
    minutes: JSON.stringify(minutes).replace(/"[\w-]*"/g, ""),
  }
  const { papers } = await papersOfEvent({ ...(await eventFor(admin, eventId)), actor: admin, ...when })
  for (const { key, title, file } of papers) texts[key] = title + (await textIn(accepted(await file())))
  for (const paper of ["count", "reconciliation", "badges"]) {
    const input = attendancePaperInput.parse({ eventId, meeting: meetingId, paper, number: 1 })
    texts[paper] = await textIn(accepted(await printAttendance(admin, input, when)))
  }
  const print = (kind: string) =>
    printDocument(admin, eventId, documentInput.parse({ kind, meeting: meetingId, version: "latest" }), when)
  for (const kind of ["sign-in", "index", "name-cards", "slips"])
    texts[kind] = await textIn(accepted(await print(kind)))
  expect(refusalOf(await print("table-plan"))).toBe("nothing_to_print")

  expect(Object.entries(texts).filter(([, text]) => OF_CONGRESS.test(text))).toEqual([])
  const naming = ["door", "count", "sign-in", "documents list", `attendance ${meetingId}`]
  expect(naming.filter((key) => !texts[key].includes(members))).toEqual([])
})
