import { beforeEach, expect, it } from "vitest"
import { acknowledgeVersion, delegateByToken, noteLinksOpened } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { noticeBoard } from "@/lib/core/notices/queries/notices"
import { reachedIn, receiptsFor, receiptTallies } from "@/lib/core/notices/queries/receipts"
import { shownReach } from "@/lib/core/notices/rules/reach"
import { groupReminderText, reminderWords } from "@/lib/core/notices/rules/reminder"
import { sumOf } from "@/lib/core/notices/rules/tally"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { markPublishedRead, markRead } from "@/lib/core/notices/store/read"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { answerFields } from "@/lib/core/presence/schema"
import { type Mail, transportOf } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { readTables } from "@/lib/platform/xlsx"
import { linksInput } from "@/lib/session/documents/schema/links"
import { handOutLinks } from "@/lib/session/documents/store/links"
import { sendLetter } from "@/lib/session/letters/store/letters"
import { attachingLetters } from "@/lib/session/letters/store/pdf"
import { loadReminderPreview } from "@/lib/workflows/placeholders/queries/reminder"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { letterAsShown, signedLetter } from "./signed-letter"

freshDatabase()
filesAgree()

let session: SmallSession
let count = 0
beforeEach(async () => {
  await db().outboxMessage.deleteMany()
  session = await smallSession(`r${count++}`)
  // Pages are opened by the real clock.
  await published(session, new Date())
})

async function reached(): Promise<Record<string, string>> {
  const rows = (await receiptsFor(session.organiser, session.eventId, null)) ?? []
  return Object.fromEntries(rows.map(({ name, reach }) => [name, reach]))
}
const send = (sent: boolean) =>
  drainOutbox(() => NOW, {
    send: async () =>
      sent ? { sent } : { sent, fault: "message" as const, permanent: true, reason: "550 no such user" },
    close: () => undefined,
  })

it("nobody counts as reached because a version was published, or a mail is waiting or failed", async () => {
  const nobody = { 李龚: "none", 王伟: "none", 张三: "none", 赵四: "none", 周海燕: "none" }
  expect(await reached()).toEqual(nobody)
  await send(false)
  expect(await reached()).toEqual(nobody)
  expect((await noticeBoard(session.organiser, session.eventId))?.notices).toMatchObject([
    { recipients: 5, unreached: 5 },
  ])
})

it("a mail that left, a page that was opened, and an answer by telephone count, each as what it is", async () => {
  await send(true)
  const [link] = accepted(await linkTokensFor(session.organiser, session.eventId, [session.people.王伟 ?? ""]))
  await noteLinksOpened([link.path.slice(3)], new Date())
  const rows = (await receiptsFor(session.organiser, session.eventId, null)) ?? []
  const copy = rows.find(({ name }) => name === "赵四")?.recipientId ?? ""
  accepted(await enterAnswer(session.second, copy, answerFields.parse({ answer: "ATTEND" }), NOW))
  expect(await reached()).toEqual({ 李龚: "mailed", 王伟: "seen", 张三: "mailed", 赵四: "seen", 周海燕: "none" })
  await db().outboxMessage.deleteMany()
  expect(await reached(), "after the outbox has forgotten").toMatchObject({ 李龚: "mailed" })
  expect((await noticeBoard(session.organiser, session.eventId))?.notices).toMatchObject([{ unreached: 1 }])
})

it("links are handed out to those not reached, by who may, with a record that holds none", async () => {
  await send(true)
  const take = (actor: SmallSession["organiser"], input: object) =>
    handOutLinks(actor, session.eventId, linksInput.parse(input), { now: NOW, locale: "zh-CN" })
  const sheet = accepted(await take(session.organiser, { format: "xlsx" }))
  const read = await readTables({ name: "links.xlsx", bytes: sheet.bytes })
  const rows = accepted(read).flatMap(({ sheet, rows }) => rows.slice(1).map((row) => [sheet, row[0], row[3]]))
  expect(rows).toMatchObject([
    ["城关镇代表团", "王伟", expect.stringMatching(/\/p\/[\w-]{43}$/)],
    ["南坪镇代表团", "赵四", expect.any(String)],
    ["未编入代表团", "周海燕", expect.any(String)],
  ])
  const address = String(rows[0]?.[2]).split("/p/")[1] ?? ""
  expect(await delegateByToken(address)).toMatchObject({ participationId: session.people.王伟 })
  const pdf = accepted(await take(session.organiser, { who: "all" }))
  expect(pdf.bytes.subarray(0, 5).toString()).toBe("%PDF-")
  const records = await db().auditEntry.findMany({ where: { eventId: session.eventId, action: "notice.links" } })
  expect(records.map(({ after }) => after)).toMatchObject([{ people: 3 }, { people: 5 }])
  expect(
    JSON.stringify(await db().auditEntry.findMany(), (_, value) => (typeof value === "bigint" ? "" : value)),
  ).not.toContain(address)
  for (const [actor, code] of [
    [session.checker, "not_allowed"],
    [session.clerk, "not_allowed"],
    [session.outsider, "no_such_event"],
  ] as const)
    expect(codeOf(await take(actor, {}))).toBe(code)
})

it("the links of namesakes in one delegation say whose they are", async () => {
  for (const [name, unit] of [
    ["李龚", "农业局"],
    ["王伟", "卫生院"],
  ] as const)
    await db().participation.update({
      where: { id: session.people[name] },
      data: { person: { update: { name: "王伟", unit } } },
    })
  await send(true)
  const input = linksInput.parse({ format: "xlsx", who: "all" })
  const { bytes } = accepted(
    await handOutLinks(session.organiser, session.eventId, input, { now: NOW, locale: "zh-CN" }),
  )
  const [first] = accepted(await readTables({ name: "links.xlsx", bytes }))
  expect(
    first?.rows
      .slice(1)
      .map(([name]) => name)
      .sort(),
  ).toEqual(["王伟（农业局）", "王伟（卫生院）"])
})

const receipts = async () => (await receiptsFor(session.organiser, session.eventId, null)) ?? []
async function mails(): Promise<Mail[]> {
  const left: Mail[] = []
  const transport = transportOf(async (mail) => `${left.push(mail)}`)
  await drainOutbox(() => NOW, attachingLetters(transport))
  return left
}

it("已知悉 is for those who pressed it or answered, and not for those who only opened the notice", async () => {
  const copyOf = async (who: string) => (await receipts()).find(({ name }) => name === who)?.recipientId ?? ""
  const openedAt = new Date()
  for (const name of ["王伟", "张三"]) {
    const [link] = accepted(await linkTokensFor(session.organiser, session.eventId, [session.people[name] ?? ""]))
    const delegate = await delegateByToken(link?.path.slice(3) ?? "")
    if (!delegate) throw new Error("no link")
    await noteLinksOpened([link.path.slice(3)], openedAt)
    if (name === "王伟") await markRead(delegate, await copyOf(name), NOW)
    else await Promise.all([acknowledgeVersion(delegate, 1), markPublishedRead(delegate, 1, NOW)])
  }
  accepted(await enterAnswer(session.second, await copyOf("赵四"), answerFields.parse({ answer: "ATTEND" }), NOW))
  expect((await receipts()).find(({ name }) => name === "王伟")).toMatchObject({ openedAt })
  const shown = Object.fromEntries((await receipts()).map((row) => [row.name, shownReach(row)]))
  expect(shown).toEqual({ 李龚: "none", 王伟: "viewed", 张三: "seen", 赵四: "seen", 周海燕: "none" })
  expect([...(await reachedIn(db(), session.eventId)).values()].sort()).toEqual([false, false, true, true, true])
})

it("leave for the days of all meetings is an answer, and leave for fewer is none", async () => {
  const { eventId, people } = session
  const leave = (name: string, from: string) =>
    db().presence.create({
      data: {
        participationId: people[name],
        answer: "LEAVE",
        reason: "住院",
        decision: "APPROVED",
        decidedAt: NOW,
        saidAt: NOW,
        saidById: session.organiser.id,
        saidByName: session.organiser.name,
        from: new Date(from),
        to: new Date("2027-02-01"),
      },
    })
  const { _min } = await db().meeting.aggregate({ where: { eventId }, _min: { startsAt: true } })
  await leave("王伟", "2027-01-01")
  await leave("张三", new Date(+_min.startsAt + 60_000).toISOString())
  const standing = Object.fromEntries((await receipts()).map((row) => [row.name, row.standing]))
  expect(standing).toMatchObject({ 王伟: "onLeave", 张三: "unanswered" })
  expect(sumOf(await receiptTallies(eventId))).toMatchObject({ total: 5, away: 1, open: 4 })
})

it("the first mail says when and where, a reminder says what was shown, and a letter's mail carries its PDF", async () => {
  const first = (await mails()).find(({ text }) => text.startsWith("李龚"))
  expect(first?.text).toMatch(
    /第二次会议即将召开。开幕：1月13日 周三 08:30，.*大礼堂。.*\s+2027年1月13日 周三 08:30 开始\n.*大礼堂，中山路1号\n/,
  )
  const { event } = await eventFor(session.organiser, session.eventId)
  const t = wordsFor("zh-CN", "notices")
  const preview = await loadReminderPreview(event, NOW, "zh-CN")
  expect(preview.owing).toHaveLength(5)
  expect(preview.owing.map(({ name }) => name)).toContain("周海燕")
  const shown = reminderWords(preview.event, false, t)
  expect(shown.title).toBe("请回执：县人大二次会议")
  const namesakes = [
    { participationId: "a", name: "王建军", groupName: "", unit: "县水利局", standing: "unanswered" },
    { participationId: "b", name: "王建军", groupName: "", unit: "县财政局", standing: "attends" },
  ] as const
  const named = await loadReminderPreview(event, NOW, "zh-CN", { noticeId: null, title: null, receipts: namesakes })
  expect(named.owing).toMatchObject([{ name: "王建军（县水利局）" }])
  expect(groupReminderText(named, t, "zh-CN")).toContain("王建军（县水利局）")
  accepted(await remindOpen(session.organiser, session.eventId, null, NOW))
  expect((await mails()).map(({ text }) => text.includes(shown.body))).toEqual([true, true])
  const letter = await letterAsShown(session, await signedLetter(session, []))
  accepted(await sendLetter(session.organiser, letter, NOW))
  const attached = (await mails()).map(({ attachment }) => attachment)
  expect(new Set(attached.map((file) => file?.content.subarray(0, 4).toString()))).toEqual(new Set(["%PDF"]))
  expect(attached[0]?.filename).toMatch(/的通知\.pdf$/)
})
