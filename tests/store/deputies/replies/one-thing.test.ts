import { beforeAll, expect, test } from "vitest"
import { saveUnit } from "@/lib/core/directory/store/units"
import { waiting } from "@/lib/deputies/replies/queries/waiting"
import { stateOf } from "@/lib/deputies/replies/rules/state"
import type { SignerActor, UnitActor } from "@/lib/deputies/replies/schema/handling"
import { chaseInput, reportInput } from "@/lib/deputies/replies/schema/inputs"
import { chaseUnit, passOnPart } from "@/lib/deputies/replies/store/chase"
import { closeAccepted, closePart, reopenPart } from "@/lib/deputies/replies/store/close"
import { printReply } from "@/lib/deputies/replies/store/papers"
import { reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { circularOf } from "@/lib/follow-up/follow-up/queries/circulars"
import { ownCount } from "@/lib/follow-up/follow-up/queries/own"
import { ledgerFor, ledgerPage } from "@/lib/follow-up/follow-up/queries/pages"
import { search } from "@/lib/follow-up/follow-up/queries/search"
import { waiting as followUpWaiting } from "@/lib/follow-up/follow-up/queries/waiting"
import { moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { moveItem } from "@/lib/follow-up/follow-up/store/items"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { chaseItems } from "@/tests/support/reminders"
import { makeUser } from "@/tests/support/users"
import { deputy, followUpOf, handed, on, partOf, rated, reply, unitLink } from "./office"

freshDatabase()

let desk: UserActor
let wang: SignerActor
let li: SignerActor
let roads: UnitActor
let finance: UnitActor

const ALONE = { name: "交通局", part: "alone" } as const
const LED = [
  { name: "交通局", part: "lead" },
  { name: "财政局", part: "assisting" },
] as const
const asked = (day: string) =>
  ({ actor: desk, now: on(day), locale: "zh-CN", zone: "Asia/Shanghai", personId: null, events: new Map() }) as const
const codesOn = async (day: string) => (await waiting(asked(day))).map(({ code }) => code)

beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
  for (const name of ["交通局", "财政局"])
    accepted(await saveUnit(desk, { before: "", name, shortName: "", liaisonIds: [] }))
  wang = await deputy(desk, "王伟", "13900000001")
  li = await deputy(desk, "李娜", "13900000002")
  const liaison = await deputy(desk, "周联", "13900000003")
  await db().unit.update({ where: { name: "交通局" }, data: { liaisonId: liaison.personId } })
  roads = await unitLink(desk, "交通局")
  finance = await unitLink(desk, "财政局")
})

test("a suggestion that is handed over stands nowhere under 督办, and is chased in its own words", async () => {
  await handed(desk, [wang], ALONE)
  const now = on("2026-06-15")
  const page = (q: string) => ledgerPage(desk, { view: "open", order: "due", q, page: 1 }, now)
  expect({
    listed: (await page("")).list.total,
    found: (await page("建议")).list.total,
    ledger: (await ledgerFor(desk, "", now)).lines.length,
    searched: (await search({ actor: desk, locale: "zh-CN", best: (all) => all })).length,
    today: (await followUpWaiting(asked("2026-06-15"))).length,
    ofUnit: await ownCount({ personId: null, unitIds: [roads.unitId] }),
  }).toEqual({ listed: 0, found: 0, ledger: 0, searched: 0, today: 0, ofUnit: null })
  expect(await codesOn("2026-06-15")).toEqual(["replies_overdue"])

  const told = async (day: string) => {
    await db().outboxMessage.deleteMany()
    await chaseItems(on(day))
    return JSON.stringify((await db().outboxMessage.findMany()).map(({ payload }) => payload))
  }
  expect(await told("2026-03-10")).toMatch(/第\d+号.*办理期限6月10日/)
  // Nobody has to accept it.
  expect(await told("2026-03-20")).toBe("[]")
  const late = await told("2026-06-15")
  expect(late).toContain("已过办理期限")
  expect(late).not.toMatch(/督|红牌/)
})

test("a circular that has counted suggestions keeps its figures", async () => {
  const words = { title: "通报", addressee: "", opening: "", remarks: "", demands: "", issuedAt: on("2026-03-31") }
  const counted = async (countsSuggestions: boolean) => {
    await db().followUpCircular.create({ data: { ...words, month: "2026-03", day: "2026-03-31", countsSuggestions } })
    const { ledger } = await circularOf("2026-03", on("2026-04-01"))
    await db().followUpCircular.deleteMany()
    return ledger.lines.map(({ lamp }) => lamp?.why)
  }
  expect([await counted(true), await counted(false)]).toEqual([["unaccepted"], []])
})

test("a lead unit replies without an opinion only when it says so", async () => {
  const [lead, assisting] = await handed(desk, [wang], ...LED)
  for (const by of [roads, desk])
    expect(await reply(by, lead, "2026-04-01")).toMatchObject({
      refusal: { code: "reply_opinions_missing", names: ["财政局"] },
    })
  accepted(await reply(roads, lead, "2026-04-01", { withoutOpinions: "on" }))
  expect(stateOf(await partOf(assisting))).toBe("moot")
})

test("merged suggestions get one text and a letter each, and only the dissatisfied a second", async () => {
  const [first, helping] = await handed(desk, [wang], ...LED)
  const [second] = await handed(desk, [li], ...LED)
  const [main, merged] = [(await partOf(first)).item, (await partOf(second)).item]
  await db().suggestion.update({ where: { id: merged.id }, data: { mergedIntoId: main.id } })
  const texts = async () =>
    [await partOf(first), await partOf(second)].map(({ replies }) => replies.map(({ text }) => text))
  accepted(await reply(finance, helping, "2026-04-01", { text: "资金已安排。" }))
  const form = {
    replyId: newId(),
    text: `王伟代表：\n您提出的《${main.title}》收悉。现答复如下：\n已列入计划。`,
    number: "交函1号",
    numbers: { [second]: "交函2号" },
    promise: "修路",
    promisedBy: "2026-10-30",
  }
  for (const _ of ["sent", "sent again"]) accepted(await reply(roads, first, "2026-04-02", form))
  expect(await texts()).toEqual([["已列入计划。"], ["已列入计划。"]])
  accepted(await reply(roads, first, "2026-04-03", { ...form, numbers: {}, revision: 0, text: "已开工。" }))

  const { id } = (await partOf(second)).replies[0]
  const letter = accepted(await printReply(li, { reply: id, format: "docx" }, { now: on("2026-04-03") }))
  const said = (await textInFile(letter.bytes)).replace(/\s/g, "")
  for (const words of ["交函2号", `第${merged.number}号建议`, "李娜代表", merged.title, "已开工"])
    expect(said).toContain(words)
  expect(said).not.toContain("王伟")

  accepted(await rated(wang, first, "2026-04-04"))
  accepted(await rated(li, second, "2026-04-04", { result: "dissatisfied", reason: "太慢" }))
  accepted(await reply(desk, second, "2026-04-10", { text: "提前完工。", promise: "修路", promisedBy: "2026-09-30" }))
  expect(await texts()).toEqual([["已开工。"], ["已开工。", "提前完工。"]])

  const promiseId = (await partOf(first)).replies[0].promise.id
  const report = { assignmentId: first, promiseId, rowId: newId(), progress: "kept", text: "已通车" }
  accepted(await reportOnPromise(roads, reportInput.parse(report), on("2026-09-01")))
  const reports = (await partOf(second)).replies.map(({ promise }) => promise.reports)
  expect(reports).toMatchObject([[], [{ text: "已通车", isKept: true }]])
})

test("no way closes a part unawares whose second reply is not rated", async () => {
  const [id] = await handed(desk, [wang], ALONE)
  accepted(await reply(roads, id, "2026-04-01"))
  accepted(await rated(wang, id, "2026-04-02", { result: "dissatisfied", reason: "未解决" }))
  accepted(await reply(roads, id, "2026-04-10"))
  const now = on("2026-04-11")
  const { id: itemId } = await followUpOf(id)
  expect(codeOf(await moveItem(desk, moveInput.parse({ itemId, kind: "close" }), now))).toBe("item_unrated")
  const close = (unrated = "") => closePart(desk, { assignmentId: id, unrated }, now)
  const [first, second] = (await partOf(id)).replies
  accepted(await closeAccepted(desk, { year: 2026 }, now))
  expect(await codesOn("2026-04-11")).not.toContain("replies_toClose")
  expect([codeOf(await close()), codeOf(await close(first.id))]).toEqual(["handling_unrated", "handling_unrated"])
  accepted(await close(second.id))
  expect((await followUpOf(id)).state).toBe("closed")
  accepted(await reopenPart(desk, { assignmentId: id }, on("2026-04-12")))
  expect(await followUpOf(id)).toMatchObject({ state: "done", doneOn: "2026-04-10" })
  accepted(await rated(wang, id, "2026-04-12"))
  expect(await codesOn("2026-04-12")).toContain("replies_toClose")
  expect(accepted(await closeAccepted(desk, { year: 2026 }, on("2026-04-12")))).toBe(1)
})

test("the desk reminds, extends and changes the supervisor on the suggestion's page", async () => {
  const [assignmentId] = await handed(desk, [wang], ALONE)
  const [another] = await handed(desk, [li], ALONE)
  const now = on("2026-05-06")
  const { id: rowId, number } = await followUpOf(assignmentId)
  expect(number).toBeGreaterThan(1_000_000)
  const chase = (more: object) =>
    chaseUnit(desk, chaseInput.parse({ assignmentId, rowId, stepId: newId(), kind: "urge", ...more }), now)
  expect(codeOf(await chase({ assignmentId: another }))).toBe("reply_changed")
  await db().outboxMessage.deleteMany()
  accepted(await chase({ reason: "请抓紧" }))
  expect(JSON.stringify((await db().outboxMessage.findFirstOrThrow()).payload)).toMatch(/催办 · 请抓紧/)
  accepted(await chase({ kind: "extend", dueOn: "2026-07-01", reason: "需现场勘测" }))
  expect((await partOf(assignmentId)).dueOn).toBe("2026-07-01")

  const [colleague, outsider] = [await makeUser("colleague", "ORGANISER"), await makeUser("outsider", "CHECKER")]
  const passTo = ({ id }: UserActor) => passOnPart(desk, { assignmentId, supervisorId: id }, now)
  expect(codeOf(await passTo(outsider))).toBe("item_no_supervisor")
  accepted(await passTo(colleague))
  await db().user.update({ where: { id: colleague.id }, data: { disabledAt: now } })
  expect(await codesOn("2026-05-06")).toContain("replies_unsupervised")
})
