// @module-tag long
import { afterEach, beforeAll, expect, test, vi } from "vitest"
import { POST, GET as partPage } from "@/app/s/[token]/handling/[assignmentId]/route"
import { GET as listPage } from "@/app/s/[token]/handling/route"
import { GET as repliesPage } from "@/app/s/[token]/replies/route"
import { GET as homePage } from "@/app/s/[token]/route"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import { yearFigures } from "@/lib/deputies/replies/rules/figures"
import { handlingFacts } from "@/lib/deputies/replies/rules/shown"
import type { SignerActor } from "@/lib/deputies/replies/schema/handling"
import { chaseInput, reportInput } from "@/lib/deputies/replies/schema/inputs"
import { chaseUnit } from "@/lib/deputies/replies/store/chase"
import { reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { ledgerPaper } from "@/lib/deputies/replies/templates/ledgers"
import { reportSections } from "@/lib/deputies/replies/templates/report"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { deputy, handed, on, partOf, rated, reply, unitLink } from "./office"

afterEach(() => {
  vi.restoreAllMocks()
})

freshDatabase()

const words = { t: wordsFor("zh-CN", "replies"), locale: "zh-CN", classes: "ABC" } as const
const PROMISE = { replyClass: "B", promise: "年内修路", promisedBy: "2026-09-30" }
const REJECTION = { result: "dissatisfied", reason: "没有解决" }
let desk: UserActor
let wang: SignerActor

beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
  wang = await deputy(desk, "王伟", "13900000001")
})

const handedTo = async (name: string): Promise<string> => (await handed(desk, [wang], { name, part: "alone" }))[0]
const promiseOf = async (id: string) => (await partOf(id)).replies.at(-1).promise

async function answered(unit: string, more: object = {}, rating: object = {}): Promise<string> {
  const id = await handedTo(unit)
  await unitLink(desk, unit)
  accepted(await reply(desk, id, "2026-06-20", more))
  accepted(await rated(wang, id, "2026-06-22", rating))
  return id
}

async function report(assignmentId: string, day: string, more: object = {}): Promise<string> {
  const promiseId = (await promiseOf(assignmentId)).id
  const input = reportInput.parse({
    assignmentId,
    promiseId,
    rowId: newId(),
    progress: "kept",
    text: "已完工",
    ...more,
  })
  accepted(await reportOnPromise(desk, input, on(day)))
  return input.rowId
}

async function disputed(unit: string): Promise<string> {
  const id = await answered(unit, PROMISE)
  accepted(await rated(wang, id, "2026-08-02", { ...REJECTION, rowId: await report(id, "2026-08-01") }))
  return id
}

async function pageOf(handler, holder: LinkHolder, day: string, assignmentId = "", init = {}): Promise<string> {
  vi.spyOn(clock, "now").mockReturnValue(on(day))
  const [{ path }] = await standingLinksFor(desk, holder)
  const request = new Request(`http://localhost${path}?${assignmentId && `id=${assignmentId}`}`, init)
  return (await handler(request, { params: Promise.resolve({ token: path.slice(3), assignmentId }) })).text()
}

const ledgerOf = async (id: string, day: string, kept = null): Promise<string> =>
  JSON.stringify(ledgerPaper([await partOf(id)], 2026, day, words, kept))

test("the report says beside its rates who is still dissatisfied, and which promises are rejected or overdue", async () => {
  const again = await answered("交通局", {}, REJECTION)
  accepted(await reply(desk, again, "2026-07-01"))
  const ids = [again, await disputed("交通局")]
  const textOn = async (day: string) =>
    JSON.stringify(reportSections(yearFigures(await Promise.all(ids.map(partOf)), 2026, day), words))
  expect(await textOn("2026-09-30")).toContain("满意率100%。另有1件次代表曾表示不满意，对再次答复尚未评价")
  expect(await textOn("2026-09-30")).toContain("尚在落实1项，其中代表对落实情况不满意1项。")
  expect(await textOn("2026-10-01")).toContain("其中代表对落实情况不满意1项，已逾期1项。")
  accepted(await rated(wang, again, "2026-07-02"))
  expect(await textOn("2026-10-01")).not.toContain("曾表示不满意")
})

test("print, workbook and the unit's list say that a promise is rejected or overdue, or a reply overdue", async () => {
  const [id, silent] = [await disputed("水利局"), await handedTo("林业局")]
  for (const kept of [null, new Map()]) {
    expect(await ledgerOf(id, "2026-09-30", kept)).toContain('"承诺落实中；落实情况不满意"')
    expect(await ledgerOf(id, "2026-10-01", kept)).toContain('"承诺落实中；落实情况不满意；承诺逾期"')
    expect(await ledgerOf(silent, "2026-06-10", kept)).toContain('"办理中"')
    expect(await ledgerOf(silent, "2026-06-11", kept)).toContain('"办理中；已逾期"')
  }
  expect(await pageOf(listPage, { unit: "水利局" }, "2026-10-01")).toMatch(/落实情况不满意.*承诺逾期/)
  await report(id, "2026-10-02")
  expect(await ledgerOf(id, "2026-10-03")).toContain('"已落实，待评价"')
})

test("the deadline of a second reply has its own name, also for a hard item", async () => {
  const part = await partOf(await answered("民政局", {}, REJECTION))
  const hard = { ...part, requests: [{ kind: "hard", decision: "granted" }] } as never
  expect(handlingFacts(hard, words).at(-1)).toEqual(["重新办理期限", part.dueOn])
  expect(await pageOf(listPage, { unit: "民政局" }, "2026-06-23")).toContain(`重新办理期限 ${part.dueOn}`)
})

test("the printed ledger has a deadline for each reply, and for the one that is owed", async () => {
  const id = await answered("卫健局", {}, REJECTION)
  const { dueOn } = await partOf(id)
  expect(await ledgerOf(id, "2026-06-23")).toContain(`"2026-06-10\\n${dueOn}","2026-06-20\\n—"`)
  accepted(await reply(desk, id, "2026-07-01"))
  expect(await ledgerOf(id, "2026-07-02")).toContain(`"2026-06-10\\n${dueOn}","2026-06-20\\n2026-07-01"`)
})

test("a report on a promise of a merged item is offered for the other's different promise", async () => {
  const [first, second] = [await handedTo("教育局"), await handedTo("教育局")]
  const unit = { unit: "教育局" }
  await unitLink(desk, unit.unit)
  const [main, merged] = [(await partOf(first)).item, (await partOf(second)).item]
  await db().suggestion.update({ where: { id: merged.id }, data: { mergedIntoId: main.id } })
  accepted(await reply(desk, first, "2026-04-01", PROMISE))
  accepted(await rated(wang, first, "2026-04-02", REJECTION))
  accepted(await reply(desk, first, "2026-04-10", { ...PROMISE, promise: "六月修路" }))
  const [own, copy] = [await promiseOf(first), await promiseOf(second)]
  const tickOn = async (id: string) =>
    (await pageOf(partPage, unit, "2026-05-01", id)).match(/<input[^>]*name="alsoFor.*?<\/label>/)?.[0] ?? ""
  expect(await tickOn(first)).toMatch(new RegExp(`checked.*同时用于第${merged.number}号`))
  expect(await tickOn(second)).toContain(`同时用于第${main.number}号`)
  expect(await tickOn(second)).not.toContain("checked")
  await report(first, "2026-05-01", { progress: "underWay", text: "已开工" })
  expect((await promiseOf(second)).reports).toEqual([])
  const body = new URLSearchParams(
    `form=report:${own.id}&promiseId=${own.id}&rowId=report-1&progress=kept&text=已通车&alsoFor.${copy.id}=on`,
  )
  await pageOf(POST, unit, "2026-06-01", first, { method: "POST", body })
  expect((await promiseOf(second)).reports).toMatchObject([{ isKept: true, text: "已通车" }])
  await report(first, "2026-06-02", { rowId: "report-1", revision: 0, text: "已验收通车" })
  expect((await promiseOf(second)).reports).toMatchObject([{ isKept: true, text: "已验收通车" }])
})

test("a unit's home asks for overdue replies, and for promises that are chased, rejected or overdue", async () => {
  const assignmentId = await answered("住建局", PROMISE)
  const homeOn = (day: string) => pageOf(homePage, { unit: "住建局" }, day)
  expect(await homeOn("2026-07-01")).not.toContain("请您办理")
  const urge = { assignmentId, rowId: (await promiseOf(assignmentId)).followUpId, stepId: "urge-1", kind: "urge" }
  accepted(await chaseUnit(desk, chaseInput.parse(urge), on("2026-07-01")))
  expect(await homeOn("2026-07-01")).toMatch(/请您办理.*的承诺事项：已被催办/s)
  const rowId = await report(assignmentId, "2026-07-01", { progress: "underWay" })
  expect(await homeOn("2026-07-02")).not.toContain("请您办理")
  accepted(await rated(wang, assignmentId, "2026-07-03", { ...REJECTION, rowId }))
  expect(await homeOn("2026-07-03")).toContain("的承诺事项：落实情况不满意")
  await handedTo("住建局")
  expect(await homeOn("2026-10-01")).toContain("落实情况不满意；承诺逾期")
  expect(await homeOn("2026-10-01")).toContain("有 1 件代表建议待答复，其中 1 件已逾期")
  const { personId } = await deputy(desk, "周联", "13900000003")
  await db().unit.update({ where: { name: "住建局" }, data: { liaisonId: personId } })
  expect(await pageOf(homePage, { personId }, "2026-09-30")).toContain("有 2 件代表建议待办理，其中 1 件已逾期")
})

test("the second reply's form keeps whom to call, and each form for a rating says what it rates", async () => {
  const id = await answered("文旅局", { ...PROMISE, contact: "刘洋 8123456" }, REJECTION)
  expect(await pageOf(partPage, { unit: "文旅局" }, "2026-06-23", id)).toContain('value="刘洋 8123456"')
  accepted(await reply(desk, id, "2026-07-01", PROMISE))
  await report(id, "2026-08-01")
  const page = await pageOf(repliesPage, { personId: wang.personId }, "2026-08-02", id)
  expect(page.match(/作出评价[^<]*/g)).toEqual(["作出评价：第 2 次答复", "作出评价：承诺落实情况"])
})

test("a promise stands above the form that rates its reply", async () => {
  const id = await handedTo("住建局")
  accepted(await reply(desk, id, "2026-06-20", PROMISE))
  const page = await pageOf(repliesPage, { personId: wang.personId }, "2026-06-21", id)
  expect(page.match(/年内修路|提交评价/g)).toEqual(["年内修路", "提交评价"])
})
