import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { takeSeen } from "@/app/_link/home/seen"
import { GET as feed } from "@/app/feeds/[token]/calendar.ics/route"
import { takeForm } from "@/app/p/[link]/forms/take-form"
import { createFeedLink } from "@/lib/core/accounts/store/feed-links"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { exportedPlan } from "@/lib/session/itineraries/queries/export"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { exportText } from "@/lib/session/itineraries/templates/exports"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { freshDatabase } from "@/tests/support/database"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { accepted, NOW, published } from "./flow"
import { type SmallSession, smallSession } from "./session"

freshDatabase({ forEachTest: true })

const LINK = "https://meet.example.org/j/81234?pwd=secret"
const OTHER_LINK = "https://meet.example.org/j/55555"
let session: SmallSession
beforeEach(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  vi.stubEnv("SMTP_URL", "smtp://127.0.0.1:1")
  session = await smallSession()
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const revise = () => db().event.update({ where: { id: session.eventId }, data: { draftRevision: { increment: 1 } } })
const change = (id: string, data: object) => db().meeting.update({ where: { id }, data }).then(revise)
const setOnline = (name: string, attendsOnline: boolean) =>
  db()
    .participation.update({ where: { id: session.people[name] }, data: { attendsOnline } })
    .then(revise)

/** Publishes, and returns the text of each mail by address. */
async function publish(): Promise<Record<string, string>> {
  await tellEverybody(NOW)
  await published(session)
  const mails = await db().outboxMessage.findMany({ where: { sentAt: null } })
  await db().outboxMessage.updateMany({ data: { sentAt: NOW } })
  return Object.fromEntries(mails.map(({ payload }) => [payload.to.split("@")[0], payload.text]))
}

async function pageOf(name: string): Promise<string> {
  const [{ path }] = accepted(await linkTokensFor(session.organiser, session.eventId, [session.people[name]]))
  return (await homeAnswer(path, new Request(new URL(path, "http://localhost")))).text()
}

async function feedOf(kind: string, subjectId: string): Promise<string> {
  const { path } = accepted(await createFeedLink({ kind: "system", name: "test" }, { kind, subjectId }))
  const token = /(?:feeds|programme)\/([^/]+)/.exec(path)[1]
  const answer = await feed(new Request("http://x/calendar.ics"), { params: Promise.resolve({ token }) })
  return (await answer.text()).replaceAll("\r\n ", "")
}
const ownFeed = async (name: string) =>
  feedOf("PERSON", (await db().participation.findUniqueOrThrow({ where: { id: session.people[name] } })).personId)

const reviewed = async () =>
  JSON.stringify(await listChanges((await eventFor(session.organiser, session.eventId)).event, NOW, "en"))

const seatedNames = async () => {
  const { seating, people } = (await latestPublished(db(), session.eventId)).snapshot
  return people
    .filter(({ id }) => seating[0]?.seats.some((seat) => seat.participationId === id))
    .map(({ name }) => name)
}

test("a session with only a link is published, and nobody but its invitees gets the link", async () => {
  const { debate, opening, eventId, organiser } = session
  await change(debate, { roomId: null, joinUrl: LINK })
  const mails = await publish()
  expect(mails.ligong).toContain(`参会链接：${LINK}`)
  expect(await pageOf("李龚")).toContain(`href="${LINK}"`)
  const own = await ownFeed("李龚")
  expect(own).toContain(`LOCATION:线上 ${LINK}`)
  expect(own).toContain(`DESCRIPTION:参会链接：${LINK}`)
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: opening } })
  const { snapshot } = await exportedPlan(organiser, eventId, "published", NOW)
  const words = { title: "x", version: "1", ...entryWords("zh-CN") }
  const others = {
    mail: mails.zhangsan,
    page: await pageOf("张三"),
    feed: await ownFeed("张三"),
    programme: await feedOf("PROGRAMME", eventId),
    event: await feedOf("EVENT", eventId),
    room: await feedOf("ROOM", roomId),
    ...Object.fromEntries(["xml", "json", "ics"].map((format) => [format, exportText(snapshot, format, words, NOW)])),
  }
  for (const [reader, text] of Object.entries(others)) expect(text, reader).not.toContain("meet.example.org")
  expect(others.programme).toContain("LOCATION:线上")
})

test("a new link is shown in the review and told to the session's people alone", async () => {
  await change(session.debate, { joinUrl: LINK })
  await publish()
  await change(session.debate, { joinUrl: OTHER_LINK })
  expect(await reviewed()).toContain("代表团审议 has new joining details")
  const mails = await publish()
  expect(Object.keys(mails)).toEqual(["ligong"])
  expect(mails.ligong).toContain(`代表团审议的线上参会方式已更换。参会链接：${OTHER_LINK}`)
  expect(JSON.stringify(await waitingLines(NOW))).toContain(OTHER_LINK)
  expect(await ownFeed("李龚")).not.toContain(LINK)
})

test("somebody who goes online loses their seat and the room, and gets both back", async () => {
  await change(session.opening, { joinUrl: LINK })
  await publish()
  await setOnline("张三", true)
  expect(await reviewed()).toContain("张三 now attends online")
  const gone = await publish()
  expect(gone.zhangsan).toContain(`举行，您改为线上参加。参会链接：${LINK}`)
  expect(gone.zhangsan).not.toMatch(/原定座位|中山路/)
  expect(await seatedNames()).not.toContain("张三")
  expect(await db().seatAssignment.count({ where: { participationId: session.people.张三 } })).toBe(0)
  expect(await db().presence.count()).toBe(0)
  const page = await pageOf("张三")
  expect(page).toContain(`href="${LINK}"`)
  expect(page).not.toContain("/seat/")
  expect(await ownFeed("张三")).not.toMatch(/大礼堂|中山路/)

  await setOnline("张三", false)
  const back = await publish()
  expect(back.zhangsan).toContain("您改为到人民会堂大礼堂参加")
  expect(await seatedNames()).toContain("张三")
})

test("a first notice in a group does not count as telling somebody who joins online", async () => {
  vi.stubEnv("SMTP_URL", "")
  await change(session.opening, { joinNumber: "612 334 908", joinPasscode: "369147" })
  await setOnline("王伟", true)
  await db().seatAssignment.deleteMany({ where: { participationId: session.people.王伟 } })
  await published(session)
  const lines = await waitingLines(NOW)
  const toldAlone = lines.filter(({ news }) =>
    news.lines.some(({ text, isPrivate }) => isPrivate && text.includes("369147")),
  )
  expect(toldAlone.map(({ name }) => name)).toEqual(["王伟"])
  expect(lines.map(({ news }) => news.opening.forGroup).join()).not.toContain("369147")
})

test("a yes on a slip's page counts as told in the room, and online only once the own link is opened", async () => {
  vi.stubEnv("SMTP_URL", "")
  await change(session.opening, { joinNumber: "612 334 908", joinPasscode: "369147" })
  await setOnline("王伟", true)
  await db().seatAssignment.deleteMany({ where: { participationId: session.people.王伟 } })
  await published(session)
  const later = new Date(NOW.getTime() + 60_000)
  vi.spyOn(clock, "now").mockReturnValue(later)
  const waiting = async () => (await waitingLines(later)).map(({ name }) => name)
  const visit = async (name: string, forSlips: boolean) => {
    const participationId = session.people[name]
    const [{ path }] = accepted(
      await linkTokensFor(session.organiser, session.eventId, [participationId], { forSlips }),
    )
    const request = (body = "") => new Request(new URL(path, "http://localhost"), { method: "POST", body })
    await takeSeen(path, request("age=0&tab=home"))
    const { id: recipientId } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId } })
    const fields = async () => ({ recipientId, answer: "ATTEND", version: "1" })
    await takeForm(request(), { link: path.slice("/p/".length), form: "answer" }, fields)
    expect(await db().presence.count({ where: { participationId, answer: "ATTEND", endedAt: null } })).toBe(1)
  }
  expect(await waiting()).toEqual(expect.arrayContaining(["王伟", "李龚"]))
  await visit("王伟", true)
  await visit("李龚", true)
  expect(await waiting()).toContain("王伟")
  expect(await waiting()).not.toContain("李龚")
  await visit("王伟", false)
  expect(await waiting()).not.toContain("王伟")
})

test("a text for the group tells those in the room of a new passcode, and does not have it", async () => {
  await change(session.opening, { joinUrl: LINK, joinPasscode: "2701" })
  await publish()
  await change(session.opening, { joinPasscode: "5566" })
  await publish()
  const lines = (await waitingLines(NOW)).flatMap(({ news }) => news.lines)
  expect(new Set(lines.map(({ forGroup }) => forGroup))).toEqual(
    new Set(["1月13日第一次全体会议的线上参会方式已更换。"]),
  )
})

test("somebody who attends online reads which of their sessions cannot be joined", async () => {
  await change(session.opening, { joinUrl: LINK })
  await publish()
  await setOnline("李龚", true)
  await publish()
  expect(await pageOf("李龚")).toContain("（仅现场，不设线上参会）")
  await setOnline("李龚", false)
  await publish()
  expect(await pageOf("李龚")).not.toContain("仅现场")
})

test("a meeting number without a link makes a session online too", async () => {
  await change(session.opening, { joinNumber: "612 334 908", joinPasscode: "369147" })
  await publish()
  await setOnline("张三", true)
  expect((await publish()).zhangsan).toMatch(/您改为线上参加。.*612 334 908/s)
  expect(await seatedNames()).not.toContain("张三")
  const page = await pageOf("张三")
  expect(page).toContain("612 334 908")
  expect(page).not.toContain("/seat/")
})

test("a seated session that gives up its room is published without a chart", async () => {
  await publish()
  await change(session.opening, { roomId: null, joinUrl: LINK })
  expect(await reviewed()).toMatch(/第一次全体会议 moves from .* to online/)
  expect((await publish()).zhangsan).toContain(`改在线上举行，时间不变。参会链接：${LINK}`)
  expect(await seatedNames()).toEqual([])
})

test("somebody who is taken off a session keeps no link in their calendar", async () => {
  await change(session.debate, { joinUrl: LINK })
  await publish()
  await db().meetingScope.updateMany({ where: { meetingId: session.debate }, data: { ref: "南坪镇代表团" } })
  await revise()
  expect((await publish()).zhangsan).toContain(LINK)
  expect(await ownFeed("李龚")).not.toContain(LINK)
})

test("a meal is not on the schedule of somebody who attends online", async () => {
  await change(session.debate, { kind: "MEAL", title: "晚餐", freeSeating: true })
  await setOnline("王伟", true)
  await publish()
  expect(await ownFeed("李龚")).toContain("晚餐")
  expect(await ownFeed("王伟")).not.toContain("晚餐")
})
