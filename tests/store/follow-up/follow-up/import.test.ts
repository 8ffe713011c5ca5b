// @module-tag long
import { beforeAll, beforeEach, expect, test } from "vitest"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import { previewLedger } from "@/lib/follow-up/follow-up/queries/import"
import { wholeItemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import { ledgerPage } from "@/lib/follow-up/follow-up/queries/pages"
import { factsOf } from "@/lib/follow-up/follow-up/rules/words"
import { itemInput, moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { NO_DEADLINE } from "@/lib/follow-up/follow-up/schema/item"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { deleteItem } from "@/lib/follow-up/follow-up/store/corrections"
import { importLedger } from "@/lib/follow-up/follow-up/store/import"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import { printFollowUpList } from "@/lib/follow-up/follow-up/store/papers"
import type { UserActor } from "@/lib/kernel/actor"
import { textIn } from "@/lib/kernel/worded"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2025-07-01T02:00:00Z")
let supervisor: UserActor
let colleague: UserActor

beforeAll(async () => {
  supervisor = await makeUser("supervisor", "ORGANISER")
  colleague = await makeUser("colleague", "ORGANISER")
})
beforeEach(async () => {
  await db().followUpItem.deleteMany()
  await db().unit.deleteMany()
  await db().importAnswer.deleteMany()
  await db().step.deleteMany()
})

const fileOf = (text: string) => ({ name: "台账.csv", bytes: new TextEncoder().encode(text) })
const preview = async (text: string, answers = {}) =>
  accepted(await previewLedger(supervisor, { file: fileOf(text), answers }, NOW))
const take = async (text: string, answers = {}) =>
  importLedger(supervisor, { file: fileOf(text), answers, digest: (await preview(text, answers)).digest }, NOW)
const items = () => wholeItemsWhere(db(), {})
const move = async (title: string, entered: object) => {
  const { id } = await db().followUpItem.findFirstOrThrow({ where: { title } })
  return moveItem(supervisor, moveInput.parse({ text: "情况", evidence: "照片", ...entered, itemId: id }), NOW)
}

const HEAD = "事项,牵头单位,责任单位,交办日期,期限,完成情况,考核分值"
const JUNE = `${HEAD}
清淤,县水利局,县财政局,2025-06-03,2025-08-29,正常推进,五分
修桥,县交通局,,2025-06-03,2025-08-29,正在招标,八分
绿化,县林业局,,2025-06-03,长期坚持,,`
const JULY = JUNE.replace("正常推进,五分", "已完成,六分").replace("正在招标", "正在施工")
const LEADS = { "rivals:unit:牵头单位|责任单位": "牵头单位" }

test("an open question stops the import, and its answer holds for the next file until the import is undone", async () => {
  expect(codeOf(await take(JUNE))).toBe("import_questions_open")
  expect(accepted(await take(JUNE, LEADS))).toMatchObject({ create: 3 })
  expect((await preview(JULY)).questions).toMatchObject([{ code: "rivals", by: "memory" }])
  accepted(await turnStep(supervisor, await newestStep()))
  expect(openQuestions(await preview(JULY))).toHaveLength(1)
})

test("what was not previewed is not written", async () => {
  const { digest } = await preview(JUNE, LEADS)
  const refused = await importLedger(supervisor, { file: fileOf(JULY), answers: LEADS, digest }, NOW)
  expect([codeOf(refused), await items()]).toEqual(["import_changed_meanwhile", []])
})

test("a newer file brings progress, state and kept columns up to date, and each import is taken back", async () => {
  await expectWayBack(supervisor, [() => take(JUNE, LEADS), () => take(JULY)])
  expect(await items()).toMatchObject([
    { title: "清淤", state: "closed", ending: "onTime", keptColumns: [{ heading: "考核分值", text: "六分" }] },
    {
      title: "修桥",
      state: "accepted",
      steps: [{}, {}, { text: "正在招标" }, { kind: "progress", text: "正在施工", byName: "原台账" }],
    },
    { title: "绿化" },
  ])
  expect((await preview(JULY)).counts).toMatchObject({ unchanged: 3 })
})

test("a file does not go on with an item that has a step from here, nor move a deadline, and says so", async () => {
  accepted(await take(JUNE, LEADS))
  accepted(await move("清淤", { kind: "progress" }))
  const { tables } = await preview(JULY.replaceAll("2025-08-29", "2025-09-30"))
  const [first, second] = tables[0]?.rows.map(({ problems = [] }) => problems.map(({ field }) => field)) ?? []
  expect([first, second]).toEqual([["state", "due"], ["due"]])
  accepted(await take(JULY))
  expect((await items())[0]).toMatchObject({ state: "accepted", keptColumns: [{ text: "六分" }] })
})

test("a kept column is found and exported, the export changes nothing, and the facts that a link shows lack it", async () => {
  accepted(await take(JUNE, LEADS))
  const found = await ledgerPage(supervisor, ledgerView.parse({ q: "八分" }), NOW)
  expect(found?.list.rows.map(({ title }) => title)).toEqual(["修桥"])
  const list = { paper: "ledger", day: "", scope: "year", leader: "", format: "xlsx" } as const
  const { bytes } = accepted(await printFollowUpList(supervisor, list, { now: NOW, locale: "zh-CN" }))
  const back = accepted(await previewLedger(supervisor, { file: { name: "台账.xlsx", bytes }, answers: {} }, NOW))
  expect([
    back.questions,
    back.tables[0]?.rows.map(({ status, problems, cells }) => [status, problems, cells.at(-1)]),
  ]).toEqual([[], ["五分", "八分", ""].map((text) => ["unchanged", undefined, text])])
  const words = { t: wordsFor("zh-CN", "followUp"), locale: "zh-CN", today: "2025-07-01" } as const
  expect(JSON.stringify((await items()).map((item) => factsOf(item, words)))).not.toContain("八分")
})

test("undo names the items that were changed since and leaves them whole, with their units", async () => {
  accepted(await take(`${JUNE}\n排涝,县住建局,,2025-06-03,2025-08-29,,`, LEADS))
  const step = await newestStep()
  accepted(await move("清淤", { kind: "progress" }))
  accepted(await deleteItem(supervisor, { itemId: (await items())[3]?.id ?? "" }, NOW))
  const press = (agreed?: string) => asEdit({ revision: null, own: [], agreed }, () => turnStep(supervisor, step))
  const { digest, parts } = (await press()).question.consequences
  expect(parts.slice(1).flatMap(({ lines }) => lines.map((line) => textIn(line, "zh-CN")))).toEqual(["清淤"])
  accepted(await press(digest))
  expect(await items()).toMatchObject([{ title: "清淤", helpers: [{ name: "县财政局" }], steps: { length: 4 } }])
  const units = (await db().unit.findMany()).map(({ name }) => name)
  expect([units.includes("县财政局"), units.includes("县交通局")]).toEqual([true, false])
  accepted(await turnStep(supervisor, step, true))
  expect((await items()).map(({ title }) => title)).toEqual(["清淤", "修桥", "绿化"])
})

test("past imports are listed with their counts, and only their author undoes them", { tags: "ci" }, async () => {
  accepted(await take(JUNE, LEADS))
  accepted(await take(JULY))
  const listed = async (actor: UserActor) => (await pastImportsFor(actor, "follow-up", "follow_up.import")).imports
  expect(await listed(supervisor)).toMatchObject([
    { step: { title: "台账.csv" }, created: 0, updated: 2, mayUndo: true, isFinal: false },
    { created: 3, updated: 0 },
  ])
  expect((await listed(colleague)).map(({ mayUndo }) => mayUndo)).toEqual([false, false])
})

test("a standing item is never late, cannot be extended, and is outside the rate when it ends", async () => {
  const item = {
    title: "巡河",
    unit: "县水利局",
    sourceKind: "other",
    supervisorId: supervisor.id,
    deadline: "长期坚持",
  }
  expect(accepted(await openItem(supervisor, itemInput.parse(item), NOW)).due).toBe(NO_DEADLINE)
  accepted(await move("巡河", { kind: "accept", ownerName: "程子杰" }))
  expect(codeOf(await move("巡河", { kind: "extend", deadline: "10个工作日", approver: "徐兰毅" }))).toBe(
    "item_standing",
  )
  accepted(await take("事项,承办单位,期限,状态\n护林,县林业局,长期,已办结"))
  const page = await ledgerPage(supervisor, ledgerView.parse({ view: "open" }), new Date("2025-12-30T02:00:00Z"))
  expect(page?.figures).toMatchObject({ open: 1, red: 0, onTime: 0, withdrawn: 0, pastFirst: 0 })
})

test("a reworded title or another unit is asked about, and adds no second item unless the user says so", async () => {
  const first = "事项,承办单位,期限\n扩建县医院急诊楼,县卫健局,2025-08-29\n整治停车,县机关事务中心,2025-09-30"
  accepted(await take(first))
  const later = first.replace("县医院", "县人民医院").replace("县机关事务中心", "县城管局")
  expect(openQuestions(await preview(later)).map(({ key }) => key)).toEqual(["alike:title", "alike:unit"])
  const { counts } = await preview(later, { "alike:title": "sameRecord", "alike:unit": "otherRecord" })
  expect(counts).toMatchObject({ unchanged: 1, create: 1 })
})
