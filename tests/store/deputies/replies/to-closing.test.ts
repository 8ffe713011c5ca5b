import { beforeAll, expect, test } from "vitest"
import { previewLedger } from "@/lib/deputies/replies/queries/import"
import { handlingList, yearAtDesk } from "@/lib/deputies/replies/queries/pages"
import { progressOfItems } from "@/lib/deputies/replies/queries/progress"
import { waiting } from "@/lib/deputies/replies/queries/waiting"
import { promisesInYear, yearFigures } from "@/lib/deputies/replies/rules/figures"
import { stateOf } from "@/lib/deputies/replies/rules/state"
import type { SignerActor } from "@/lib/deputies/replies/schema/handling"
import { handlingView, reportInput } from "@/lib/deputies/replies/schema/inputs"
import { urgeOverdue } from "@/lib/deputies/replies/store/chase"
import { closePart } from "@/lib/deputies/replies/store/close"
import { printYearPaper } from "@/lib/deputies/replies/store/papers"
import { reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { ledgerPaper, promisesPaper } from "@/lib/deputies/replies/templates/ledgers"
import { replyLetter } from "@/lib/deputies/replies/templates/letter"
import { reportSections } from "@/lib/deputies/replies/templates/report"
import { readItems } from "@/lib/deputies/suggestions/queries/items"
import { deskPage } from "@/lib/deputies/suggestions/queries/pages"
import { deskView } from "@/lib/deputies/suggestions/schema/inputs"
import { tellFirstSigners } from "@/lib/deputies/suggestions/store/tell"
import type { UserActor } from "@/lib/kernel/actor"
import { db, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { newsOnHome } from "@/tests/support/home-news"
import { makeUser } from "@/tests/support/users"
import { deputy, handed, on, partOf, rated, reply, unitLink } from "./office"

freshDatabase()

const words = { t: wordsFor("zh-CN", "replies"), locale: "zh-CN", classes: "ABC" } as const
const PROMISE = { replyClass: "B", promise: "修路", promisedBy: "2026-10-30" }
let desk: UserActor
let wang: SignerActor

beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
  wang = await deputy(desk, "王伟", "13900000001")
})

const handedTo = async (name: string): Promise<string> => (await handed(desk, [wang], { name, part: "alone" }))[0]
const partsOf = async (unit: string) =>
  (await yearAtDesk(desk, 2026, on("2026-07-01"))).handlings.filter(({ unitName }) => unitName === unit)
const onToday = async (day: string, wanted: string) =>
  (
    await waiting({
      actor: desk,
      now: on(day),
      locale: "zh-CN",
      zone: "Asia/Shanghai",
      personId: null,
      events: new Map(),
    })
  ).find(({ code }) => code === wanted)

test("a kept promise awaits its rating, and only the supervisor's word makes the part 已办结", async () => {
  const assignmentId = await handedTo("交通局")
  const said = async (): Promise<string> => words.t(`states.${stateOf(await partOf(assignmentId))}`)
  accepted(await reply(desk, assignmentId, "2026-04-01", PROMISE))
  accepted(await rated(wang, assignmentId, "2026-04-02"))
  const promiseId = (await partOf(assignmentId)).replies[0].promise.id
  const report = reportInput.parse({ assignmentId, promiseId, rowId: newId(), progress: "kept", text: "已通车" })
  accepted(await reportOnPromise(desk, report, on("2026-05-06")))
  expect(await said()).toBe("已落实，待评价")
  expect((await handlingList(desk, handlingView.parse({ view: "toRate" }), on("2026-05-06"))).total).toBe(1)
  expect(await onToday("2026-08-01", "replies_unrated")).toBeDefined()
  accepted(await rated(wang, assignmentId, "2026-05-07", { rowId: report.rowId }))
  expect(await said()).toBe("待办结")
  accepted(await closePart(desk, { assignmentId, unrated: "" }, on("2026-05-08")))
  expect(await said()).toBe("已办结")
})

test("the rate in time is of all that are answered or due, also by unit", async () => {
  const [first] = [await handedTo("水利局"), await handedTo("水利局"), await handedTo("水利局")]
  accepted(await reply(desk, first, "2026-04-01"))
  const sectionsOn = async (day: string) => reportSections(yearFigures(await partsOf("水利局"), 2026, day), words)
  expect((await sectionsOn("2026-06-10"))[1].text).toContain("按期答复率100%")
  const late = await sectionsOn("2026-06-11")
  expect(late[1].text).toContain("按期答复率33.3%")
  expect(JSON.stringify(late.at(-2).tables)).toContain("33.3%")
})

test("one promise to merged suggestions counts once, and its rows name each other", async () => {
  const [first, second] = [await handedTo("教育局"), await handedTo("教育局")]
  const [main, merged] = [(await partOf(first)).item, (await partOf(second)).item]
  await db().suggestion.update({ where: { id: merged.id }, data: { mergedIntoId: main.id } })
  accepted(await reply(desk, first, "2026-04-01", PROMISE))
  const parts = await partsOf("教育局")
  expect(yearFigures(parts, 2026, "2026-07-01").promises).toMatchObject({ all: 1, open: 1 })
  const paper = promisesPaper(promisesInYear(parts, 2026, "2026-07-01"), 2026, "2026-07-01", words)
  expect(JSON.stringify(paper)).toContain(`与第${merged.number}号并案`)
  expect((await onToday("2027-01-05", "promises_uncarried")).sentence).toContain(" 1 项")
})

test("Today names a dissatisfied deputy's item, and its unit that has no liaison", async () => {
  const id = await handedTo("民政局")
  accepted(await reply(desk, id, "2026-04-01", { replyClass: "C" }))
  accepted(await rated(wang, id, "2026-04-02", { result: "dissatisfied", reason: "未解决" }))
  expect(await onToday("2026-04-03", "replies_again")).toMatchObject({ detail: expect.stringContaining("民政局") })
})

test("the printed ledger has each reply's day with its own class and deadline", async () => {
  const [{ id, dueOn }] = await partsOf("民政局")
  const printed = async () => JSON.stringify(ledgerPaper(await partsOf("民政局"), 2026, "2026-07-01", words, null))
  expect(await printed()).toContain(`"2026-06-10\\n${dueOn}","2026-04-01\\n—","C\\n—"`)
  accepted(await reply(desk, id, "2026-04-10"))
  expect(await printed()).toContain(`"2026-06-10\\n${dueOn}","2026-04-01\\n2026-04-10","C\\nA"`)
  expect(await onToday("2026-04-11", "replies_again")).toBeUndefined()
})

test("a row of the workbook tells of one reply, and the second has a column that the import leaves out", async () => {
  const now = on("2026-07-01")
  const paper = JSON.stringify(ledgerPaper(await partsOf("民政局"), 2026, "2026-07-01", words, new Map()))
  expect(paper).toContain('"2026-06-10","2026-04-01","C","不满意"')
  expect(paper).toMatch(/"第 2 次答复 2026-04-10[^"]*A类"/)
  const [{ replies }] = await partsOf("民政局")
  expect(paper).toContain('"不满意","已答复，待评价"')
  expect(paper).toContain(`"${replies[1].dueOn}","2026-04-10","A",""]`)
  for (const locale of ["zh-CN", "en"] as const) {
    const { bytes } = accepted(
      await printYearPaper(desk, { paper: "ledger", year: 2026, format: "xlsx" }, { now, locale }),
    )
    const { counts } = accepted(await previewLedger(desk, { file: { name: "台账.xlsx", bytes }, answers: {} }, now))
    expect(counts).toMatchObject({ create: 0, update: 0, error: 0, waiting: 0 })
  }
})

test("one press reminds of every overdue part, in one message to a liaison and once a day", async () => {
  const { personId } = await deputy(desk, "周联", "13900000003")
  await db().unit.update({ where: { name: "水利局" }, data: { liaisonId: personId } })
  await db().outboxMessage.deleteMany()
  const now = on("2026-06-15")
  expect((await onToday("2026-06-15", "replies_overdue")).press).toBeDefined()
  expect(codeOf(await urgeOverdue(await makeUser("outsider", "CHECKER"), { year: 2026 }, now))).toBe("not_allowed")
  const press = async (): Promise<number> => accepted(await urgeOverdue(desk, { year: 2026 }, now))
  expect([await press(), await press()]).toEqual([2, 0])
  const mails = await db().outboxMessage.findMany()
  expect(mails.map(({ payload }) => (payload as { text: string }).text.match(/催办/g)?.length)).toEqual([2])
  expect((await onToday("2026-06-15", "replies_overdue")).press).toBeUndefined()
})

test("a letter that its unit has corrected bears the day of the correction, and the reply stays in time", async () => {
  const id = await handedTo("林业局")
  const unit = await unitLink(desk, "林业局")
  const replyId = newId()
  const letter = async () => {
    const part = await partOf(id)
    return replyLetter(part, part.replies[0], "", words)
  }
  accepted(await reply(unit, id, "2026-04-01", { replyId }))
  accepted(await reply(unit, id, "2026-04-02", { replyId, revision: 0, number: "林函1号" }))
  accepted(await reply(desk, id, "2026-04-03", { replyId, revision: 1, text: "已经修复。" }))
  expect((await letter()).date).toBe("2026年4月1日")
  accepted(await reply(unit, id, "2026-07-06", { replyId, revision: 2, ...PROMISE }))
  expect((await letter()).date).toBe("2026年7月6日")
  expect(JSON.stringify((await letter()).body)).toContain("2026年4月1日")
  expect(yearFigures(await partsOf("林业局"), 2026, "2026-07-06").replies.inTime).toBe(1)
})

test("the report asks for no rating of what is closed, and gives an equal figure once", async () => {
  const ids = [await handedTo("文旅局"), await handedTo("文旅局")]
  for (const id of ids) accepted(await reply(desk, id, "2026-04-01"))
  const unrated = (await partOf(ids[0])).replies[0].id
  accepted(await closePart(desk, { assignmentId: ids[0], unrated }, on("2026-05-08")))
  const sections = reportSections(yearFigures(await partsOf("文旅局"), 2026, "2026-07-01"), words)
  expect(sections.at(-1).text).toContain("尚未评价的1件次")
  expect(sections[1].text.match(/已答复2件/g)).toHaveLength(1)
})

test("the desk's list shows an item as far as its last unit, and moves it from 已交办 to 已办结", async () => {
  const parts = await handed(
    desk,
    [wang],
    { name: "气象局", part: "separately" },
    { name: "邮政局", part: "separately" },
  )
  const { item } = await partOf(parts[0])
  const shown = () =>
    Promise.all(
      ["handedOver", "closed"].map(async (state) => {
        const progressOf = (intakeId: string) => progressOfItems({ intakeId }, "zh-CN")
        const { list } = await deskPage(desk, deskView.parse({ state, q: item.title }), on("2026-05-08"), progressOf)
        return list.rows.map(({ id }) => list.progress.get(id).text).join()
      }),
    )
  const seen = []
  for (const assignmentId of parts) {
    accepted(await reply(desk, assignmentId, "2026-04-01"))
    accepted(await rated(wang, assignmentId, "2026-04-02"))
    accepted(await closePart(desk, { assignmentId, unrated: "" }, on("2026-05-08")))
    seen.push(await shown())
  }
  expect(seen).toEqual([
    ["办理中", ""],
    ["", "已办结"],
  ])
})

test("a reply replaces the news of the hand-over, and a second reply is announced as such", async () => {
  const lan = await deputy(desk, "蓝秀英", "13900000077")
  const [id] = await handed(desk, [lan], { name: "公路局", part: "alone" })
  const items = await readItems(db(), { id: (await partOf(id)).item.id })
  await transaction((tx) => tellFirstSigners({ tx, now: on("2026-04-01") }, items, () => "已交办。"))
  const news = () => newsOnHome("蓝秀英", on("2026-04-01"))
  expect(await news()).toContain("已交办")
  accepted(await reply(desk, id, "2026-04-01"))
  expect.soft(await news()).toMatch(/^[^\n]*\n[^\n]*公路局已作出答复[^\n]*$/)
  accepted(await rated(lan, id, "2026-04-01", { result: "dissatisfied", reason: "未修" }))
  expect.soft(await news()).toBe("")
  accepted(await reply(desk, id, "2026-04-01"))
  expect(await news()).toContain("公路局已再次答复")
})
