import { beforeAll, expect, it } from "vitest"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { chooseDelegateLanguage, chooseUserLanguage } from "@/lib/core/accounts/store/language"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { inboxOf } from "@/lib/core/notices/queries/inbox"
import { audience, noticeInput } from "@/lib/core/notices/schema"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { sendNotice } from "@/lib/core/notices/store/send"
import { db } from "@/lib/platform/db"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { book, room, user } from "@/tests/store/schedule/bookings/stage"
import { accepted, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

type Mail = { to: string; subject: string; text: string }
/** The mails of a kind, by the part of the address before the @. */
async function mails(kind: string): Promise<Record<string, Mail>> {
  const rows = await db().outboxMessage.findMany({ where: { kind }, orderBy: { createdAt: "asc" } })
  return Object.fromEntries(rows.map(({ payload }) => [(payload as Mail).to.split("@")[0], payload as Mail]))
}

const idOf = (session: SmallSession, name: string): string => session.people[name] ?? ""

async function pageOf(session: SmallSession, name: string) {
  const [link] = accepted(await linkTokensFor(session.organiser, session.eventId, [idOf(session, name)]))
  const delegate = await delegateByToken(link?.path.slice(3) ?? "")
  if (!delegate) throw new Error(name)
  return delegate
}

let session: SmallSession
beforeAll(async () => {
  session = await smallSession("l")
})

it("two people get the same notice, each in the language they chose on their page", async () => {
  expect((await pageOf(session, "李龚")).language).toBe("zh-CN")
  await chooseDelegateLanguage(await pageOf(session, "李龚"), "en")
  await published(session)
  const first = await mails("notice")
  expect(first.ligong?.subject).toContain("Notice of meeting: ")
  expect(first.zhangsan?.subject).toContain("会议通知：")
})

it("a fresh link keeps the language, and changes are told in it", async () => {
  expect((await pageOf(session, "李龚")).language).toBe("en")
  await db().meeting.update({ where: { id: session.opening }, data: { note: "带笔" } })
  await published(session, new Date(NOW.getTime() + 60_000))
  const second = await mails("notice")
  expect(second.ligong?.text).toMatch(/· Please note for .*: 带笔/)
  expect(second.zhangsan?.text).toMatch(/· 1月13日.*：带笔/)
})

it("reminders follow the reader", async () => {
  await remindOpen(session.organiser, session.eventId, null, NOW)
  const reminders = await mails("reminder")
  expect(reminders.ligong?.text).toContain("your answer to “县人大二次会议”")
  expect(reminders.zhangsan?.text).toContain("对“县人大二次会议”的回执")
})

it("what a person wrote stays as written, what the program wrote follows the reader of the page", async () => {
  const input = {
    eventId: session.eventId,
    title: "请带笔",
    body: "会上签名。",
    audience: audience.parse({ everybody: true }),
  }
  accepted(await sendNotice(session.organiser, noticeInput.parse(input), new Date(NOW.getTime() + 120_000)))
  const written = await mails("notice")
  expect([written.ligong?.subject, written.zhangsan?.subject].every((subject) => subject?.includes("请带笔"))).toBe(
    true,
  )

  const li = await pageOf(session, "李龚")
  const titles = async (locale: "en" | "zh-CN") => (await inboxOf(li, locale)).map(({ title }) => title)
  expect(await titles("en")).toEqual([
    ...["请带笔", "The programme has changed (version 2)", "The programme is published (version 1)"],
  ])
  expect(await titles("zh-CN")).toEqual(["请带笔", "会议安排变更通知（第 2 版）", "会议安排已发布（第 1 版）"])
  const notices = await db().notice.findMany({ where: { versionId: { not: null } }, orderBy: { createdAt: "asc" } })
  expect(notices.map(({ title }) => title)).toEqual(["会议安排已发布（第 1 版）", "会议安排变更通知（第 2 版）"])
})

it("a person's calendar is in the language they chose", async () => {
  const personOf = async (name: string) =>
    (await db().participation.findUniqueOrThrow({ where: { id: idOf(session, name) } })).personId
  expect((await personFeed(await personOf("李龚")))?.language).toBe("en")
  expect((await personFeed(await personOf("张三")))?.language).toBe("zh-CN")
})

it("users read of bookings in the language they work in, also that a title is withheld", async () => {
  const english = await user("ORGANISER", { email: "english@example.cn" })
  await user("ORGANISER", { email: "chinese@example.cn" })
  await chooseUserLanguage(english.id, "en")
  const roomId = await room()
  await db().room.update({ where: { id: roomId }, data: { needsApproval: true } })
  await book(await user("CLERK"), roomId, "人事酝酿", "09:00-10:00", { confidential: true })
  const told = await mails("booking")
  expect(told.english?.text).toContain("for “Confidential matter”. Please answer")
  expect(told.chinese?.text).toContain("保密事项")
})
