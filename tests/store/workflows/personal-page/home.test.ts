// @module-tag long
import { renderToStaticMarkup } from "react-dom/server"
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { GET as checkInPage } from "@/app/p/[link]/check-in/route"
import { takeForm } from "@/app/p/[link]/forms/take-form"
import NoticePage from "@/app/p/[link]/n/[recipientId]/page"
import { linkTokensFor, revokeLink } from "@/lib/core/accounts/store/links"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import { standingAddresses } from "@/lib/core/directory/store/standing-addresses"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { freshDatabase } from "@/tests/support/database"
import { publishUnchecked } from "@/tests/support/large-event"
import { readHome } from "@/tests/support/read-home"
import { statementsOf } from "@/tests/support/statements"
import { makeUser } from "@/tests/support/users"
import { busySession } from "../late-change/busy-session"
import { accepted, published } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

afterAll(() => {
  vi.restoreAllMocks()
})

freshDatabase()

const MORNING = at("2027-01-13", "07:30")
const setClock = (now: Date) => vi.spyOn(clock, "now").mockReturnValue(now)

function open(address: string, cookie = ""): Promise<Response> {
  const { pathname, href } = new URL(address, "http://localhost")
  return homeAnswer(pathname, new Request(href, { headers: { cookie } }))
}
const htmlAt = async (address: string): Promise<string> => (await open(address)).text()
const textAt = async (address: string): Promise<string> => (await htmlAt(address)).replace(/<[^>]*>/g, " ")
/** The text of the days, without the news above them. */
const daysAt = async (address: string): Promise<string> =>
  (await htmlAt(address)).split('class="link-days"')[1].replace(/<[^>]*>/g, " ")
const addressOf = async (id: string) => (await transaction((tx) => standingAddresses(tx, [id], clock.now()))).get(id)
/** News of a car is put away by the link of the office, so its form is passed over. */
const linkIn = (html: string): string => /\/p\/([\w-]{43})(?!\/forms\/acknowledge)/.exec(html)[1]
const send = (link: string, form: string, fields: object) =>
  takeForm(new Request("http://localhost", { method: "POST" }), { link, form }, async () => ({ version: 1, ...fields }))

let busy: Awaited<ReturnType<typeof busySession>>
let home: string
beforeAll(async () => {
  busy = await busySession()
  const { eventId, people } = busy
  await db().unitAgent.create({
    data: { eventId, unit: "城关镇代表团", role: "liaison", participationId: people.王伟 },
  })
  const dinner = { startsAt: at("2027-01-13", "18:00"), endsAt: at("2027-01-13", "19:00") }
  const { id: _, waves, kitchenOrder, ...lunch } = await db().sitting.findFirstOrThrow({ where: { eventId } })
  await db().sitting.create({ data: { ...lunch, ...dinner, name: "晚餐" } })
  setClock(MORNING)
  home = await addressOf(busy.id)
})

test("a driver's trip is next on their home, and a liaison and their unit are asked for the receipts", async () => {
  const { driver } = await db().trip.findFirstOrThrow({ include: { driver: true } })
  const admin = await makeUser("admin", "ADMINISTRATOR")
  const pageOf = async (holder: LinkHolder): Promise<string> => {
    accepted(await issueStandingLink(admin, holder, MORNING))
    return textAt((await standingLinksFor(admin, holder))[0].path)
  }
  await db().event.update({
    where: { id: busy.eventId },
    data: { settings: { contactName: "田梅", contactPhone: "8123" } },
  })
  expect(await pageOf({ personId: driver.personId })).toMatch(/下一项.*出车，从.+接人送往县政府.*有事请拨：田梅 8123/s)
  expect(await textAt(await addressOf(busy.people.王伟))).toContain("本单位有 2 人尚未回执")
  await db().person.update({ where: { id: busy.personId }, data: { unit: "县医院" } })
  const liaison = { eventId: busy.eventId, unit: "县医院", role: "liaison", participationId: busy.people.张三 }
  await db().unitAgent.create({ data: liaison })
  expect(await pageOf({ unit: "县医院" })).toMatch(/1 人尚未回执.*08:30 第一次全体会议.*代表团审议.*有事请拨/s)
})

test("the home says what to do, what is next, the days and whom to ring", async () => {
  await db().carRider.deleteMany()
  const html = await htmlAt(home)
  const order = [
    "李龚代表",
    "请您办理",
    "请回执",
    "出席",
    "请假",
    "60 分钟后",
    "08:30 第一次全体会议",
    "07:50 在云溪宾馆乘1号车",
  ]
  const rest = [
    "签到码",
    "座位图",
    "第一次全体会议",
    "午餐",
    "代表团审议",
    "晚餐",
    "云溪宾馆 301",
    "有事请拨：田梅 8123",
    "日程",
    "通知",
    "我的",
  ]
  expect(await textAt(home)).toMatch(new RegExp([...order, ...rest].join(".*"), "s"))
  expect(html.match(/tel:\d+/g)).not.toContain("tel:13900000000")
  expect(html).not.toMatch(/>(材料|建议)</)
  const own = { participationId: busy.id, standingLinkId: { not: null } }
  expect(await db().personalLink.findMany({ where: own })).toMatchObject([{ lastOpenedAt: null }])
  expect(await statementsOf(() => open(home))).toHaveLength(1)
  await readHome(home)
  expect(await db().personalLink.findMany({ where: own })).toMatchObject([{ lastOpenedAt: MORNING }])
})

test("the day before a meeting, a home with two events costs at most twice the statements of a slip's link", async () => {
  setClock(at("2027-01-12", "09:00"))
  const [slip] = accepted(await linkTokensFor(busy.organiser, busy.eventId, [busy.id]))
  await Promise.all([open(`${home}?tab=home`), open(`${slip.path}?tab=home`)])
  const byHome = await statementsOf(() => open(`${home}?tab=home`))
  const bySlip = await statementsOf(() => open(`${slip.path}?tab=home`))
  setClock(MORNING)
  expect(byHome.length).toBeLessThanOrEqual(2 * bySlip.length)
})

test("a driver's page stays on their home, also on the day of their own meeting", async () => {
  const driver = await db().driver.create({ data: { personId: busy.personId, licence: "C1" } })
  const html = await htmlAt(`${home}?tab=home`)
  await db().driver.delete({ where: { id: driver.id } })
  expect(html).toContain(`href="${home}/driver"`)
  expect(await htmlAt(`${home}?tab=home`)).not.toContain(`href="${home}/driver"`)
})

test("the pages of its personal link lead back to it; a slip's link shows one event and never the standing address", {
  tags: "ci",
}, async () => {
  const link = linkIn(await htmlAt(home))
  const code = await checkInPage(new Request("http://localhost"), { params: Promise.resolve({ link }) })
  expect(await code.text()).toContain(`<a href="${home}">日程</a>`)
  expect((await open(`/p/${link}?said=seen`)).headers.get("location")).toBe(`${home}?said=seen`)

  const other = await smallSession("other")
  await db().event.update({ where: { id: other.eventId }, data: { shortTitle: "企业家座谈会" } })
  await db().participation.update({ where: { id: other.people.赵四 }, data: { personId: busy.personId } })
  expect(await addressOf(other.people.赵四), "the event is not announced").toBeUndefined()
  await publishUnchecked(other.organiser, other.eventId, MORNING)
  expect(await textAt(home)).toContain("请回执：企业家座谈会")
  const [{ path }] = accepted(await linkTokensFor(busy.organiser, busy.eventId, [busy.id]))
  for (const query of [
    "",
    "?tab=schedule",
    "?tab=notices",
    "?tab=own",
    `?tab=schedule&event=${other.eventId}`,
    "?leave=choose",
  ])
    expect(await htmlAt(path + query)).toMatch(/^(?!.*(\/s\/|企业家)).*link-tabs/s)

  expect(await textAt(path)).toContain("本页仅显示本次会议")
  expect(await textAt(home)).not.toContain("本页仅显示")

  const cookieOf = async (address: string) => (await open(address)).headers.get("set-cookie")
  const leadsTo = async (address: string, cookie: string) => (await open(address, cookie)).headers.get("location")
  const cookie = await cookieOf(home)
  expect(cookie).toContain("HttpOnly")
  expect(await cookieOf(path)).toBeNull()
  expect(await leadsTo(`${path}?said=seen`, cookie)).toBe(`${home}?said=seen`)
  expect(await leadsTo(path, cookie)).toBe(home)
  for (const address of [home, `${path}?leave=choose`]) expect(await leadsTo(address, cookie)).toBeNull()
  expect(await leadsTo(path, await cookieOf(await addressOf(busy.people.王伟))), "another's phone").toBeNull()
  const standing = { where: { personId: busy.personId } }
  await db().standingLink.updateMany({ ...standing, data: { revokedAt: MORNING } })
  expect(await leadsTo(path, cookie)).toBeNull()
  await db().standingLink.updateMany({ ...standing, data: { revokedAt: null } })

  accepted(await revokeLink(other.organiser, other.eventId, other.people.赵四))
  expect(await textAt(home)).not.toContain("企业家座谈会")
  expect(await addressOf(other.people.赵四)).toBeUndefined()
})

test("one page asks for leave from a meeting, a whole day or the event, and a substitute is named in the same form", async () => {
  const link = linkIn(await htmlAt(home))
  const page = await htmlAt(`/p/${link}?leave=meeting:${busy.opening}`)
  expect(page).toMatch(/>1月13日全天<.*checked=""[^>]*><span>08:30 第一次全体会议<.*自现在起至活动结束/)
  expect(page).not.toContain("substituteName")
  const copy = /leave=(copy[^"]*)/.exec(await htmlAt(home))[1]
  expect(await htmlAt(`/p/${link}?leave=${copy}`)).toContain('checked="" value="event"')
  await send(link, "leave", { scope: "day:2027-01-13", reason: "出差" })
  expect(await textAt(home)).toMatch(/^(?!.*请回执).*请假待审批/s)
  expect(await textAt(`${home}?tab=schedule`)).toMatch(/1月13日全天\s+\S*\s*请假待审批/)

  const staff = busy.people.周海燕
  const [{ path }] = accepted(await linkTokensFor(busy.organiser, busy.eventId, [staff]))
  const named = { scope: "event", reason: "出差", substituteName: "孙强" }
  const refused = await send(linkIn(path), "leave", named)
  expect(await refused.text()).toMatch(/role="alert".*checked="" value="event".*value="出差".*open="".*value="孙强"/s)
  await send(linkIn(path), "leave", { ...named, substitutePost: "办公室" })
  expect(await db().presence.findMany({ where: { participationId: staff } })).toMatchObject([{ answer: "SUBSTITUTE" }])
})

test("the notice of a session says when, where and whom to ring, and one meeting is one choice of leave", async () => {
  const html = await htmlAt(await addressOf(busy.people.赵四))
  const [, link, recipientId] = /\/p\/([\w-]+)\/n\/([\w-]+)/.exec(html)
  const notice = renderToStaticMarkup(await NoticePage({ params: Promise.resolve({ link, recipientId }) }))
  expect(notice).toMatch(/时间：1月13日.*08:30.*地点：人民会堂.*田梅 8123/s)
  for (const asked of ["choose", `meeting:${busy.opening}`])
    expect((await htmlAt(`/p/${link}?leave=${asked}`)).match(/<input type="radio"[^>]*>/g)).toEqual([
      expect.stringContaining('checked="" value="event"'),
    ])
})

test.each([
  ["LEAVE", "event", "您已请假"],
  ["SUBSTITUTE", "event", "您已委托出席"],
  ["LEAVE", "meeting", "您已请假"],
] as const)("an approved %s for the %s is the first heading of the home", async (answer, scope, heading) => {
  const participationId = busy.people.王伟
  const meetingId = scope === "meeting" ? busy.opening : null
  const { id } = await db().presence.create({
    data: {
      participationId,
      meetingId,
      answer,
      decision: "APPROVED",
      saidAt: MORNING,
      saidById: participationId,
      saidByName: "王伟",
    },
  })
  const html = await htmlAt(await addressOf(participationId))
  await db().presence.delete({ where: { id } })
  const headings = [...html.matchAll(/<h2[^>]*>([^<]*)/g)].map(([, text]) => text)
  expect(headings[0]).toBe(heading)
  expect(headings.join()).not.toContain("第一次全体会议")
  expect(headings.join().includes("代表团审议")).toBe(scope === "meeting")
})

test("leave for a later time stays on the home, and a day of approved leave has no meals", async () => {
  const address = await addressOf(busy.people.王伟)
  await send(linkIn(await htmlAt(address)), "leave", { scope: "afternoon:2027-01-13", reason: "复查" })
  expect(await textAt(address)).toMatch(/1月13日下午\s+\S*\s*请假待审批/)
  const decide = (participationId: string, decision: "APPROVED" | "REFUSED") =>
    db().presence.updateMany({ where: { participationId, answer: "LEAVE" }, data: { decision, decidedAt: MORNING } })
  await decide(busy.people.王伟, "REFUSED")
  expect(await textAt(address)).toContain("请假申请未获批准")

  const meals = async () => (await daysAt(home)).match(/[午晚]餐/g)
  expect(await meals()).toEqual(["午餐", "晚餐", "午餐"])
  await decide(busy.id, "APPROVED")
  expect(await meals()).toEqual(["午餐"])
})

test("approved leave is withdrawn only after a question, and the bus is back although the plan still has the leave", async () => {
  await publishUnchecked(busy.organiser, busy.eventId, MORNING)
  const schedule = `${home}?tab=schedule`
  expect(await daysAt(schedule)).not.toContain("1号车")
  await db().presence.updateMany({ where: { participationId: busy.id, answer: "LEAVE" }, data: { endedAt: MORNING } })
  expect(await daysAt(schedule)).toContain("07:50 在云溪宾馆乘1号车")
  await db().presence.updateMany({ where: { participationId: busy.id, answer: "LEAVE" }, data: { endedAt: null } })
  expect(await htmlAt(schedule)).toMatch(/<summary[^>]*>销假<.*确认销假/s)
})

test("the deadline of a reply stays when a later version names none", async () => {
  const { eventId, people, organiser } = busy
  await db().notice.updateMany({ where: { eventId }, data: { answerBy: at("2027-01-13", "08:00") } })
  await db().meeting.update({ where: { id: busy.opening }, data: { startsAt: at("2027-01-13", "08:40") } })
  await publishUnchecked(organiser, eventId, at("2027-01-13", "07:31"))
  expect(await textAt(await addressOf(people.赵四))).toMatch(/请回执：[^ ]*（08:00 前）/)
})

test("between events it is still the home, and a revoked standing link is not made again", { tags: "ci" }, async () => {
  setClock(at("2027-06-01", "09:00"))
  expect(await textAt(home)).toMatch(/近期没有会议安排.*我的用车/s)
  const past = /href="([^"]*event=[^"]*)"/.exec(await htmlAt(`${home}?tab=notices`))[1].replace("&amp;", "&")
  expect(await textAt(past)).toContain("第一次全体会议")
  expect(
    await db().knownLink.count({
      where: { linkId: (await db().standingLink.findFirstOrThrow({ where: { personId: busy.personId } })).id },
    }),
  ).toBe(0)
  await db().standingLink.updateMany({ data: { revokedAt: clock.now() } })
  expect((await htmlAt(home)).match(/(?<!<title)>链接无效/g)).toHaveLength(1)
  expect([(await open(home)).status, await addressOf(busy.id)]).toEqual([404, undefined])
})

test("three messages do not fold away a notice that waits for an answer", async () => {
  setClock(MORNING)
  const session = await smallSession("folded")
  await published(session, MORNING)
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: session.people.张三 } })
  for (const noun of ["cars", "suggestions", "replies"]) {
    const words = () => ({ title: noun, body: "", lines: [`${noun}的消息`] })
    await transaction((tx) => tellPersons(tx, { noun, topic: noun, personIds: [personId], words }, MORNING))
  }
  const [shown] = (await htmlAt(await addressOf(session.people.张三))).split("另有")
  expect([shown.match(/的消息/g).length, shown.includes('value="ATTEND"')]).toEqual([3, true])
})
