// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { formOfMeeting as carFormOfMeeting } from "@/lib/cars/cars/queries/meetings"
import { requestFormInput } from "@/lib/cars/cars/schema/request"
import { submitRequest } from "@/lib/cars/cars/store/ask"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { offersFor } from "@/lib/core/directory/queries/offers"
import { eventsOf } from "@/lib/core/events/queries/list"
import { putMember } from "@/lib/core/events/store/members"
import { inboxOf } from "@/lib/core/notices/queries/inbox"
import { noticeBoard } from "@/lib/core/notices/queries/notices"
import { receiptRows, receiptTallies } from "@/lib/core/notices/queries/receipts"
import { unansweredCount } from "@/lib/core/notices/queries/requests"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { answerFields } from "@/lib/core/presence/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { createBookingInput } from "@/lib/schedule/bookings/schema"
import { confirmRoom } from "@/lib/schedule/bookings/store/confirmations"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { weeklyItems } from "@/lib/session/documents/queries/weekly"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import { toldIfCalledOff } from "@/lib/workflows/publishing/queries/addressees"
import { meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { formOfMeeting, formStart } from "@/lib/workflows/small-meetings/queries/start"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput, previewInput } from "@/lib/workflows/small-meetings/schema"
import {
  approveMeetingNotice,
  returnMeetingNotice,
  sendMeetingNotice,
} from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdBookedMeeting, holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom, setMeetingChecker } from "@/lib/workflows/small-meetings/store/office"
import { printMeetingPapers } from "@/lib/workflows/small-meetings/store/print"
import { takeOffers } from "@/lib/workflows/small-meetings/store/take-offers"
import { waiting } from "@/lib/workflows/small-meetings/store/waiting"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { textOf } from "@/tests/support/pdf-text"
import { waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2027-03-01T01:00:00Z")
const JARGON = /活动|草稿|版本|第\s*\d+\s*版/
let clerk: UserActor
let stranger: UserActor
let checker: UserActor
let admin: UserActor
let roomId: string
let otherRoomId: string

function valueIn<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  return outcome.value
}
const codeOf = (outcome: Outcome<unknown>): string => (outcome.ok ? "ok" : outcome.refusal.code)
const allNew = (names: string) => Object.fromEntries(readPastedNames(names).names.map(({ key }) => [key, "new"]))
const form = (day: string, names: string, more: object = {}) =>
  holdInput.parse({
    title: "预算审查座谈会",
    day,
    from: "10:00",
    to: "11:30",
    roomId,
    names,
    answers: allNew(names),
    ...more,
  })
const deskOf = async (actor: UserActor, meetingId: string) =>
  noticePageData(actor, await smallMeetingFor(actor, meetingId))
const mailsOf = async (eventId: string) =>
  (
    await db().outboxMessage.findMany({
      where: { payload: { path: ["eventId"], equals: eventId } },
      orderBy: { id: "asc" },
    })
  ).map(({ payload }) => payload)

async function corrected(meetingId: string, change: object) {
  const small = await smallMeetingFor(clerk, meetingId)
  return correctMeeting(
    clerk,
    { ...(await formOfMeeting(clerk, small)), meetingId, revision: small.meeting.revision, ...change },
    NOW,
  )
}

async function seatsOf(meetingId: string) {
  const plan = await db().seatingPlan.findUniqueOrThrow({
    where: { meetingId },
    include: { hall: true, assignments: { include: { participation: { include: { person: true } } } } },
  })
  const { seats } = hallGeometry(plan.hall.description)
  const names = new Map(plan.assignments.map(({ seatId, participation }) => [seatId, participation.person.name]))
  return seats.map((seat) => ({ ...seat, name: names.get(seat.id) ?? "" }))
}

beforeAll(async () => {
  clerk = await makeUser("丁小满", "CLERK")
  stranger = await makeUser("陆翔", "CLERK")
  checker = await makeUser("方启明", "CHECKER")
  admin = await makeUser("管理员", "ADMINISTRATOR")
  await db().officeSettings.create({ data: { settings: { name: "县人大常委会办公室" } } })
  const room = { venue: "机关", layout: "回形" }
  roomId = valueIn(await addRoom(clerk, { ...room, name: "第二会议室", capacity: 24 })).id
  otherRoomId = valueIn(await addRoom(clerk, { ...room, name: "第三会议室", layout: "课桌式", capacity: 30 })).id
})

it("a clerk of an empty office holds a meeting from pasted names, sends, prints, corrects and calls it off", {
  tags: "ci",
}, async () => {
  const names = "徐兰毅 xu@example.cn\n崔毅 cui@example.cn\n黎桂莉 li@example.cn\n康永敏 13800000001\n孟凡宁"
  const input = form("2027-03-09", names, {
    agenda: "1. 听取汇报\n2. 座谈",
    contactName: "丁小满",
    contactPhone: "8201",
  })
  expect(codeOf(await holdMeeting(clerk, { ...input, answers: {} }, NOW))).toBe("names_unsettled")
  expect(codeOf(await holdMeeting(checker, input, NOW))).toBe("not_allowed")
  expect(await db().event.count()).toBe(0)
  const [first, second] = await Promise.all([holdMeeting(clerk, input, NOW), holdMeeting(clerk, input, NOW)])
  expect(second).toEqual(first)
  const { meetingId, eventId } = valueIn(first)
  expect(await eventsOf(clerk)).toEqual([])

  const seats = await seatsOf(meetingId)
  expect(seats).toHaveLength(24)
  const head = seats.filter(({ rowIndex }) => rowIndex === 0).map(({ name }) => name)
  expect(head).toEqual(["", "孟凡宁", "黎桂莉", "徐兰毅", "崔毅", "康永敏", ""])
  const tasks = await db().task.findMany({ where: { meetingId }, include: { owner: { include: { person: true } } } })
  expect(tasks.map(({ owner, dueAt }) => [owner.person.name, dueAt > NOW])).toEqual(Array(3).fill(["丁小满", true]))

  const unsent = await deskOf(clerk, meetingId)
  expect(unsent).toMatchObject({
    state: "unsent",
    texts: [{ names: ["徐兰毅", "崔毅", "黎桂莉", "康永敏", "孟凡宁"] }],
  })
  expect(unsent.unreached.filter(({ hasMail }) => !hasMail)).toMatchObject([
    { name: "康永敏", phone: "138****0001" },
    { name: "孟凡宁" },
  ])
  expect(codeOf(await sendMeetingNotice(stranger, { meetingId }, NOW))).toBe("no_such_meeting")
  const sent = await Promise.all([1, 2].map(() => sendMeetingNotice(clerk, { meetingId }, NOW)))
  expect(sent.map((outcome) => valueIn(outcome).people).sort()).toEqual([0, 5])
  expect((await deskOf(clerk, meetingId)).state).toBe("sent")
  // No mail has left yet, so the list does not call it done, and the sender finds it among what waits.
  expect((await meetingListPage(clerk, { when: "upcoming", page: 1, now: NOW })).lines).toMatchObject([
    { state: "unreached" },
  ])
  expect((await untoldFor(clerk, NOW)).people).toBe(5)
  const mails = await mailsOf(eventId)
  expect(mails).toHaveLength(3)
  for (const words of [
    "2027年3月9日",
    "10:00–11:30",
    "机关第二会议室",
    "听取汇报",
    "丁小满 8201",
    "县人大常委会办公室",
    "您的座位",
  ])
    expect(mails[0].text).toContain(words)

  const when = { now: NOW, locale: "zh-CN" } as const
  expect((await printMeetingPapers(stranger, meetingId, when)).ok).toBe(false)
  const pages = await textOf(new Uint8Array(valueIn(await printMeetingPapers(clerk, meetingId, when)).bytes))
  const printed = pages.map(({ boxes }) =>
    boxes
      .map(({ text }) => text)
      .join("")
      .replace(/\s/g, ""),
  )
  expect(printed).toHaveLength(7)
  expect(printed.filter((page) => page.includes("孟凡宁"))).toHaveLength(3)
  expect(printed.join()).not.toMatch(JARGON)
  expect(printed.join()).not.toMatch(/代表|丁小满/)

  expect(valueIn(await corrected(meetingId, {})).people).toBe(0)
  const receipts = () => receiptRows(db(), eventId, null, false)
  const beforeMove = async () => (await receipts()).filter((row) => row.isBeforeMove).map(({ name }) => name)
  const { recipientId } = (await receipts()).find(({ name }) => name === "孟凡宁")
  valueIn(await enterAnswer(clerk, recipientId, answerFields.parse({ answer: "ATTEND" }), NOW))
  expect(valueIn(await corrected(meetingId, { agenda: "听取情况汇报\n座谈" })).people).toBe(5)
  expect((await db().outboxMessage.findFirst({ orderBy: { number: "desc" } })).nextTryAt).toEqual(
    new Date(+NOW + 30_000),
  )
  expect(await beforeMove()).toEqual([])
  const cui = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "崔毅" } } })
  valueIn(await corrected(meetingId, { title: "预算座谈会", without: [cui.personId], roomId: otherRoomId }))
  expect(
    (await seatsOf(meetingId))
      .map(({ name }) => name)
      .filter(Boolean)
      .sort(),
  ).toEqual(["孟凡宁", "康永敏", "徐兰毅", "黎桂莉"])
  const inbox = await inboxOf({ kind: "delegate", eventId, participationId: cui.id, name: "崔毅" }, "zh-CN")
  expect(inbox[0].body).toContain("您无需参加")
  expect((await receipts()).map(({ name }) => name).sort()).toEqual(["孟凡宁", "康永敏", "徐兰毅", "黎桂莉"])
  expect([await receiptTallies(eventId), await unansweredCount(eventId)]).toMatchObject([[{ total: 4 }], 3])
  expect(await beforeMove()).toEqual(["孟凡宁"])
  expect(codeOf(await corrected(meetingId, { revision: 0 }))).toBe("meeting_changed_meanwhile")

  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  expect(valueIn(await callOffMeeting(clerk, { meetingId, revision }, NOW)).people).toBe(4)
  expect((await mailsOf(eventId)).at(-1).text).toContain("现已取消")
  expect(await db().occupancy.count({ where: { eventId } })).toBe(0)
  expect(JSON.stringify([await mailsOf(eventId), inbox])).not.toMatch(JARGON)
  expect(codeOf(await putMember(clerk, { eventId, userId: clerk.id, areas: ["venues"] }))).toBe("not_allowed")
})

it("shows conflicts while typing, and a refusal leaves nothing behind", { tags: "ci" }, async () => {
  const { meetingId } = valueIn(
    await holdMeeting(clerk, form("2027-03-10", "朱思琳、程子杰", { title: "党组会" }), NOW),
  )
  const input = form("2027-03-10", "朱思琳、田佳飞", { from: "11:00", to: "12:00" })
  const preview = valueIn(await previewMeeting(clerk, previewInput.parse(input), NOW))
  expect(preview.clashes).toMatchObject({ [roomId]: { state: "taken", by: "党组会" } })
  expect(preview.offers[0].roomId).toBe(otherRoomId)
  expect(Object.values(preview.busy)).toEqual([["党组会"]])
  expect(valueIn(await previewMeeting(clerk, previewInput.parse({ ...input, meetingId }), NOW))).toMatchObject({
    clashes: {},
    offers: [],
  })
  // To a colleague who may not see her, she is nobody.
  expect(
    valueIn(await previewMeeting(stranger, previewInput.parse({ ...input, answers: {} }), NOW)).questions,
  ).toHaveLength(2)
  expect(codeOf(await holdMeeting(clerk, input, NOW))).toBe("room_taken")
  expect(codeOf(await holdMeeting(clerk, { ...input, day: "2027-02-10" }, NOW))).toBe("in_the_past")
  expect(await db().person.count({ where: { name: "田佳飞" } })).toBe(0)
})

it("a body's next meeting keeps room, guests, owners and number, takes the members of its day, and goes to the checker", {
  tags: "ci",
}, async () => {
  const member = (name: string, more: object) => ({ person: { create: { name } }, ...more })
  const members = [
    member("高远", { rank: 2 }),
    member("罗建明", { rank: 1 }),
    member("谢敏", { untilDay: "2027-03-31" }),
    member("曹飞", { fromDay: "2027-04-01" }),
  ]
  const settings = { issuer: "县人大常委会", series: "云人常" }
  const keepers = { create: { userId: clerk.id } }
  const { id: body } = await db().body.create({
    data: { name: "常委会", kind: "standing", settings, keepers, members: { create: members } },
  })
  expect(await formStart(stranger, { body })).toBeNull()
  expect((await formStart(clerk, { body })).form.title).toBe("常委会第一次会议")
  const more = { title: "常委会第九次会议", bodyId: body, roomId: otherRoomId, owners: { MATERIALS: stranger.id } }
  const ninth = valueIn(await holdMeeting(clerk, form("2027-03-23", "列席：任海峰", more), NOW))
  expect(codeOf(await holdMeeting(clerk, form("2027-03-24", "", more), NOW))).toBe("number_taken")

  const { form: next, after } = await formStart(clerk, { body })
  expect(next).toMatchObject({ title: "常委会第十次会议", roomId: otherRoomId, owners: { MATERIALS: stranger.id } })
  expect(after).toBe(ninth.meetingId)
  valueIn(await setMeetingChecker(admin, { checkerId: checker.id }))
  const { meetingId, eventId } = valueIn(
    await holdMeeting(clerk, holdInput.parse({ ...next, after, day: "2027-05-25" }), NOW),
  )
  expect(await db().event.findUnique({ where: { id: eventId } })).toMatchObject({ bodyId: body, number: 10 })
  const desk = await deskOf(clerk, meetingId)
  expect(desk.texts[0].names).toEqual(["罗建明", "高远", "曹飞", "任海峰"])
  expect(desk.texts[0].body).toMatch(/县人大常委会$/)
  const { letterId } = valueIn(await draftLetter(clerk, { eventId, kind: "meeting", meetingId }))
  expect((await db().letter.findUnique({ where: { id: letterId } })).content).toMatchObject(settings)

  const waitsFor = async (actor: UserActor) => {
    const { event, membership } = await smallMeetingFor(actor, meetingId)
    const events = new Map([[eventId, { ...event, membership, due: NOW }]])
    return (await waiting({ actor, now: NOW, locale: "zh-CN", zone: event.zone, personId: null, events })).map(
      ({ code }) => code,
    )
  }
  expect(valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))).toEqual({ people: 0, checkerName: "方启明" })
  expect(await waitsFor(checker)).toEqual(["meeting_notice_to_check"])
  const proposed = (await deskOf(checker, meetingId)).versionToCheck
  expect(codeOf(await approveMeetingNotice(clerk, { versionId: proposed }, NOW))).toBe("own_proposal")
  valueIn(await returnMeetingNotice(checker, { versionId: proposed, reason: "时间有误" }, NOW))
  expect(await waitsFor(clerk)).toEqual(["meeting_notice_returned"])
  valueIn(await corrected(meetingId, { from: "09:00" }))
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  expect(await db().notice.count({ where: { eventId } })).toBe(0)
  const versionId = (await deskOf(checker, meetingId)).versionToCheck
  expect(valueIn(await approveMeetingNotice(checker, { versionId }, NOW)).people).toBe(4)
  // None of the four has an address, so the clerk has to tell them by phone.
  expect([await waitsFor(checker), await waitsFor(clerk)]).toEqual([[], []])
  valueIn(await setMeetingChecker(admin, { checkerId: "" }))
})

it("a booking becomes a meeting in its room, and stands once on everybody's weekly list", { tags: "ci" }, async () => {
  await db().room.update({ where: { id: roomId }, data: { needsApproval: true } })
  const booking = createBookingInput.parse({
    roomId,
    title: "法工委会议",
    day: "2027-04-06",
    from: "14:30",
    to: "16:00",
  })
  const { id: bookingId } = valueIn(await createBooking(clerk, booking, NOW))
  expect(codeOf(await holdBookedMeeting(stranger, { bookingId }, NOW))).toBe("not_allowed")
  const made = valueIn(await holdBookedMeeting(clerk, { bookingId }, NOW))
  expect(valueIn(await holdBookedMeeting(clerk, { bookingId }, NOW))).toEqual(made)
  const { meetingId } = made
  const week = {
    from: toMinutes(new Date("2027-04-04T16:00Z")),
    to: toMinutes(new Date("2027-04-11T16:00Z")),
    sessions: true,
  }
  expect(
    await db().occupancy.findMany({ where: { subjectId: roomId, from: { gt: new Date("2027-04-04") } } }),
  ).toMatchObject([{ causeId: meetingId, exclusive: true }])
  expect(codeOf(await sendMeetingNotice(clerk, { meetingId }, NOW))).toBe("nobody_invited")
  valueIn(await corrected(meetingId, { names: "何秀珍、马淑平", answers: allNew("何秀珍、马淑平") }))
  const listOf = (actor: UserActor) => weeklyItems(actor, week, wordsFor("zh-CN", "bookings"))
  expect(await listOf(clerk)).toMatchObject([
    { title: "法工委会议", people: "何秀珍、马淑平", requested: true, draft: false },
  ])
  expect(await listOf(stranger)).toMatchObject([{ title: "法工委会议", people: expect.not.stringContaining("马淑平") }])
  expect(codeOf(await sendMeetingNotice(clerk, { meetingId }, NOW))).toBe("room_not_secured")
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  valueIn(await confirmRoom(admin, { ...made, revision, approve: true, note: "" }, NOW))
  expect(valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW)).people).toBe(2)
})

it.each([
  // The second sits opposite the first, the third at the right hand of the first.
  ["圆桌", 8, "田佳飞 康永敏 - 崔毅 朱思琳 - - 程子杰"],
  ["剧院式", 6, "- - 田佳飞 - - 崔毅 程子杰 朱思琳 康永敏 - -"],
])("seats by rank in a room whose layout is %s", async (layout, capacity, expected) => {
  const { id } = valueIn(await addRoom(admin, { venue: "宾馆", name: layout, layout, capacity }))
  const input = form("2027-06-01", "田佳飞、朱思琳、程子杰、康永敏、崔毅", { roomId: id, asListed: true })
  const { meetingId } = valueIn(await holdMeeting(admin, input, NOW))
  expect((await seatsOf(meetingId)).map(({ name }) => name || "-").join(" ")).toBe(expected)
})

it("a meeting that moves asks again whoever had promised to come, and tells those on leave", async () => {
  const { meetingId, eventId } = valueIn(
    await holdMeeting(clerk, form("2027-05-18", "覃晚秋、莫家骏", { roomId: otherRoomId }), NOW),
  )
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const receiptOf = async (who: string) =>
    (await receiptRows(db(), eventId, null, false)).find(({ name }) => name === who)
  const inbox = async (name: string) =>
    inboxOf({ kind: "delegate", eventId, participationId: (await receiptOf(name)).participationId, name }, "zh-CN")
  const attend = async () =>
    enterAnswer(clerk, (await receiptOf("覃晚秋")).recipientId, answerFields.parse({ answer: "ATTEND" }), NOW)
  const standings = async () => [
    (await receiptOf("覃晚秋")).standing,
    (await inbox("覃晚秋"))[0].standing,
    await unansweredCount(eventId),
  ]
  valueIn(await attend())
  const who = (await receiptOf("莫家骏")).participationId
  const happened = { what: "leave", who, scope: "event", reason: "防汛值班", approvedBy: "主任" }
  const change = changeInput.parse({ eventId, happened })
  valueIn(await makeChange(clerk, change, NOW))

  valueIn(await corrected(meetingId, { agenda: "听取汇报" }))
  expect(await standings()).toEqual(["attends", "attends", 0])
  expect(valueIn(await corrected(meetingId, { from: "10:10" })).people).toBe(1)
  expect(valueIn(await corrected(meetingId, { day: "2027-05-19" })).people).toBe(2)
  expect(await standings()).toEqual(["unanswered", "unanswered", 1])
  expect((await inbox("莫家骏"))[0].body).toMatch(/^原定5月18日.*改在5月19日.*\n您原不到会.*更改回执/)
  valueIn(await attend())
  expect(await standings()).toEqual(["attends", "attends", 0])

  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  expect(valueIn(await callOffMeeting(clerk, { meetingId, revision }, NOW)).people).toBe(2)
  const last = await db().noticeRecipient.findFirst({
    where: { participationId: who },
    orderBy: { id: "desc" },
  })
  expect(last.changes).toMatchObject([{ code: "meeting_cancelled" }])
})

it("a clerk's late change of a meeting that nobody checks goes out at once, and a correction keeps it", async () => {
  const input = form("2027-06-02", "姚丽宁、方振旭\n列席：刘俊斌", { roomId: otherRoomId })
  const { meetingId, eventId } = valueIn(await holdMeeting(clerk, input, NOW))
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const opened = await formOfMeeting(clerk, await smallMeetingFor(clerk, meetingId))
  const liu = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "刘俊斌" } } })
  for (const happened of [
    { what: "substitute", who: liu.id, scope: "event", approvedBy: "主任", name: "诸葛明", post: "副局长" },
    { what: "joins", name: "余志娟", category: "OBSERVER" },
  ]) {
    const change = changeInput.parse({ eventId, happened })
    valueIn(await makeChange(clerk, change, NOW))
    const { state, texts } = await deskOf(clerk, meetingId)
    expect([state, texts.length > 0]).toEqual(["sent", true])
    const copies = await db().noticeRecipient.findMany({
      where: { participation: { eventId, person: { name: happened.name } } },
      include: { notice: true },
    })
    expect(copies.map(({ notice }) => notice.body)).toEqual([expect.stringContaining("请准时参加")])
  }
  const substitute = await db().participation.findFirstOrThrow({ where: { eventId, standsForId: liu.id } })
  const lines = (await untoldFor(clerk, NOW, eventId)).matters.flatMap(({ open }) => open)
  expect(JSON.stringify(lines.find(({ participationId }) => participationId === substitute.id).words)).toContain(
    "您受刘俊斌委托出席",
  )
  expect(await db().task.count({ where: { eventId, oneOff: true } }), "no cards were printed").toBe(0)
  valueIn(await corrected(meetingId, { ...opened, note: "请带材料" }))
  const seated = (await seatsOf(meetingId)).map(({ name }) => name).filter(Boolean)
  expect(seated.sort()).toEqual(["余志娟", "姚丽宁", "方振旭", "诸葛明"])
})

it("who attends a meeting of no body can send somebody, who takes that seat; a member of a body cannot", async () => {
  await db().room.update({ where: { id: roomId }, data: { needsApproval: false } })
  const keepers = { create: { userId: clerk.id } }
  const body = await db().body.create({ data: { name: "法制委", kind: "committee", keepers } })
  const substituted = async (day: string, names: string, more: object = {}) => {
    const { meetingId, eventId } = valueIn(await holdMeeting(clerk, form(day, names, more), NOW))
    valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
    const seated = async () => (await seatsOf(meetingId)).map(({ name }) => name)
    const before = await seated()
    const { id: who } = await db().participation.findFirstOrThrow({ where: { eventId, rank: 2 } })
    const happened = { what: "substitute", who, scope: "event", name: "马骏", post: "副局长" }
    const change = changeInput.parse({ eventId, happened })
    const code = codeOf(await makeChange(clerk, change, NOW))
    return { code, before, after: await seated(), state: (await deskOf(clerk, meetingId)).state }
  }
  const { code, before, after, state } = await substituted("2027-06-03", "温正平、郑大勇、冯小梅、褚建军、蒋文斌")
  expect([code, state]).toEqual(["ok", "sent"])
  expect(after).toEqual(before.map((name) => (name === "郑大勇" ? "马骏" : name)))
  expect((await substituted("2027-06-04", "卫长青、沈玉芳", { bodyId: body.id })).code).toBe(
    "deputies_attend_in_person",
  )
})

it("the first of a body's list chairs its meeting when nobody has a rank", async () => {
  const keepers = { create: { userId: clerk.id } }
  const { id: bodyId } = await db().body.create({ data: { name: "财经委", kind: "committee", keepers } })
  for (const name of ["郑海峰", "邓少华"])
    await db().bodyMember.create({ data: { body: { connect: { id: bodyId } }, person: { create: { name } } } })
  const { meetingId } = valueIn(await holdMeeting(clerk, form("2027-07-06", "", { bodyId }), NOW))
  expect((await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })).chairText).toBe("郑海峰")
})

it("a member who is replaced after the notice gives up the seat, and both are told", async () => {
  const keepers = { create: { userId: clerk.id } }
  const member = (name: string, rank: number, more: object = {}) => ({ person: { create: { name } }, rank, ...more })
  const members = { create: [member("林雅琴", 1), member("董学军", 2), member("马晓东", 2, { fromDay: "2027-12-01" })] }
  const { id: bodyId } = await db().body.create({ data: { name: "法工委", kind: "committee", keepers, members } })
  const input = form("2027-08-03", "", { bodyId, roomId: otherRoomId })
  const { meetingId, eventId } = valueIn(await holdMeeting(clerk, input, NOW))
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  await db().bodyMember.updateMany({ where: { bodyId, person: { name: "董学军" } }, data: { untilDay: "2027-07-31" } })
  await db().bodyMember.updateMany({ where: { bodyId, person: { name: "马晓东" } }, data: { fromDay: "2027-08-01" } })
  const shown = (await offersFor(clerk, eventId, NOW)).map(({ key }) => key)
  expect(valueIn(await takeOffers(clerk, { eventId, shown, accepted: shown }, NOW))).toEqual({ taken: 2 })
  expect(
    (await seatsOf(meetingId))
      .map(({ name }) => name)
      .filter(Boolean)
      .sort(),
  ).toEqual(["林雅琴", "马晓东"])
  const { state, texts } = await deskOf(clerk, meetingId)
  expect([state, texts.flatMap(({ names }) => names)]).toEqual(["sent", expect.arrayContaining(["董学军", "马晓东"])])
  expect(await offersFor(clerk, eventId, NOW)).toEqual([])

  await db().bodyMember.updateMany({ where: { bodyId, person: { name: "董学军" } }, data: { untilDay: null } })
  const again = (await offersFor(clerk, eventId, NOW)).map(({ key }) => key)
  expect(valueIn(await takeOffers(clerk, { eventId, shown: again, accepted: again }, NOW))).toEqual({ taken: 1 })
  expect((await seatsOf(meetingId)).map(({ name }) => name)).toContain("董学军")
})

it("takes its cars along when it is corrected, asks only then, and frees them when it is called off", async () => {
  const places = await smallFleet("2027-03-01", admin.id, checker.id)
  const { meetingId } = valueIn(await holdMeeting(clerk, form("2027-04-20", "乘车甲 乘车乙"), NOW))
  const { id: riderId } = await db().person.findFirstOrThrow({ where: { name: "乘车甲" } })
  const { form: given } = await carFormOfMeeting(clerk, meetingId)
  const wish = requestFormInput.parse({ ...given, riderIds: [riderId], toId: places.get("县政府"), toName: "" })
  const { requestId } = valueIn(await submitRequest(clerk, wish, NOW))
  const request = () => db().carRequest.findUniqueOrThrow({ where: { id: requestId } })
  const { at } = await request()
  const inForm = (change: object, agreed?: string) =>
    asEdit({ revision: null, own: [], agreed }, () => corrected(meetingId, change))

  expect(codeOf(await inForm({ agenda: "座谈" }))).toBe("ok")
  const later = { from: "11:00", to: "12:30" }
  const asked = await inForm(later)
  expect([codeOf(asked), (await request()).at]).toEqual(["not_agreed", at])
  valueIn(await inForm(later, asked.question.consequences.digest))
  expect(Number((await request()).at) - Number(at)).toBe(3_600_000)
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  valueIn(await editPlan(callOffMeeting)(clerk, { meetingId, revision }, NOW))
  expect((await request()).state).toBe("CANCELLED")
})

it("leaves the seat of somebody on leave empty once the notice is out, and tells that person alone", async () => {
  const { meetingId, eventId } = valueIn(
    await holdMeeting(clerk, form("2027-05-18", "留座甲 留座乙 留座丙 留座丁 留座戊"), NOW),
  )
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  expect(await toldIfCalledOff(eventId)).toBe(5)
  const change = async (name: string, method?: string) => {
    const { id: who } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })
    const happened = { what: "leave", who, scope: "event", reason: "因病", approvedBy: "主任" }
    const input = changeInput.parse({ eventId, happened, seats: method ? { [meetingId]: method } : {} })
    await db().handMessage.deleteMany()
    valueIn(await makeChange(clerk, input, NOW))
    return waitingLines(NOW)
  }
  const body = expect.stringMatching(/^5月18日.*预算审查座谈会，您无需到会。(?![\s\S]*入场)/)
  expect(await change("留座乙")).toMatchObject([{ urgent: false, words: { body } }])
  const lines = (await change("留座甲", "reseat")).flatMap(({ words }) => words.lines.map(({ text }) => text))
  expect(lines).toContainEqual(expect.stringMatching(/您的座位改为/))
})

it("an answer holds whenever the time that it answered is the present time", async () => {
  const day = "2027-06-15"
  const { meetingId, eventId } = valueIn(await holdMeeting(clerk, form(day, "闻一舟、岑晓岚"), NOW))
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const receipt = async (name: string, noticeId: string | null = null) =>
    (await receiptRows(db(), eventId, noticeId, false)).find((row) => row.name === name)
  const attend = async (name: string) =>
    valueIn(await enterAnswer(clerk, (await receipt(name)).recipientId, answerFields.parse({ answer: "ATTEND" }), NOW))
  await attend("闻一舟")
  valueIn(await corrected(meetingId, { day: "2027-06-16" }))
  await attend("岑晓岚")
  const { noticeId } = await receipt("闻一舟")
  const steps: [object, string, boolean, string][] = [
    [{}, "unanswered", false, "attends"],
    [{ day: "2027-06-17" }, "unanswered", false, "unanswered"],
    [{ day }, "attends", false, "unanswered"],
    [{ roomId: otherRoomId }, "attends", true, "unanswered"],
    [{ roomId }, "attends", false, "unanswered"],
  ]
  for (const [change, standing, isBeforeMove, ofWrongDay] of steps) {
    valueIn(await corrected(meetingId, change))
    expect(await receipt("闻一舟"), JSON.stringify(change)).toMatchObject({ standing, isBeforeMove })
    expect((await receipt("岑晓岚")).standing).toBe(ofWrongDay)
  }
  expect(await receipt("闻一舟", noticeId), "the untold notice of the wrong day is gone").toBeUndefined()
  expect((await noticeBoard(clerk, eventId)).notices[0]).toMatchObject({ recipients: 1, answered: 0 })
})

it("a meeting's contact serves its own people, and everybody else rings the office", async () => {
  const { eventId } = valueIn(await holdMeeting(clerk, form("2027-06-22", "祁望舒", { contactPhone: "8456" }), NOW))
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId } })
  expect(await contactFor(null, null)).toBeNull()
  await db().$executeRaw`UPDATE "OfficeSettings" SET settings = settings || '{"contactPhone": "8000"}'`
  expect([await contactFor(null, null), await contactFor(id, null)]).toMatchObject([
    { phone: "8000" },
    { phone: "8456" },
  ])
})
