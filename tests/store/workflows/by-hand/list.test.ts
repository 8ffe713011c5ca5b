import { addDays, addMinutes } from "date-fns"
import { beforeAll, expect, it, vi } from "vitest"
import { saveChannelInput } from "@/lib/core/channels/schema"
import { saveChannel } from "@/lib/core/channels/store"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { putMember } from "@/lib/core/events/store/members"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { shownReach } from "@/lib/core/notices/rules/reach"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { putNewsAway } from "@/lib/core/notices/store/by-hand"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { takeReport } from "@/lib/core/notices/store/settle"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { answerFields } from "@/lib/core/presence/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { colleaguesToAsk } from "@/lib/workflows/by-hand/queries/colleagues"
import { matterFor, recordFor, untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf, unitsOf } from "@/lib/workflows/by-hand/queries/texts"
import { tickInput } from "@/lib/workflows/by-hand/schema"
import { ownTextOf } from "@/lib/workflows/by-hand/store/own-text"
import { noteCall, tickLines, untickLines } from "@/lib/workflows/by-hand/store/tick"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { readHome } from "@/tests/support/read-home"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let time = new Date("2027-03-01T01:00:00Z")
const now = () => (time = addMinutes(time, 1))
let clerk: UserActor
let admin: UserActor
let roomId: string

beforeAll(async () => {
  clerk = await makeUser("丁小满", "CLERK")
  admin = await makeUser("管理员", "ADMINISTRATOR")
  await db().officeSettings.create({ data: { settings: { name: "县人大常委会办公室" } } })
  roomId = accepted(await addRoom(clerk, { venue: "机关", layout: "回形", name: "第二会议室", capacity: 24 })).id
})

async function called(day: string, names: string) {
  const answers = Object.fromEntries(readPastedNames(names).names.map(({ key }) => [key, "new"]))
  const contact = { contactName: "康永敏", contactPhone: "13800000001" }
  const input = holdInput.parse({
    title: "座谈会",
    day,
    from: "09:00",
    to: "11:00",
    roomId,
    names,
    answers,
    ...contact,
  })
  const { meetingId, eventId } = accepted(await holdMeeting(clerk, input, now()))
  accepted(await sendMeetingNotice(clerk, { meetingId }, now()))
  const list = async () => (await untoldFor(clerk, now(), eventId)).matters
  const untold = async () => (await list()).flatMap(({ open }) => open.map(({ name }) => name)).sort()
  const line = async (name: string) => {
    const { round, participationId } = (await list()).flatMap(({ open }) => open).find((own) => own.name === name)
    return { round, participationId }
  }
  const move = async (from: string, to: string) => {
    const small = await smallMeetingFor(clerk, meetingId)
    const form = { ...(await formOfMeeting(clerk, small)), meetingId, revision: small.meeting.revision, from, to }
    accepted(await correctMeeting(clerk, form, now()))
  }
  return { eventId, list, untold, line, move }
}

/** The words of the home to which a copied text leads. */
async function openLinkIn(text: string) {
  const fixed = vi.spyOn(clock, "now").mockReturnValue(now())
  const address = text.match(/\/[sp]\/\S+/)[0]
  const page = await readHome(address)
  fixed.mockRestore()
  return page
}
const tick = (input: object, actor = clerk) => tickLines(actor, tickInput.parse(input), now())

it("without a channel everybody is listed, a move replaces the notice, and one tick for the group ends it", async () => {
  const { eventId, list, untold, line, move } = await called(
    "2027-03-09",
    "康永敏 13800000001\n孟凡宁\n崔毅 cui@example.cn",
  )
  expect(await untold()).toEqual(["孟凡宁", "崔毅", "康永敏"])
  const [kang, meng] = [await line("康永敏"), await line("孟凡宁")]
  accepted(await noteCall(clerk, { ...kang, result: "noAnswer" }, now()))
  expect((await list())[0].open.at(-1)).toMatchObject({
    name: "康永敏",
    phone: "13800000001",
    calls: [{ by: "丁小满" }],
  })
  const both = await Promise.all([
    tick({ ...kang, how: "via", via: "秘书小王" }),
    tick({ ...kang, how: "via", via: "秘书小王" }),
  ])
  expect(both.map(({ ok }) => ok).sort()).toEqual([false, true])

  await move("14:00", "16:00")
  await move("15:00", "17:00")
  const [matter, ...others] = await list()
  expect([others, matter.open.map(({ earlier }) => earlier)]).toEqual([[], [[], [], []]])
  expect(await tick({ ...meng, how: "direct" })).toMatchObject({ refusal: { code: "line_gone" } })
  const { text } = await groupTextOf(matter)
  expect(text).toMatch(/15:00.*康永敏 13800000001/s)
  expect(text).not.toMatch(/http|座位|14:00/)
  const first = accepted(await ownTextOf(clerk, await line("孟凡宁"), now()))
  expect(first).toMatch(/会议通知.*定于.*15:00.*您的座位.*县人大常委会办公室$/s)
  expect(first).not.toMatch(/原定|调整/)

  const reach = async () => (await receiptRows(db(), eventId, null, false)).map((row) => row.reach)
  expect(accepted(await tick({ round: matter.round, how: "group" }))).toEqual({ count: 3 })
  expect([await untold(), await reach()]).toEqual([[], ["seen", "seen", "seen"]])
  expect(await untickLines(clerk, kang, now())).toMatchObject({ refusal: { code: "line_replaced" } })
  const record = (await recordFor(clerk, now())).at(-1)?.rest.find(({ name }) => name === "康永敏")
  expect(record).toMatchObject({ how: "via", via: "秘书小王", toldBy: "丁小满" })
  expect(await db().auditEntry.count({ where: { action: "hand.group", actorName: "丁小满" } })).toBe(3)

  accepted(await untickLines(clerk, { round: matter.round }, now()))
  expect([await untold(), await reach()]).toEqual([
    ["孟凡宁", "崔毅", "康永敏"],
    ["none", "none", "none"],
  ])
  expect((await untoldFor(clerk, new Date("2027-03-10T16:00Z"), eventId)).people).toBe(0)
})

it("copying tells nobody; opening the link, an answer or the unit's contact does, and a reminder lists the silent again", async () => {
  const { eventId, list, untold, line } = await called("2027-03-11", "徐兰毅\n黎桂莉\n余波\n方正")
  await db().person.updateMany({ where: { name: { in: ["余波", "方正"] } }, data: { unit: "教育局" } })
  const text = accepted(await ownTextOf(clerk, await line("徐兰毅"), now()))
  expect(await untold()).toHaveLength(4)
  await openLinkIn(text)
  const { recipientId } = (await receiptRows(db(), eventId, null, false)).find(({ name }) => name === "黎桂莉")
  accepted(await enterAnswer(clerk, recipientId, answerFields.parse({ answer: "ATTEND" }), now()))
  expect(await untold()).toEqual(["余波", "方正"])
  const [matter] = await list()
  expect(await unitsOf(matter)).toMatchObject([{ unit: "教育局", text: expect.stringContaining("余波、方正") }])
  accepted(await tick({ round: matter.round, unit: "教育局", how: "via" }))
  const handed = (await receiptRows(db(), eventId, null, false)).find(({ name }) => name === "方正")
  expect([handed.reach, shownReach(handed)]).toEqual(["seen", "mailed"])
  expect(await untold()).toEqual([])

  await db().person.updateMany({ where: { name: "黎桂莉" }, data: { name: "余波", unit: "财政局" } })
  accepted(await remindOpen(clerk, eventId, null, now()))
  expect((await groupTextOf((await list())[0]))?.text).toContain("徐兰毅、余波（教育局）、方正")
  const { participationId } = await line("方正")
  accepted(await erasePerson(admin, { eventId, participationId, name: "方正" }))
  expect(await db().handMessage.count({ where: { participationId } })).toBe(0)
})

it("a trip is for the dispatcher alone, and nobody else finds a colleague's lines", async () => {
  const { id } = await db().person.findFirstOrThrow({ where: { name: "孟凡宁" } })
  const words = () => ({ title: "用车", body: "", lines: ["用车已取消"] })
  await transaction((tx) =>
    tellPersons(tx, { noun: "cars", topic: "用车", personIds: [id], words, urgentBy: "调度" }, now()),
  )
  const [{ round, open }, meeting] = (await untoldFor(admin, now())).matters
  expect(open).toMatchObject([{ name: "孟凡宁", kind: "cars" }])
  expect(await matterFor(clerk, round, now())).toBeNull()
  const stranger = await makeUser("陆翔", "ORGANISER")
  expect((await untoldFor(stranger, now())).people).toBe(0)
  expect(await tick({ round: meeting.round, how: "group" }, stranger)).toMatchObject({
    refusal: { code: "no_such_notice" },
  })
  expect((await matterFor(admin, round, addDays(time, 15)))?.rest).toMatchObject([{ how: null, hasLapsed: true }])
})

it("the home says a cancelled trip, in the place of the older news of it, and no other page takes it off the list", async () => {
  const [{ round, open }] = (await untoldFor(admin, now())).matters
  const { personId, participationId } = open[0]
  const trips = async () => (await untoldFor(admin, now(), OFFICE_ID)).people
  await db().officeSettings.updateMany({ data: { settings: { name: "县人大常委会办公室", contactPhone: "8123456" } } })
  const text = accepted(await ownTextOf(admin, { round, participationId }, now()))
  expect(text).toContain("联系人：县人大常委会办公室 8123456")
  expect([await openLinkIn(text), await trips()]).toEqual([expect.stringContaining("用车已取消"), 0])
  for (const line of ["九点上车", "改为十点上车"]) {
    const words = () => ({ title: "用车", body: "", lines: [line], about: ["ride"] })
    await transaction((tx) => tellPersons(tx, { noun: "cars", topic: "用车", personIds: [personId], words }, now()))
  }
  await openLinkIn(text.replace(/\/s\/\S+/, "$&?tab=own"))
  await db().personalLink.updateMany({ where: { participationId }, data: { lastOpenedAt: now() } })
  expect(await trips()).toBe(1)
  const home = await openLinkIn(text)
  expect([home.includes("改为十点上车"), home.includes("九点上车"), await trips()]).toEqual([true, false, 0])
  expect(home.slice(0, home.indexOf("改为十点上车"))).not.toContain("另有")
  await putNewsAway(participationId)
  expect([(await openLinkIn(text)).includes("改为十点上车"), await trips()]).toEqual([false, 0])
})

it("a wrong time that is corrected before anybody is told leaves answers, receipts and the list as they were", async () => {
  const { eventId, untold, move } = await called("2027-03-17", "秦川\n许诺")
  const receipts = () => receiptRows(db(), eventId, null, false)
  for (const { recipientId } of await receipts())
    accepted(await enterAnswer(clerk, recipientId, answerFields.parse({ answer: "ATTEND" }), now()))
  const before = await receipts()
  await move("14:00", "16:00")
  expect(await untold()).toHaveLength(2)
  await move("09:00", "11:00")
  expect([await untold(), await receipts()]).toEqual([[], before])
})

it("a colleague who is asked sees the list of that meeting", async () => {
  const { eventId } = await called("2027-03-16", "罗平\n任重")
  const colleague = await makeUser("苏小波", "CLERK")
  const { member } = (await colleaguesToAsk(clerk, eventId)).find(({ name }) => name === "苏小波")
  accepted(await putMember(clerk, member))
  expect((await untoldFor(colleague, now())).people).toBe(2)
  expect((await colleaguesToAsk(clerk, eventId)).map(({ name }) => name)).not.toContain("苏小波")
})

it("a mail that waited leaves the list when it is sent, and comes back when it bounces", async () => {
  const waited = await called("2027-03-12", "高远 gao@example.cn")
  const mail = { kind: "mail", on: true, url: "smtp://localhost:1", sign: "office@example.cn" }
  accepted(await saveChannel(admin, saveChannelInput.parse(mail), now()))
  const sent = await called("2027-03-15", "何平 he@example.cn")
  expect([await waited.untold(), await sent.untold()]).toEqual([["高远"], []])
  await drainOutbox(() => time, { send: async ({ to }) => ({ sent: true, providerId: to }) })
  expect(await waited.untold()).toEqual([])
  for (const providerId of ["gao@example.cn", "he@example.cn"])
    await takeReport("mail", { providerId, state: "failed", reason: "550" }, now())
  expect(await waited.untold()).toEqual(["高远"])
  const [{ open }] = await sent.list()
  expect(open).toMatchObject([{ name: "何平", failure: "550" }])
  expect(accepted(await ownTextOf(clerk, await sent.line("何平"), now()))).toMatch(
    /^何平：\n[^{]*3月15日[^{]*http[^{]*$/,
  )
})
