// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { handMessages } from "@/lib/core/notices/queries/by-hand"
import { groupReminderText } from "@/lib/core/notices/rules/reminder"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { lettersFor } from "@/lib/session/letters/queries"
import { staleParts } from "@/lib/session/letters/rules/draft"
import { draftLetter, editLetter, sendLetter, signLetter } from "@/lib/session/letters/store/letters"
import { callListFor } from "@/lib/session/unit-receipts/queries/calls"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { loadOutdatedParagraph } from "@/lib/workflows/placeholders/queries/outdated-paragraph"
import { loadPlacesKey } from "@/lib/workflows/placeholders/queries/places"
import { loadReminderPreview } from "@/lib/workflows/placeholders/queries/reminder"
import { giveName } from "@/lib/workflows/placeholders/store/give-name"
import { changePlaces } from "@/lib/workflows/unit-table/store/change"
import { freshDatabase } from "@/tests/support/database"
import { chaseTheSilent } from "@/tests/support/reminders"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { holdByUnit } from "@/tests/support/unit-meeting"

freshDatabase()

let office: SmallOffice
beforeAll(async () => {
  office = await smallOffice("县政府办公室", ["周建国", "李明华"])
})

const UNITS = "县财政局主要负责同志\n县教育局主要负责同志\n青山镇2人"
const OWN = "（一）副主任周建国、李明华；\n（二）县财政局、教育局主要负责同志，青山镇2人。"

async function keepParagraph(eventId: string, text: string): Promise<void> {
  const data = { text, placesKey: await loadPlacesKey(db(), { id: eventId, kind: "meeting" }) }
  await db().attendeeParagraph.upsert({ where: { eventId }, create: { ...data, eventId }, update: data })
}

/** Posts what waits for the group, and returns its text. */
async function post(eventId: string, now = MONDAY): Promise<string> {
  const [matter] = (await untoldFor(office.admin, now, eventId)).matters
  const { text } = await groupTextOf(matter)
  accepted(await tickLines(office.admin, { round: matter.round, how: "group", via: "" }, now))
  return text
}

async function loadLetter(eventId: string) {
  const { letters, ground } = await lettersFor(office.admin, eventId)
  return { ...letters[0], stale: staleParts(letters[0], ground) }
}

async function copyReminder(eventId: string): Promise<string> {
  const { event } = await eventFor(office.admin, eventId)
  return groupReminderText(await loadReminderPreview(event, MONDAY, "zh-CN"), wordsFor("zh-CN", "notices"), "zh-CN")
}

async function loadReminded(eventId: string): Promise<string[]> {
  const messages = await handMessages(db(), Prisma.sql`m.kind = 'reminder' AND e.id = ${eventId}`, MONDAY)
  return messages.map(({ name }) => name)
}

it.each([
  [`三、参会人员\n${OWN}`, OWN],
  [null, "副主任周建国、李明华；\n县财政局、县教育局主要负责同志；\n青山镇2人。"],
])("has the same attendees in the letter and the group's text, given the paragraph %j", async (paragraph, expected) => {
  const { eventId, meetingId, announce } = await holdByUnit(office, UNITS)
  if (paragraph) await keepParagraph(eventId, paragraph)
  accepted(await draftLetter(office.admin, { eventId, kind: "meeting", meetingId }))
  expect((await loadLetter(eventId)).people).toBe(expected)
  await announce()
  const text = await post(eventId)
  expect(text).toContain(`参加人员：\n${expected}\n`)
  expect(text.match(/接龙/g)).toHaveLength(1)
  expect(text.match(/主要负责同志|李明华/g)).toHaveLength(2)
})

it("says when the table differs from the paragraph, and outdates a draft once that is rewritten", async () => {
  const { eventId, meetingId, ids } = await holdByUnit(office, UNITS)
  await keepParagraph(eventId, OWN)
  accepted(await draftLetter(office.admin, { eventId, kind: "meeting", meetingId }))
  accepted(await giveName(office.admin, { eventId, participationId: ids[0], text: "马文斌" }, MONDAY))
  expect(await loadOutdatedParagraph(eventId)).toBeNull()
  await office.correct(meetingId, { names: "县审计局 待定" })
  expect(await loadOutdatedParagraph(eventId)).toEqual({ meetingId })
  expect((await loadLetter(eventId)).stale).toEqual([])
  const rewritten = `${OWN}\n（三）县审计局1人。`
  await keepParagraph(eventId, rewritten)
  const { id: letterId, revision, stale } = await loadLetter(eventId)
  expect(stale).toEqual(["people"])
  accepted(await editLetter(office.admin, { eventId, letterId, revision, edit: "refill" }))
  expect(await loadLetter(eventId)).toMatchObject({ people: rewritten, stale: [] })
})

it("a draft follows the meeting's requirements, keeps its own lines, and can be signed on paper", async () => {
  const { eventId, meetingId } = await holdByUnit(office, UNITS)
  await office.correct(meetingId, { note: "请于3月26日12:00前报名" })
  const { letterId } = accepted(await draftLetter(office.admin, { eventId, kind: "meeting", meetingId }))
  const shown = async () => ({ eventId, letterId, revision: (await loadLetter(eventId)).revision })
  const drafted = await loadLetter(eventId)
  const fields = { issuer: "区政府办公室", series: "区政办", requirements: `${drafted.requirements}\n请着正装。` }
  accepted(await editLetter(office.admin, { ...(await shown()), edit: "fields", fields }))
  await office.correct(meetingId, { note: "请于3月27日17:00前报名" })
  const sign = async () => signLetter(office.admin, { ...(await shown()), onPaperBy: "罗建国" }, MONDAY)
  expect((await sign()).refusal.code).toBe("letter_stale")
  accepted(await editLetter(office.admin, { ...(await shown()), edit: "refill" }))
  accepted(await sign())
  const { requirements, signedBy } = await loadLetter(eventId)
  expect(requirements).toMatch(/^1．请于3月27日17:00前报名；.*请着正装。$/s)
  expect([requirements.includes("26日"), signedBy]).toEqual([false, "罗建国"])
})

it("names the units that come for one item below the letter's paragraph", async () => {
  const form = {
    names: UNITS,
    day: "2027-03-29",
    from: "09:00",
    to: "11:00",
    agenda: "学习\n审计（汇报单位：县审计局）",
  }
  const { eventId, meetingId } = await office.hold(form)
  await keepParagraph(eventId, OWN)
  accepted(await draftLetter(office.admin, { eventId, kind: "meeting", meetingId }))
  expect((await loadLetter(eventId)).people).toBe(
    `${OWN}\n县审计局（列席第2项，约09:50到）。\n第2项议题由县审计局汇报。`,
  )
})

it("tells the leaders of a move, and then chases those who owe a reply and each unit once, unless they are unticked", async () => {
  const { eventId, meetingId, ids, announce } = await holdByUnit(office, UNITS)
  await announce()
  await post(eventId)
  accepted(await giveName(office.admin, { eventId, participationId: ids[0], text: "马文斌" }, MONDAY))
  await office.correct(meetingId, { from: "14:00", to: "15:30" })
  expect(await post(eventId)).toMatch(/改在.*通知对象：.*周建国.*县教育局主要负责同志；青山镇2人/s)
  const owing = ["周建国", "李明华", "县教育局", "青山镇"]
  expect((await callListFor(office.admin, eventId, null, MONDAY)).rows.map(({ name }) => name)).toEqual(owing)
  const later = new Date(MONDAY.getTime() + 3_600_000)
  const leader = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "周建国" } } })
  expect(accepted(await remindOpen(office.admin, eventId, null, later, [leader.id]))).toMatchObject({ byPhone: 3 })
  expect(await loadReminded(eventId)).toEqual(owing.slice(1))
  const copied = await copyReminder(eventId)
  expect(copied).toMatch(/14:00.*第二会议室.*回执：周建国、李明华。.*2 个单位.*：县教育局、青山镇（2 人）。/s)
  const posted = await post(eventId, later)
  expect(posted).toMatch(/以下同志的回执：李明华。.*请以下单位.*：县教育局主要负责同志；青山镇2人。/s)
  expect(copied + posted).not.toMatch(/马文斌|财政局/)
})

it("sends the reminders before a deadline to everybody who owes a reply", async () => {
  const { eventId, announce } = await holdByUnit(office, "白沙镇2人")
  await announce()
  const answerBy = new Date("2027-03-05T01:00:00Z")
  await db().notice.updateMany({ where: { eventId }, data: { answerBy } })
  await chaseTheSilent(new Date(answerBy.getTime() - 60_000))
  expect(await loadReminded(eventId)).toEqual(["周建国", "李明华", "白沙镇"])
})

it("does not chase a unit that has asked for leave", async () => {
  const { eventId, ids, announce } = await holdByUnit(office, UNITS)
  await announce()
  const by = { saidAt: MONDAY, saidById: "", saidByName: "" }
  await db().presence.create({ data: { ...by, participationId: ids[0], answer: "LEAVE", decision: "PENDING" } })
  expect(await copyReminder(eventId)).toContain("：县教育局、青山镇（2 人）。")
})

it("has one deadline for names, which the letter, the text after a move and the reminder each say once", async () => {
  const { eventId, meetingId, announce } = await holdByUnit(office, UNITS)
  await office.correct(meetingId, { note: "请各单位于3月2日12:00前报名。8:50前入场完毕。" })
  await announce()
  await post(eventId)
  const remind = async () => copyReminder(eventId)
  expect(await remind()).toMatch(/请于 3月2日 周二 12:00 前报送/)
  const { letterId } = accepted(await draftLetter(office.admin, { eventId, kind: "meeting", meetingId }))
  expect(await loadLetter(eventId)).toMatchObject({ answerBy: "2027-03-02T12:00", annexes: ["receipt"] })
  const shown = async () => ({ eventId, letterId, revision: (await loadLetter(eventId)).revision })
  accepted(await editLetter(office.admin, { ...(await shown()), edit: "fields", fields: { series: "县政办" } }))
  accepted(await signLetter(office.admin, { ...(await shown()), onPaperBy: "罗建国" }, MONDAY))
  accepted(await sendLetter(office.admin, await shown(), MONDAY))
  await office.correct(meetingId, { day: "2027-04-12", note: "请各单位于4月9日17:00前报名。" })
  const text = await post(eventId)
  expect(text.match(/4月9日|3月2日/g)).toEqual(["4月9日"])
  expect(await remind()).toMatch(/请于 4月9日 周五 17:00 前报送/)
})

it("names a unit on leave among those whom a move concerns, and calls no moved meeting unchanged", async () => {
  const { eventId, meetingId, ids, announce } = await holdByUnit(office, UNITS)
  const change = async (kind: "leave" | "attend") => {
    const changes = [{ kind, id: ids[0], was: "马文斌", reason: "" }]
    accepted(await editPlan(changePlaces)(office.admin, { eventId, changes }, MONDAY))
  }
  await announce()
  await post(eventId)
  accepted(await giveName(office.admin, { eventId, participationId: ids[0], text: "马文斌" }, MONDAY))
  await change("leave")
  await office.correct(meetingId, { day: "2027-04-13" })
  expect.soft(await post(eventId)).toMatch(/通知对象：.*县财政局/)
  await office.correct(meetingId, { note: "请带笔记本" })
  expect.soft(await post(eventId)).not.toMatch(/原定4月13日|如期/)
  await change("attend")
  const { matters } = await untoldFor(office.admin, MONDAY, eventId)
  const { words } = matters.flatMap(({ open }) => open).find(({ name }) => name === "马文斌")
  expect([words.body.includes("4月13日"), words.body.includes("如期")]).toEqual([true, false])
})

it("gives the first date in a letter that puts a meeting off, and takes a missing series at the signing", async () => {
  const { eventId, meetingId } = await office.hold({ names: UNITS, day: "2027-04-14" })
  await db().letter.deleteMany()
  const { letterId } = accepted(await draftLetter(office.admin, { eventId, kind: "postponed", meetingId }))
  expect.soft((await loadLetter(eventId)).changes).toMatch(/^原定于2027年4月14日.*另行通知。$/)
  const shown = async () => ({ eventId, letterId, revision: (await loadLetter(eventId)).revision })
  accepted(await editLetter(office.admin, { ...(await shown()), edit: "fields", fields: { reason: "防汛" } }))
  accepted(await signLetter(office.admin, { ...(await shown()), onPaperBy: "罗建国", series: "县府办" }, MONDAY))
  expect(await loadLetter(eventId)).toMatchObject({ series: "县府办", number: "县府办〔2027〕1号" })
})
