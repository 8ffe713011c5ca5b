import { beforeAll, expect, test } from "vitest"
import { previewLedger } from "@/lib/deputies/replies/queries/import"
import { handlingList, yearAtDesk } from "@/lib/deputies/replies/queries/pages"
import { handlingView } from "@/lib/deputies/replies/schema/inputs"
import { importLedger } from "@/lib/deputies/replies/store/import"
import { printYearPaper } from "@/lib/deputies/replies/store/papers"
import { deskItem } from "@/lib/deputies/suggestions/queries/pages"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { undoImport } from "@/tests/support/imports/undo"
import { newestStep, turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { followUpOf, on, partOf, rated, reply } from "./office"

freshDatabase()

const NOW = on("2026-08-01")
let desk: UserActor
beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
})

const ledgerOf = (year: number, answered = "", score = "五分") => ({
  name: "台账.csv",
  bytes: Buffer.from(`编号,标题,领衔代表,主办单位,交办日期,答复日期,考核分值
1,${year}年修路的建议,王伟,交通局,${year}-03-10,${answered},${score}
2,${year}年供水的建议,李娜,水利局,${year}-03-10,${answered},`),
})
async function take(file: { name: string; bytes: Uint8Array }) {
  const { digest } = accepted(await previewLedger(desk, { file, answers: {} }, NOW))
  return importLedger(desk, { file, answers: {}, digest }, NOW)
}
const partsOf = async (year: number) => (await yearAtDesk(desk, year, NOW)).handlings

test("an import is undone with its units and follow-up items, by the desk alone, and can be made again", async () => {
  const file = ledgerOf(2022)
  accepted(await take(file))
  const step = await newestStep()
  const counts = () => Promise.all([db().suggestion.count(), db().followUpItem.count(), db().unit.count()])
  expect(await counts()).toEqual([2, 2, 2])
  expect((await pastImportsFor(desk, "replies", "replies.import")).imports).toMatchObject([
    { created: 2, mayUndo: true },
  ])
  const other = await makeUser("other", "CLERK")
  expect(codeOf(await previewLedger(other, { file, answers: {} }, NOW))).toBe("not_allowed")
  expect((await turnStep(other, step)).ok).toBe(false)
  expect(await undoImport(desk, step)).toEqual([])
  expect(await counts()).toEqual([0, 0, 0])
  accepted(await turnStep(desk, step, true))
  expect(await counts()).toEqual([2, 2, 2])
})

test("a further column is shown, found, updated and exported, and the export changes nothing", async () => {
  accepted(await take(ledgerOf(2023)))
  expect(accepted(await take(ledgerOf(2023, "", "九分")))).toMatchObject({ update: 1, unchanged: 1 })
  const { rows } = await handlingList(desk, handlingView.parse({ year: "2023", q: "九分" }), NOW)
  expect(rows.map(({ item }) => item.number)).toEqual(["1"])
  const shown = await deskItem(desk, rows[0].item.id, NOW)
  expect([shown.kept, "keptColumns" in shown.item]).toEqual([[{ heading: "考核分值", text: "九分" }], false])
  const input = { paper: "ledger", year: 2023, format: "xlsx" } as const
  const { bytes } = accepted(await printYearPaper(desk, input, { now: NOW, locale: "zh-CN" }))
  const preview = accepted(await previewLedger(desk, { file: { name: "台账.xlsx", bytes }, answers: {} }, NOW))
  expect(preview.counts).toMatchObject({ unchanged: 2, update: 0, create: 0, error: 0 })
  expect(preview.tables[0].rows[0].cells).toContain("九分")
})

test("undo names an item that was answered since, and leaves it with its whole follow-up item", async () => {
  accepted(await take(ledgerOf(2024)))
  const step = await newestStep()
  const [{ id }] = await partsOf(2024)
  accepted(await reply(desk, id, "2026-08-01"))
  expect(await undoImport(desk, step)).toEqual(["2024年修路的建议"])
  expect((await partsOf(2024)).map((part) => part.id)).toEqual([id])
  const steps = await db().followUpStep.findMany({
    where: { itemId: (await followUpOf(id)).id },
    orderBy: { position: "asc" },
  })
  expect(steps.map(({ kind }) => kind)).toEqual(["open", "accept", "done"])
})

test("undo takes back the replies that a newer file added, but not one that was rated since", async () => {
  accepted(await take(ledgerOf(2025)))
  expect(accepted(await take(ledgerOf(2025, "2025-05-06")))).toMatchObject({ update: 2 })
  const step = await newestStep()
  const ids = (await partsOf(2025)).map(({ id }) => id)
  accepted(await rated(desk, ids[0], "2026-08-01"))
  expect(await undoImport(desk, step)).toEqual(["2025年修路的建议"])
  const stateOf = async (id: string) => [(await partOf(id)).replies.length, (await followUpOf(id)).state]
  expect(await Promise.all(ids.map(stateOf))).toEqual([
    [1, "done"],
    [0, "accepted"],
  ])
})

const fileOf = (cells: string) => ({
  name: "台账.csv",
  bytes: Buffer.from(`编号,标题,主要内容,领衔代表,主办单位,交办日期,答复期限,答复日期,满意度\n1,修渠的建议,${cells}`),
})

test("a corrected ledger names each stored value that differs, and 不满意 gives the deadline that was announced", async () => {
  const previewOf = async (cells: string) =>
    accepted(await previewLedger(desk, { file: fileOf(cells), answers: {} }, NOW))
  const first = "渠已淤塞,王伟,水利局,2021-03-10,2021-06-30"
  accepted(await take(fileOf(`${first},,`)))
  const { tables } = await previewOf("渠已垮塌,李娜,水利局,2021-03-10,2021-09-30,,")
  expect(tables[0].rows[0].problems.map(({ data }) => data.stored)).toEqual(["渠已淤塞", "王伟", "2021-06-30"])

  const rejected = `${first},2021-05-07,不满意`
  expect((await previewOf(rejected)).notes).toMatchObject([{ data: { dues: { list: ["1 (2021-06-07)"] } } }])
  accepted(await take(fileOf(rejected)))
  expect(await partsOf(2021)).toMatchObject([{ dueOn: "2021-06-07" }])
  expect((await previewOf(rejected)).tables[0].rows[0].problems).toBeUndefined()
  expect(await undoImport(desk, await newestStep())).toEqual([])
  expect(await partsOf(2021)).toMatchObject([{ dueOn: "2021-06-30", replies: [] }])
})
