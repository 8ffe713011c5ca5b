// @module-tag long
import { expect, onTestFinished, test } from "vitest"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventFor } from "@/lib/core/events/queries/access"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { db, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { plannedChain } from "@/lib/session/unit-receipts/queries/chain"
import { importChain } from "@/lib/session/unit-receipts/store/chain"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { loadQuietlyReseated } from "@/lib/workflows/by-hand/queries/unheard-seats"
import { sayTo, unitTexts } from "@/lib/workflows/by-hand/rules/texts"
import { tickInput } from "@/lib/workflows/by-hand/schema"
import { copySharedText, tickLines, untickLines } from "@/lib/workflows/by-hand/store/tick"
import { tellLines } from "@/lib/workflows/publishing/store/tell-lines"
import { freshDatabase } from "@/tests/support/database"
import { addBus, move, session, when } from "../coverage/ground"
import { ontoRostrum } from "../coverage/steps"
import { later } from "../late-change/desk"
import { adoptBeds, adoptBuses, prepared } from "../publishing/arranged-session"
import { accepted, published } from "../publishing/flow"

freshDatabase({ forEachTest: true })

const t = wordsFor("zh-CN", "byHand")

/** A published session without a channel, in which two deputies ride a bus. `isPosted`: its first notice went to the group. */
async function announced(isPosted = true) {
  const s = await session()
  await db().person.updateMany({ data: { email: "" } })
  await addBus(s, ["王伟", "张三"])
  await published(s)
  let minutes = 0
  const now = () => later(++minutes)
  const waiting = async () => (await untoldFor(s.organiser, now(), s.eventId)).matters[0]
  const tick = async (input: object = { how: "group" }) => {
    const { round } = await waiting()
    accepted(await tickLines(s.organiser, tickInput.parse({ round, ...input }), now()))
    return round
  }
  const moveTo = async (time: string) => {
    await move(s, s.opening, "2027-01-13", time)
    await published(s, now())
  }
  const textTo = async (name: string) =>
    ((await waiting())?.open ?? [])
      .filter((line) => line.name === name)
      .map((line) => sayTo(line, t))
      .join()
  const print = async (input: object) =>
    accepted(await printDocument(s.organiser, s.eventId, documentInput.parse(input), when))
  const versionOf = async (name: string) =>
    (await receiptRows(db(), s.eventId, null, false, [s.people[name]]))[0].noticeVersion
  if (isPosted) {
    await tick()
    for (const { participationId } of (await waiting())?.open ?? []) await tick({ participationId, how: "direct" })
  }
  return { s, now, waiting, tick, moveTo, textTo, print, versionOf }
}

test("a moved meeting and its buses are one text in a clerk's words, which one tick settles", async () => {
  const { waiting, tick, moveTo } = await announced()
  await moveTo("09:15")
  await moveTo("09:30")
  const { text } = await groupTextOf(await waiting())
  expect(text).toMatch(/1月13日第一次全体会议由8:30推迟至9:30，地点不变。班车发车时间改为8:45，返程时间改为11:40。$/)
  expect(text).not.toMatch(/王伟|座位|→|版|接龙|9:15/)
  await tick()
  expect(await waiting()).toBeUndefined()
})

test("replies in a chain leave what the group's text does not say", async () => {
  const { s, now, waiting } = await announced(false)
  const matter = await waiting()
  const { covers } = await groupTextOf(matter)
  const withPrivatePart = matter.open.filter((line) => !covers.includes(line)).map(({ name }) => name)
  expect(withPrivatePart).not.toEqual([])
  accepted(await copySharedText(s.organiser, { round: matter.round }, now()))
  const bytes = Buffer.from(matter.open.map(({ name }, at) => `${at + 1}. ${name} 参加`).join("\n"))
  const input = { eventId: s.eventId, noticeId: null, file: { name: "接龙.txt", bytes }, answers: {} }
  const { digest } = accepted(await plannedChain(db(), s.organiser, input)).preview
  accepted(await importChain(s.organiser, { ...input, digest }, now()))
  expect((await waiting()).open.map(({ name }) => name)).toEqual(withPrivatePart)
})

test("whoever has missed the first notice gets it with today's facts, and no changes", async () => {
  const { s, waiting, moveTo, textTo } = await announced(false)
  await ontoRostrum(s)
  await moveTo("09:30")
  const own = await textTo("王伟")
  expect(own.match(/座位/g)).toHaveLength(1)
  for (const text of [own, (await groupTextOf(await waiting())).text]) {
    expect(text).toMatch(/开幕：1月13日\s周三\s09:30，/)
    expect(text).not.toMatch(/推迟|改为|8:30/)
  }
})

test.each([false, true])(
  "a tick settles what was copied, and not a later change (by selection: %s)",
  async (isSelection) => {
    const { s, now, waiting, tick, moveTo, textTo } = await announced()
    await moveTo("09:00")
    const { round } = await waiting()
    const copy = async () => accepted(await copySharedText(s.organiser, { round, isSelection }, now()))
    if (!isSelection) await copy()
    await moveTo("09:30")
    // The page still shows the older text.
    if (isSelection) await copy()
    expect(await textTo("赵四")).toMatch(/9:30.*请以本通知为准/)
    await tick()
    expect(await textTo("赵四")).toContain("由9:00推迟至9:30")
  },
)

test.each([false, true])("a reversed move is news only if its picture was downloaded (%s)", async (isDownloaded) => {
  const { moveTo, textTo, print, versionOf } = await announced()
  await moveTo("09:30")
  if (isDownloaded) await print({ kind: "schedule-picture", format: "png" })
  await moveTo("08:30")
  expect(await textTo("赵四")).toMatch(isDownloaded ? /8:30.*请以本通知为准/ : /^$/)
  expect(await versionOf("赵四")).toBe(isDownloaded ? 3 : 1)
})

test("after slips a new seat is told beside the group's text, and each tick and its undo keep to their part", async () => {
  const { s, now, tick, moveTo, textTo, print } = await announced()
  await print({ kind: "slips" })
  await ontoRostrum(s)
  await moveTo("09:30")
  const left = async () => (await textTo("王伟")).match(/推迟|座位/g)?.sort() ?? []
  const participationId = s.people.王伟
  const beside = { participationId, how: "direct", isBesideGroup: true }
  const round = await tick(beside)
  expect(await left()).toEqual(["推迟"])
  accepted(await untickLines(s.organiser, { round, participationId }, now()))
  await tick()
  expect(await left()).toEqual(["座位"])
  expect(accepted(await untickLines(s.organiser, { round }, now()))).toEqual({ count: 4 })
  expect(await left()).toEqual(["座位", "推迟"])
  await tick()
  await tick(beside)
  expect(await left()).toEqual([])
  accepted(await untickLines(s.organiser, { round }, now()))
  expect(await left()).toEqual(["推迟"])
})

test("new seats can still go through a liaison after the group's text", async () => {
  const { s, waiting, tick, moveTo, print } = await announced()
  await print({ kind: "slips" })
  await ontoRostrum(s)
  await db().seatAssignment.updateMany({ where: { participationId: s.people.赵四 }, data: { seatId: "0/1/3" } })
  await moveTo("09:30")
  await tick()
  const matter = await waiting()
  const [unit] = unitTexts({ ...matter, open: matter.open.map((line) => ({ ...line, groupName: "一团" })) }, t)
  for (const name of ["王伟", "赵四"]) expect(unit.text).toMatch(new RegExp(`${name}：.*座`))
})

test("a seat that somebody never heard of is no news, on the list or in the receipts", async () => {
  const { s, now, waiting, versionOf } = await announced()
  await ontoRostrum(s)
  await published(s, now())
  expect([await waiting(), await versionOf("王伟"), await loadQuietlyReseated(s.eventId)]).toEqual([
    undefined,
    1,
    ["王伟"],
  ])
})

test("nobody is to be told of their own change", async () => {
  const { s, moveTo, textTo, versionOf } = await announced()
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: s.people.赵四 } })
  await db().user.update({ where: { id: s.organiser.id }, data: { personId } })
  await moveTo("09:30")
  expect([await textTo("赵四"), await versionOf("赵四"), await versionOf("王伟")]).toEqual(["", 1, 2])
})

test("the first texts have the programme and what is shared, and only a liaison's has rooms and buses", async () => {
  const s = await prepared()
  onTestFinished(() => s.now.mockRestore())
  await db().person.updateMany({ data: { email: "" } })
  await adoptBeds(s)
  await adoptBuses(s)
  await published(s)
  const [matter] = (await untoldFor(s.organiser, later(1), s.eventId)).matters
  const { text } = await groupTextOf(matter)
  const [unit] = unitTexts({ ...matter, open: matter.open.map((line) => ({ ...line, groupName: "一团" })) }, t)
  const shared = ["08:30 · 第一次全体会议", "住宿：云溪宾馆，1月12日", "7:50发车", "午餐：1月13日 12:00 食堂"]
  for (const part of shared) for (const whole of [text, unit.text]) expect(whole.split(part), part).toHaveLength(2)
  expect(text).not.toMatch(/王伟|号车|宾馆 30/)
  expect(unit.text).toMatch(/王伟.*：.*云溪宾馆 30\d/)
  expect(unit.text).toMatch(/乘\d号车/)
  expect(unit.text).not.toContain("您的")
  expect(matter.open[0].news.opening.hasPersonalPart).toBe(true)
  const { round } = matter
  accepted(await tickLines(s.organiser, tickInput.parse({ round, how: "group" }), later(2)))
  const repeat = { round, unit: matter.open.find(({ name }) => name === "王伟").groupName, isRepeat: true }
  expect(accepted(await copySharedText(s.organiser, repeat, later(3)))).toMatch(/云溪宾馆 30\d/)
})

test.each([true, false])(
  "the group's text does not tell a chair or bus leader of their role (posted first: %s)",
  async (isPostedFirst) => {
    const { s, now, waiting, tick, textTo } = await announced(false)
    await db().bus.updateMany({ data: { leaderId: s.people.张三 } })
    accepted(await copySharedText(s.organiser, { round: (await waiting()).round }, now()))
    if (isPostedFirst) await tick()
    expect((await textTo("李龚")).match(/由您主持/g)).toHaveLength(1)
    expect(await textTo("张三")).toContain("1号车")
    for (const name of ["李龚", "张三"])
      await tick({ participationId: s.people[name], how: "direct", isBesideGroup: true })
    if (!isPostedFirst) await tick()
    expect(await waiting()).toBeUndefined()
  },
)

test.each([true, false])(
  "a group's tick counts after all of the newest round were told singly (copied: %s)",
  async (isCopied) => {
    const { s, now, waiting, tick, moveTo, textTo } = await announced()
    await moveTo("09:30")
    const { event } = await eventFor(s.organiser, s.eventId)
    const { open } = await waiting()
    const id = Object.values(s.people).find((other) => open.every((line) => line.participationId !== other))
    const lines = [{ id, words: wordsOf("notices")((say) => say("meeting.onTime")) }]
    await transaction((tx) => tellLines({ tx, actor: s.organiser, event, now: now() }, "change", lines))
    const { round } = await waiting()
    if (isCopied) accepted(await copySharedText(s.organiser, { round }, now()))
    await tick({ participationId: id, how: "direct" })
    await tick({ round, how: "group" })
    expect(await waiting()).toBeUndefined()

    await moveTo("09:00")
    accepted(await copySharedText(s.organiser, { round: (await waiting()).round }, now()))
    const stale = await tickLines(s.organiser, tickInput.parse({ round, how: "group" }), now())
    expect(stale).toMatchObject({ refusal: { code: "line_gone" } })
    expect(await textTo("赵四")).toContain("9:00")
  },
)

test("guests without a delegation keep their unit's text, with the chair in it, after the group's tick", async () => {
  const { s, now, tick } = await announced(false)
  await db().participation.updateMany({ data: { groupId: null } })
  await db().person.updateMany({ data: { unit: "县政协" } })
  const repeat = { round: await tick(), unit: "县政协", isRepeat: true }
  expect(accepted(await copySharedText(s.organiser, repeat, now()))).toMatch(/李龚：.*\d排\d座/)
})
