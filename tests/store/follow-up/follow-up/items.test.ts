// @module-tag long
import fc from "fast-check"
import { beforeAll, expect, test } from "vitest"
import { deleteUnit, mergeUnits } from "@/lib/core/directory/store/units"
import { circularOf } from "@/lib/follow-up/follow-up/queries/circulars"
import { previewLedger } from "@/lib/follow-up/follow-up/queries/import"
import { itemFor, wholeItem } from "@/lib/follow-up/follow-up/queries/items"
import { ledgerOn } from "@/lib/follow-up/follow-up/queries/ledger"
import { digestFor, ledgerPage } from "@/lib/follow-up/follow-up/queries/pages"
import { figuresOf } from "@/lib/follow-up/follow-up/rules/figures"
import { stepText } from "@/lib/follow-up/follow-up/rules/words"
import {
  changeItemInput,
  correctStepInput,
  type ItemDraft,
  itemInput,
  type MoveDraft,
  moveInput,
} from "@/lib/follow-up/follow-up/schema/inputs"
import { type LinkParty, MOVE_KINDS, type Party } from "@/lib/follow-up/follow-up/schema/item"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { draftCircular, issueCircular } from "@/lib/follow-up/follow-up/store/circulars"
import { changeItem, correctStep, deleteItem, removeStep } from "@/lib/follow-up/follow-up/store/corrections"
import { importLedger } from "@/lib/follow-up/follow-up/store/import"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import { printFollowUpList, printItemPaper } from "@/lib/follow-up/follow-up/store/papers"
import { circularBody, circularLetter } from "@/lib/follow-up/follow-up/templates/letters"
import { THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { enterHolidayNotice } from "@/lib/workflows/holidays/store"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { markedPdf } from "@/tests/support/marked-files"
import { textOf } from "@/tests/support/pdf-text"
import { textInFile } from "@/tests/support/readers/file-text"
import { chaseItems } from "@/tests/support/reminders"
import { withSelfApproval } from "@/tests/support/self-approval"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const on = (day: string, time = "02:00") => new Date(`${day}T${time}:00Z`)
let supervisor: UserActor
let administrator: UserActor
let clerk: UserActor
let ownerId: string

const open = async (day: string, more: Partial<ItemDraft> = {}) => {
  const usual = {
    title: "修渠",
    sourceKind: "instruction",
    unit: "县水利局",
    supervisorId: supervisor.id,
    deadline: "10个工作日",
  }
  return openItem(administrator, itemInput.parse({ ...usual, ownerId, ...more }), on(day))
}
const enter = (party: Party, itemId: string, day: string, move: MoveDraft & { files?: File[] }) =>
  moveItem(party, moveInput.parse({ text: "情况", reply: "已答复", evidence: "验收单", ...move, itemId }), on(day))
const linkOf = (unitId: string): LinkParty => ({
  kind: "link",
  id: `link-${unitId}`,
  name: "单位",
  personId: null,
  unitId,
})
const mails = async () => (await db().outboxMessage.findMany()).map(({ payload }) => JSON.stringify(payload))

beforeAll(async () => {
  supervisor = await makeUser("supervisor", "ORGANISER")
  administrator = await makeUser("administrator", "ADMINISTRATOR")
  clerk = await makeUser("clerk", "CLERK")
  ownerId = (await db().person.create({ data: { name: "程子杰", unit: "县水利局", email: "cheng@example.org" } })).id
  await db().user.update({ where: { id: clerk.id }, data: { personId: ownerId } })
})

test("an item goes from its hand-over to a second look, and the circular keeps the figures of its day", {
  tags: "ci",
}, async () => {
  const { id, unitId } = accepted(await open("2025-03-03"))
  const unit = linkOf(unitId)
  const other = accepted(await open("2025-03-03", { title: "修路", unit: "县交通局", ownerId: null }))
  expect(await itemFor(unit, other.id)).toBeNull()
  expect(codeOf(await enter(unit, other.id, "2025-03-03", { kind: "accept" }))).toBe("no_such_item")
  expect(codeOf(await enter(unit, id, "2025-03-04", { kind: "progress", evidence: "" }))).toBe("item_evidence_needed")
  const progress = { kind: "progress" as const, stepId: "sent-twice", files: [new File(["x"], "照片.txt")] }
  await Promise.all([1, 2].map(async () => accepted(await enter(unit, id, "2025-03-04", progress))))
  expect([await db().followUpStep.count({ where: { itemId: id } }), await db().followUpFile.count()]).toEqual([2, 1])

  for (const time of ["02:00", "02:05"]) await chaseItems(on("2025-03-13", time))
  expect((await mails()).filter((mail) => mail.includes("还有2个工作日"))).toHaveLength(1)
  accepted(await enter(unit, id, "2025-03-14", { kind: "askExtension", deadline: "5个工作日" }))
  expect(codeOf(await enter(unit, id, "2025-03-14", { kind: "extend" }))).toBe("not_allowed")
  const extended = accepted(await enter(supervisor, id, "2025-03-14", { kind: "extend", approver: "徐兰毅" }))
  expect(extended).toMatchObject({ firstDue: "2025-03-17", due: "2025-03-24", extensions: 1 })
  await expect(db().followUpStep.updateMany({ where: { itemId: id }, data: { due: "2025-12-31" } })).rejects.toThrow()
  accepted(await enter(unit, id, "2025-03-20", { kind: "done" }))
  expect(codeOf(await enter(administrator, id, "2025-03-21", { kind: "close" }))).toBe("item_supervisor_closes")
  const closed = accepted(await enter(supervisor, id, "2025-03-21", { kind: "close", deadline: "1个月" }))
  expect(closed).toMatchObject({ ending: "extended", lookAgainOn: "2025-04-21" })

  const month = "2025-03"
  const shown = (await ledgerPage(supervisor, ledgerView.parse({}), on("2025-03-31")))?.figures
  expect(shown).toMatchObject({ open: 1, red: 1, extended: 1, pastFirst: 1, onTime: 0 })
  accepted(await draftCircular(clerk, { month }, on("2025-03-31")))
  accepted(await issueCircular(supervisor, { month, revision: 0 }, on("2025-03-31")))
  accepted(await enter(supervisor, other.id, "2025-03-31", { kind: "withdraw" }))
  accepted(await enter(supervisor, id, "2025-04-21", { kind: "reopen", deadline: "10天" }))
  accepted(await open("2025-04-21", { title: "补录", handedOn: "2025-03-10" }))
  expect(codeOf(await deleteItem(supervisor, { itemId: other.id }, on("2025-04-21")))).toBe("item_in_circular")
  const again = await circularOf(month, on("2025-04-22"))
  expect(again && figuresOf(again.ledger)).toEqual(shown)
  const paper = accepted(
    await printItemPaper(unit, { paper: "circular", id: month, format: "pdf" }, { now: on("2025-04-22") }),
  )
  expect((await textInFile(Buffer.from(paper.bytes))).replace(/\s/g, "")).toContain("已销号1项，占50%")
})

test("no steps of any role let a doer close their own item, and the ledger of each day stays what the page showed", {
  tags: "ci",
}, async () => {
  const move = fc.record({
    by: fc.nat(4),
    kind: fc.constantFrom(...MOVE_KINDS, "done", "done", "close", "pass" as const),
  })
  const runs = fc.sample(fc.array(move, { minLength: 8, maxLength: 8 }), { seed: 32, numRuns: 6 })
  const shown = new Map<string, unknown>()
  let refused = 0
  for (const [run, moves] of runs.entries()) {
    const day = `2025-05-1${run}`
    const { id, unitId } = accepted(await open(day, { deadline: "2天" }))
    const accounts = [supervisor, administrator, clerk]
    const parties = [...accounts, linkOf(unitId), THE_PROGRAM]
    let reporter: Party | undefined
    for (const { by, kind } of [...moves, { by: run % 2, kind: "done" as const }]) {
      const party = parties[by] ?? supervisor
      const item = await wholeItem(db(), id)
      const input = { ...item, itemId: id, supervisorId: accounts[by % 3]?.id }
      if (kind === "pass") await changeItem(administrator, changeItemInput.parse(input), on(day))
      else if ((await enter(party, id, day, { kind, deadline: "3天" })).ok && kind === "done") reporter = party
      const after = await wholeItem(db(), id)
      for (const doer of after?.state === "done" ? [clerk, reporter ?? clerk] : []) {
        expect((await enter(doer, id, day, { kind: "close" })).ok).toBe(false)
        const closedById = doer.kind === "user" ? doer.id : clerk.id
        const byHand = { state: "closed", closedById, supervisorId: closedById }
        await expect(db().followUpItem.update({ where: { id }, data: byHand })).rejects.toThrow(/somebody who did it/)
        refused += 1
      }
    }
    shown.set(day, (await ledgerPage(clerk, ledgerView.parse({}), on(day)))?.figures)
  }
  expect(refused).toBeGreaterThan(10)
  for (const [day, figures] of shown)
    expect(figuresOf(await ledgerOn(db(), { day }, on("2025-06-30")))).toEqual(figures)
})

test("a holiday notice moves a counted deadline later, and a mistaken step is taken back", async () => {
  const { id, due } = accepted(await open("2031-04-25", { deadline: "20个工作日" }))
  const text = `国务院办公厅关于2031年部分节假日安排的通知
一、元旦：1月1日放假，共1天。
二、春节：1月22日至28日放假，共7天。
三、清明节：4月5日至7日放假，共3天。
四、劳动节：5月1日至7日放假，共7天。
五、端午节：6月24日放假，共1天。
六、中秋节、国庆节：10月1日至8日放假，共8天。`
  accepted(await enterHolidayNotice(administrator, { text }, on("2031-04-25")))
  expect([due, (await wholeItem(db(), id))?.due]).toEqual(["2031-05-27", "2031-05-30"])
  accepted(await enter(supervisor, id, "2031-04-25", { kind: "extend", deadline: "2032-06-30", stepId: "mistyped" }))
  accepted(await removeStep(supervisor, { stepId: "mistyped" }, on("2031-04-25")))
  expect(await wholeItem(db(), id)).toMatchObject({ due: "2031-05-30", extensions: 0 })
})

test("a ledger is imported once, its export reads back, and a merged unit keeps its items", async () => {
  const now = on("2025-07-01")
  const text = `2025年督办台账
序号,督办事项,责任单位,配合单位,交办时间,完成时限,完成情况,完成时间
1,清淤,水务局,县财政局,2025.6.3,6月20日,已完成,2025.6.18
2,排涝,同上,,2025.6.3,1个月,正在招标，预计下月开工,
3,绿化,县林业局,,2025.6.3,长期坚持,,`
  const input = { file: { name: "台账.csv", bytes: new TextEncoder().encode(text) }, answers: {} }
  const { digest, counts } = accepted(await previewLedger(supervisor, input, now))
  expect(counts).toMatchObject({ create: 3, error: 0 })
  accepted(await importLedger(supervisor, { ...input, digest }, now))
  expect(await db().followUpItem.findFirst({ where: { title: "清淤" } })).toMatchObject({
    ending: "onTime",
    due: "2025-06-20",
  })
  const list = { paper: "ledger", day: "", scope: "year", leader: "", format: "xlsx" } as const
  const { bytes } = accepted(await printFollowUpList(supervisor, list, { now: on("2031-05-01"), locale: "zh-CN" }))
  const back = accepted(
    await previewLedger(supervisor, { file: { name: "台账.xlsx", bytes }, answers: {} }, on("2031-05-01")),
  )
  expect(new Set(back.tables.flatMap(({ rows }) => rows).map(({ status }) => status))).toEqual(new Set(["unchanged"]))

  expect(codeOf(await deleteUnit(administrator, { name: "水务局" }))).toBe("unit_in_use")
  accepted(await mergeUnits(administrator, { gone: "水务局", kept: "县交通局" }, now))
  expect((await ledgerOn(db(), { day: "2025-06-30" }, now)).lines.find(({ title }) => title === "排涝")?.unit).toBe(
    "县交通局",
  )
})

test("a search goes by deadline, deputies are no leaders, a clerk's acceptance says so, and a circular writes dates out", async () => {
  const [day, later] = ["2019-12-02", "2020-01-31"]
  const first = accepted(await open(day, { title: "加固东堤。", deadline: "2019-12-20", askerName: "崔毅" }))
  accepted(
    await open(day, { title: "加固西堤", deadline: "2019-12-27", sourceKind: "suggestion", askerName: "代表甲" }),
  )
  const { steps } = accepted(await enter(administrator, first.id, day, { kind: "accept" }))
  const words = { t: wordsFor("zh-CN", "followUp"), locale: "zh-CN", today: later } as const
  const lines = (await ledgerPage(clerk, ledgerView.parse({ q: "加固" }), on(later)))?.list.rows ?? []
  expect((await ledgerPage(clerk, ledgerView.parse({ q: "固 加" }), on(later)))?.list.rows).toEqual(lines)
  accepted(await draftCircular(clerk, { month: "2020-01" }, on("2031-05-01")))
  const made = await circularOf("2020-01", on("2031-05-01"))
  expect({
    found: lines.map(({ due }) => due),
    leaders: (await digestFor(clerk, "", on(day)))?.leaders,
    accepted: steps.map((step) => stepText(step, [], words)).at(-1),
    named:
      made &&
      circularBody(made.circular, { day: later, lines }, words).find(({ text }) => text.startsWith("1．"))?.text,
  }).toEqual({
    found: ["2019-12-20", "2019-12-27"],
    leaders: ["崔毅"],
    accepted: `县水利局 程子杰接收（${administrator.name}代录）`,
    named: expect.stringContaining("加固东堤（督〔2019〕1号），由县水利局承办，期限2019年12月20日，"),
  })
})

test("evidence that is marked as secret is refused with its step or correction, and no file of it is stored", {
  tags: "ci",
}, async () => {
  const day = "2026-11-02"
  const { id, unitId } = accepted(await open(day))
  const unit = linkOf(unitId)
  const files = [new File(["已排查"], "清单.txt"), markedPdf()]
  const stepId = "with-evidence"
  expect(codeOf(await enter(unit, id, day, { kind: "progress", stepId, files }))).toBe("file_marked_secret")
  expect(await db().followUpStep.count({ where: { id: stepId } })).toBe(0)
  accepted(await enter(clerk, id, day, { kind: "progress", stepId }))
  const correction = correctStepInput.parse({ stepId, text: "情况", files })
  expect(codeOf(await correctStep(clerk, correction, on(day)))).toBe("file_marked_secret")
  expect(await db().followUpFile.count({ where: { stepId } })).toBe(0)
})

test("who may not close an item may not strike it out, and a stand-in only where the office allows it", {
  tags: "ci",
}, async () => {
  const day = "2032-03-02"
  const { id: personId } = await db().person.create({ data: { name: "承办主任" } })
  const owner = await makeUser("owner", "ORGANISER", { personId })
  const { id } = accepted(await open(day, { ownerId: personId }))
  const strikeOut = async (actor: UserActor) => [
    codeOf(await enter(actor, id, day, { kind: "withdraw" })),
    codeOf(await deleteItem(actor, { itemId: id }, on(day))),
  ]
  expect(await strikeOut(administrator)).toEqual(["own_approval", "own_approval"])
  expect(await withSelfApproval(() => strikeOut(owner))).toEqual(["item_own_work", "item_own_work"])
  const { steps } = accepted(await withSelfApproval(() => enter(administrator, id, day, { kind: "withdraw" })))
  expect(steps.at(-1)).toMatchObject({ kind: "withdraw", selfApproved: true })
})

test("an organiser does not stand in for the supervisor of their own item, and a new supervisor is in its history", {
  tags: "ci",
}, async () => {
  const day = "2032-03-03"
  const { id: personId } = await db().person.create({ data: { name: "承办科长" } })
  const owner = await makeUser("own-item", "ORGANISER", { personId })
  const item = accepted(await open(day, { ownerId: personId }))
  const usual = { itemId: item.id, revision: item.revision, title: "修渠", sourceKind: "instruction" }
  const change = (actor: UserActor, more: object) =>
    changeItem(actor, changeItemInput.parse({ ...usual, supervisorId: supervisor.id, ...more }), on(day))
  expect([
    codeOf(await enter(owner, item.id, day, { kind: "handOver", unit: "县水利局", ownerId })),
    codeOf(await enter(owner, item.id, day, { kind: "extend", deadline: "30天" })),
    codeOf(await change(owner, { deadline: "2032-12-31" })),
    codeOf(await change(owner, { supervisorId: administrator.id })),
  ]).toEqual(["not_allowed", "item_own_extension", "not_allowed", "not_allowed"])
  accepted(await change(administrator, { supervisorId: administrator.id }))
  const step = (await wholeItem(db(), item.id))?.steps.at(-1) ?? expect.fail("no step")
  const words = { t: wordsFor("zh-CN", "followUp"), locale: "zh-CN", today: day } as const
  expect(stepText(step, [], words)).toBe("administrator将督办人改为administrator")
})

test("a circular is not issued by its only author, unless the office allows it, which its paper then says", {
  tags: "ci",
}, async () => {
  const [month, now] = ["2032-04", on("2032-04-30")]
  accepted(await draftCircular(supervisor, { month }, now))
  const issue = () => issueCircular(supervisor, { month, revision: 0 }, now)
  expect(await issue()).toMatchObject({
    refusal: { code: "own_approval", others: expect.arrayContaining(["administrator"]) },
  })
  accepted(await withSelfApproval(issue))
  const paper = accepted(await printItemPaper(supervisor, { paper: "circular", id: month, format: "pdf" }, { now }))
  expect((await textInFile(Buffer.from(paper.bytes))).replace(/\s/g, "")).toContain("自行批准")
})

test("a circular makes no demand about lamps that no item has, and keeps the demands with which it went out", async () => {
  const [month, now] = ["2019-04", on("2032-04-30")]
  accepted(await draftCircular(clerk, { month }, now))
  const demands = (await circularOf(month, now))?.circular.demands
  expect(demands).toBe("各承办单位要按期办理，及时报送进展。")
  accepted(await issueCircular(supervisor, { month, revision: 0 }, now))
  expect(await db().followUpCircular.findUnique({ where: { month } })).toMatchObject({ demands })
})

test("a circular without laggards has no section for them, and is signed on its first page", async () => {
  const [month, now] = ["2033-05", on("2033-05-31")]
  const { id } = accepted(await open("2033-05-07"))
  accepted(await draftCircular(clerk, { month }, now))
  const made = await circularOf(month, now)
  const line = made?.ledger.lines.find((found) => found.id === id)
  if (!made || !line) throw new Error("no circular")
  const ledger = { day: "2033-05-31", lines: [{ ...line, lamp: null }] }
  const words = { t: wordsFor("zh-CN", "followUp"), locale: "zh-CN" } as const
  const paper = circularLetter(
    { circular: made.circular, ledger },
    { issuer: "云溪县人大常委会办公室", day: ledger.day },
    words,
  )
  const [first, annex] = await textOf(renderPdf("letter", paper, { tags: false }))
  expect(annex?.boxes.map(({ text }) => text).join("")).toMatch(/应办结.*超期未销号.*截止当日到期/)
  expect(first?.boxes.map(({ text }) => text).join("")).toMatch(
    /没有红牌、黄牌事项。.*二、工作要求.*特此通报.*2033年5月31日/,
  )
})

test("a reminder that waits in the outbox no longer names an item that has been reported done", async () => {
  const first = accepted(await open("2024-03-04", { title: "清淤" }))
  const second = accepted(await open("2024-03-04", { title: "护坡" }))
  for (const { id, unitId } of [first, second])
    accepted(await enter(linkOf(unitId), id, "2024-03-04", { kind: "accept" }))
  await db().outboxMessage.deleteMany()
  const remindedAt = async (time: string) => {
    await chaseItems(on("2024-03-14", time))
    const reminders = (await mails()).filter((mail) => mail.includes("还有2个工作日"))
    return reminders.map((mail) => ["清淤", "护坡"].filter((title) => mail.includes(title)))
  }
  expect(await remindedAt("01:00")).toEqual([["清淤", "护坡"]])
  expect(await remindedAt("01:05")).toEqual([["清淤", "护坡"]])
  accepted(await enter(linkOf(first.unitId), first.id, "2024-03-14", { kind: "done" }))
  expect(await remindedAt("02:05")).toEqual([["护坡"]])
  accepted(await enter(linkOf(second.unitId), second.id, "2024-03-14", { kind: "done" }))
  expect(await remindedAt("02:10")).toEqual([])
})
