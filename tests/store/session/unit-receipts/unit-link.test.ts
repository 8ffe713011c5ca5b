// @module-tag long
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { takeForm } from "@/app/p/[link]/forms/take-form"
import { GET as liaisonPage } from "@/app/p/[link]/unit/route"
import * as unitRoute from "@/app/s/[token]/[eventId]/route"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { currentEvents } from "@/lib/core/events/queries/current"
import { waiting } from "@/lib/core/leave/queries/waiting"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave } from "@/lib/core/leave/store/request"
import { noticeBoard } from "@/lib/core/notices/queries/notices"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { answerFields, leaveFields } from "@/lib/core/presence/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { newsOnHome } from "@/tests/support/home-news"
import { makeUser } from "@/tests/support/users"

afterAll(() => {
  vi.restoreAllMocks()
})

freshDatabase()

const NOW = new Date("2027-03-01T01:00:00Z")
let admin: UserActor
let roomId: string
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  admin = await makeUser("admin", "ADMINISTRATOR")
  roomId = accepted(await addRoom(admin, { venue: "机关", layout: "回形", name: "第二会议室", capacity: 24 })).id
})

const textOf = async (page: Response): Promise<string> => (await page.text()).replace(/(<[^>]*>)+/g, " ")

/** A meeting that has been announced to 甲 and 乙 of a unit, and to an outsider. The unit's contact is not invited. */
async function meetingWith(unit: string, day: string) {
  const contact = await db().person.create({ data: { name: "周联", unit } })
  await db().unit.upsert({ where: { name: unit }, create: { name: unit }, update: {} })
  await db().unit.update({ where: { name: unit }, data: { liaisonId: contact.id } })
  const data = [{ name: "王甲", unit }, { name: "李乙", unit }, { name: "外人" }]
  const personIds = (await db().person.createManyAndReturn({ data })).map(({ id }) => id)
  const form = { title: "公路座谈会", day, from: "09:00", to: "11:00", roomId, personIds, note: "请带书面材料10份" }
  const { meetingId } = accepted(await holdMeeting(admin, holdInput.parse(form), NOW))
  accepted(await sendMeetingNotice(admin, { meetingId }, NOW))
  const small = () => smallMeetingFor(admin, meetingId)
  const eventId = (await small()).event.id
  accepted(await issueStandingLink(admin, { unit }, NOW))
  const [{ path }] = await standingLinksFor(admin, { unit })
  const context = { params: Promise.resolve({ token: path.slice(3), eventId }) }
  const url = `http://localhost${path}/${eventId}`
  const rowOf = async (name: string) => (await receiptRows(db(), eventId, null, false)).find((row) => row.name === name)
  const post = (name: string, fields: Record<string, string>) =>
    unitRoute.POST(
      new Request(`${url}?form=${name}`, {
        method: "POST",
        headers: { host: "localhost", origin: "http://localhost" },
        body: new URLSearchParams(fields),
      }),
      context,
    )
  return {
    eventId,
    meetingId,
    rowOf,
    page: (search = "") => unitRoute.GET(new Request(url + search), context),
    home: async (search = "") => textOf(await homeAnswer(path, new Request(`http://localhost${path}${search}`))),
    say: async (name: string, fields: object) =>
      (await post("unit-reply", { participationId: (await rowOf(name)).participationId, ...fields })).headers.get(
        "location",
      ),
    move: async (change: object) => {
      const { revision } = (await small()).meeting
      const before = await formOfMeeting(admin, await small())
      accepted(await correctMeeting(admin, { ...before, meetingId, revision, ...change }, NOW))
    },
    callOff: async () =>
      accepted(await callOffMeeting(admin, { meetingId, revision: (await small()).meeting.revision }, NOW)),
    appoint: async (name: string) => {
      const { participationId } = await rowOf(name)
      accepted(await setUnitAgent(admin, { eventId, unit, role: "liaison", participationId }, NOW))
    },
  }
}

test("the directory's contact reads the notice and answers for the unit's people, and for nobody else", {
  tags: "ci",
}, async () => {
  const { page, home, say, rowOf } = await meetingWith("交通局", "2027-03-09")
  expect(await home()).toContain("2 人尚未回执")
  const list = await textOf(await page())
  expect(list).toMatch(/公路座谈会.*3月9日.*9:00.*第二会议室.*请带书面材料10份.*王甲.*李乙/s)
  expect(list).not.toContain("外人")
  expect(list, "a standing link takes no files").not.toContain("下载回执表")
  const form = await textOf(await page(`?person=${(await rowOf("王甲")).participationId}`))
  expect(form).toMatch(/公路座谈会.*受托人/s)
  expect(form).not.toMatch(/住宿|饮食/)
  expect.soft(await say("王甲", { answer: "ATTEND", reason: "出差" })).toContain("refused=attends_with_reason")
  expect(await say("王甲", { answer: "LEAVE", reason: "出差" })).toContain("said=noted")
  expect(await say("王甲", { answer: "ATTEND", reason: "出差" }), "kept from before").toContain("said=noted")
  expect(await say("外人", { answer: "ATTEND" })).toContain("refused=no_such_person")
  expect(await textOf(await page())).toMatch(/王甲\W*出席\s+李乙/)

  await say("李乙", { answer: "LEAVE", reason: "出差" })
  const refusal = { decision: "REFUSED", note: "须本人汇报" } as const
  accepted(await decidePresence(admin, (await rowOf("李乙")).presenceId, refusal, NOW))
  expect(await textOf(await page())).toContain("须本人汇报")
  expect(await home()).toContain("未获批准")

  await db().unit.update({ where: { name: "交通局" }, data: { liaisonId: null } })
  expect([(await page()).status, await say("李乙", { answer: "ATTEND" })]).toEqual([
    404,
    expect.stringContaining("not_allowed"),
  ])
})

test("after a move a unit's yes is marked and counts once it is given again, and its request for leave still waits", async () => {
  const { eventId, page, home, say, rowOf, move } = await meetingWith("水利局", "2027-03-10")
  await say("王甲", { answer: "ATTEND" })
  await say("李乙", { answer: "LEAVE", reason: "出差" })
  await move({ day: "2027-03-11" })
  const answered = async () => (await noticeBoard(admin, eventId)).notices.map((notice) => notice.answered)
  expect([(await rowOf("王甲")).standing, await answered()]).toEqual(["unanswered", [0, 2]])
  expect((await rowOf("李乙")).standing).toBe("asksLeave")
  expect(await textOf(await page())).toMatch(/已变更.*3月11日.*王甲.*变更前的回执/s)
  expect(await home()).toContain("已变更")
  const events = new Map((await currentEvents(admin, NOW)).map((event) => [event.id, event]))
  const request = async () =>
    (await waiting({ actor: admin, now: NOW, locale: "zh-CN", events })).find((item) => item.eventId === eventId)
  await say("王甲", { answer: "ATTEND" })
  expect([(await rowOf("王甲")).standing, await answered()]).toEqual(["attends", [1, 2]])
  expect((await request()).due).toEqual(new Date("2027-03-11T01:00:00Z"))
})

test("an appointed liaison replaces the directory's, and the unit's page is not their own notice", {
  tags: "ci",
}, async () => {
  const { page, say, rowOf, appoint } = await meetingWith("林业局", "2027-03-12")
  await appoint("王甲")
  const link = (await page()).headers.get("location").split("/")[2]
  const request = new Request("http://localhost")
  const shown = await textOf(await liaisonPage(request, { params: Promise.resolve({ link }) }))
  const { participationId } = await rowOf("李乙")
  await takeForm(request, { link, form: "unit-reply" }, async () => ({ participationId, answer: "ATTEND" }))
  expect([(await rowOf("王甲")).reach, (await rowOf("李乙")).standing]).toEqual(["none", "attends"])
  expect(shown).toContain("请带书面材料10份")
  expect(await say("王甲", { answer: "ATTEND" })).toContain("refused=not_allowed")
})

test("a cancelled meeting reads as cancelled on the unit's link, and takes nobody's reply", async () => {
  const { page, home, say, rowOf, callOff } = await meetingWith("教育局", "2027-03-15")
  await callOff()
  const entered = await enterAnswer(
    admin,
    (
      await db().noticeRecipient.findFirstOrThrow({
        where: { participationId: (await rowOf("外人")).participationId, notice: { wantsAnswer: true } },
      })
    ).id,
    answerFields.parse({ answer: "ATTEND" }),
    NOW,
  )
  expect(codeOf(entered)).toBe("called_off")
  for (const tab of ["", "?tab=schedule"]) expect(await home(tab)).toMatch(/^(?!.*尚未回执).*公路座谈会.*已取消/s)
  expect(await (await page()).text()).toMatch(/^(?!.*<form).*已取消/s)
  expect(await say("王甲", { answer: "ATTEND" })).toContain("refused=called_off")
})

test("whoever is no longer a unit's liaison is not told that they are", async () => {
  const { appoint } = await meetingWith("商务局", "2027-03-16")
  await db().handMessage.deleteMany()
  await appoint("王甲")
  expect(await newsOnHome("王甲", NOW)).toContain("商务局")
  await appoint("李乙")
  expect(await newsOnHome("王甲", NOW)).toBe("")
})

test("a second decision about leave replaces the first on the list of calls", async () => {
  const { say, rowOf } = await meetingWith("民政局", "2027-03-17")
  await say("王甲", { answer: "LEAVE", reason: "出差" })
  const { participationId } = await rowOf("王甲")
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId } })
  accepted(await decidePresence(admin, id, { decision: "APPROVED", note: "" }, NOW))
  accepted(await decidePresence(admin, id, { decision: "REFUSED", note: "人数不足" }, new Date(+NOW + 1000)))
  const told = await db().handMessage.findMany({ where: { participationId, kind: "decision" } })
  expect(told.map(({ words }) => words.body)).toEqual([expect.stringContaining("人数不足")])
})

test("after a change of time the unit counts as the clerk does, and its button settles all that its home asks for", async () => {
  const { page, home, say, rowOf, move } = await meetingWith("财政局", "2027-03-18")
  await say("王甲", { answer: "ATTEND" })
  await say("李乙", { answer: "SUBSTITUTE", substituteName: "石磊", substitutePost: "副局长" })
  const { id } = await db().presence.findFirstOrThrow({ where: { substituteName: "石磊", endedAt: null } })
  accepted(await decidePresence(admin, id, { decision: "APPROVED", note: "" }, NOW))
  await move({ from: "14:00", to: "16:00" })
  expect.soft(await textOf(await page())).toMatch(/出席 1，.*未回执 1.*其余 1 人均出席/s)
  expect.soft(await home()).toMatch(/^(?!.*2 人).*已变更.*1 人/s)
  await say("王甲", { answer: "ATTEND" })
  expect([await home(), await textOf(await page())].join()).not.toContain("已变更")
  expect((await rowOf("王甲")).standing).toBe("attends")
})

test("a unit answers for somebody whose own yes was to the old time", async () => {
  const { page, say, rowOf, move } = await meetingWith("审计局", "2027-03-19")
  accepted(await enterAnswer(admin, (await rowOf("王甲")).recipientId, answerFields.parse({ answer: "ATTEND" }), NOW))
  await move({ from: "14:00", to: "16:00" })
  expect.soft(await textOf(await page())).toContain("其余 2 人均出席")
  await say("王甲", { answer: "ATTEND" })
  expect((await rowOf("王甲")).standing).toBe("attends")
})

test.each([
  ["closed", "统计局", "2027-03-22"],
  ["past", "司法局", "2027-03-23"],
])("a meeting that is %s asks a unit for nothing, and takes no reply", async (how, unit, day) => {
  const { eventId, meetingId, page, home, say, rowOf } = await meetingWith(unit, day)
  if (how === "closed") await db().meetingState.create({ data: { eventId, meetingId, phase: "closed", since: NOW } })
  else vi.spyOn(clock, "now").mockReturnValue(new Date("2027-03-25T01:00:00Z"))
  onTestFinished(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
  expect.soft(await home()).not.toContain("尚未回执")
  expect.soft(await (await page()).text()).toMatch(/^(?!.*<form).*已结束/s)
  expect.soft(await say("王甲", { answer: "LEAVE", reason: "出差" })).toContain("refused=replies_closed")
  const { participationId } = await rowOf("外人")
  const delegate = { kind: "delegate", eventId, participationId, name: "外人" } as const
  const asked = await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "出差" }), 1, clock.now())
  expect(codeOf(asked)).toBe("replies_closed")
})

test("the unit reads who reports on an item", async () => {
  const { page, move } = await meetingWith("水利局", "2027-04-20")
  await move({ from: "09:30", agenda: "听取情况汇报（报告人：王甲）\n座谈" })
  expect(await textOf(await page())).toContain("1. 听取情况汇报（报告人：王甲）\n2. 座谈\n")
})
