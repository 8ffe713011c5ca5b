import ExcelJS from "exceljs"
import { beforeAll, expect, test } from "vitest"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { pageOfRoster, rosterFor } from "@/lib/core/people/queries/roster"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { rosterView } from "@/lib/core/people/schema/roster-view"
import { updateParticipant } from "@/lib/core/people/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { LOCALES } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, notedRows, turnStep, undoNewest } from "@/tests/support/row-steps"
import { makeEvent, makeUser } from "./office"

freshDatabase()

let organiser: UserActor
beforeAll(async () => {
  organiser = await makeUser("organiser", "ORGANISER")
})

async function take(eventId: string, text: string) {
  const input = { eventId, file: { name: "名单.csv", bytes: Buffer.from(text) }, answers: {} }
  return importEventPeople(organiser, { ...input, digest: accepted(await previewImport(organiser, input)).digest })
}
const namesIn = async (eventId: string) => (await listedPeople(eventId)).map(({ name, post }) => name + post)

test("an import is taken back and made again with its groups, updates, numbers and kept columns", async () => {
  const eventId = await makeEvent({ user: organiser })
  const head = "序号,姓名,代表团,职务,手机,党派\n"
  await expectWayBack(
    organiser,
    [
      () => take(eventId, `${head}1,何立秋,城关镇代表团,镇长,13900000001,中共\n2,丁香,东山镇代表团,教师,13900000002,`),
      () =>
        take(eventId, `${head}1,丁香,城关镇代表团,校长,13900000002,民盟\n2,何立秋,城关镇代表团,镇长,13900000001,中共`),
    ],
    () => notedRows(["draftRevision"]),
  )
  expect(await namesIn(eventId)).toEqual(["丁香校长", "何立秋镇长"])
  const { imports } = await pastImportsFor(organiser, "people", "people.import", eventId)
  expect(imports).toMatchObject([{ updated: 1, mayUndo: true }, { created: 2 }])
})

test("its undo leaves whoever was changed since, and is for those who edit the list", async () => {
  const eventId = await makeEvent({ user: organiser })
  accepted(await take(eventId, "姓名,职务\n罗小雪,医生\n马文远,工人"))
  const step = await newestStep()
  const [{ id }] = await listedPeople(eventId)
  accepted(await updateParticipant(organiser, { eventId, id, patch: { duty: "召集人" } }))
  const clerk = await makeUser("clerk", "CLERK")
  await db().eventMember.create({ data: { eventId, userId: clerk.id, areas: ["seating"] } })
  expect(await turnStep(clerk, step)).toMatchObject({ refusal: { code: "no_such_step" } })
  accepted(await turnStep(organiser, step))
  expect(await namesIn(eventId)).toEqual(["罗小雪医生"])
  expect(await db().person.count({ where: { name: "马文远" } })).toBe(0)
  accepted(await undoNewest(organiser))
  expect(await listedPeople(eventId)).toMatchObject([{ duty: "" }])
})

test("its undo leaves a person on the list whose own details were changed since", async () => {
  const eventId = await makeEvent({ user: organiser })
  accepted(await take(eventId, "姓名,职务\n钱守一,科长\n蒋又山,工人"))
  const step = await newestStep()
  const [{ id }] = await listedPeople(eventId)
  accepted(await updateParticipant(organiser, { eventId, id, patch: { post: "局长" } }))
  accepted(await turnStep(organiser, step))
  expect(await namesIn(eventId)).toEqual(["钱守一局长"])
})

test("kept columns are found and exported for those who see personal data, and the export changes nothing", async () => {
  const eventId = await makeEvent({ user: organiser })
  const lines = [
    "姓名,性别,类别,代表团,单位,部门,手机,备注",
    "郝守仁,男,出席,城关镇代表团,县水利局,防汛办,13900001111/8800111,清真，轮椅",
    "邵德昌,男,出席,,无,,,",
    "高远,女,旁听,,无,,,",
    "孙立,,工作人员,会务组,无,,,陪同人员2名",
  ]
  accepted(await take(eventId, lines.join("\n").replace("出席,,", "出席,无,")))
  const view = rosterView.parse({ search: "防汛办" })
  expect((await pageOfRoster(await rosterFor(organiser, eventId), view)).rows).toMatchObject([{ name: "郝守仁" }])
  const door = await makeUser("door", "DOOR")
  await db().eventMember.create({ data: { eventId, userId: door.id, areas: [] } })
  expect(JSON.stringify(await rosterFor(door, eventId))).not.toContain("防汛办")
  for (const locale of LOCALES) {
    const { rows } = await rosterFor(organiser, eventId)
    const sheet = rosterSheet(rows, true, wordsFor(locale, "people"), { assembly: "congress", inUse: [] })
    expect(sheet.rows[0].slice(-2)).toEqual(["防汛办", "8800111"])
    const file = { name: "导出.xlsx", bytes: await writeWorkbook([sheet]) }
    expect(accepted(await previewImport(organiser, { eventId, file, answers: {} }))).toMatchObject({
      questions: [],
      counts: { unchanged: 4 },
      others: 0,
    })
  }
})

test("a side sheet with a formula in its last row does not stop the list", async () => {
  const eventId = await makeEvent({ user: organiser })
  const workbook = new ExcelJS.Workbook()
  workbook.addWorksheet("名单").addRows([["姓名"], ["欧阳修文"]])
  workbook.addWorksheet("计算").getCell("A1048576").value = { formula: "1+1", result: 2 }
  const file = { name: "名单.xlsx", bytes: new Uint8Array(await workbook.xlsx.writeBuffer()) }
  expect(accepted(await previewImport(organiser, { eventId, file, answers: {} })).counts.create).toBe(1)
})

test("an import removes cancelled people, and undo brings them back with their tasks", async () => {
  const eventId = await makeEvent({ user: organiser })
  const list = (state: string) =>
    `姓名,手机,报名状态\n卞有福,13900007001,已确认\n郝守仁,13900007002,${state}\n邵德昌,13900007003,${state}`
  accepted(await take(eventId, list("已确认")))
  const owner = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "邵德昌" } } })
  await db().task.create({ data: { eventId, kind: "OTHER", title: "布置会场", ownerId: owner.id } })
  const sent = { eventId, file: { name: "名单.csv", bytes: Buffer.from(list("已取消")) }, answers: {} }
  const { questions } = accepted(await previewImport(organiser, sent))
  const input = { ...sent, answers: { [questions.find(({ code }) => code === "people_withdrawn").key]: "takeOffList" } }
  const { digest, removed } = accepted(await previewImport(organiser, input))
  expect(removed).toBe(2)
  accepted(await importEventPeople(organiser, { ...input, digest }))
  expect(await namesIn(eventId)).toEqual(["卞有福"])
  accepted(await undoNewest(organiser))
  expect(await namesIn(eventId)).toEqual(["卞有福", "郝守仁", "邵德昌"])
  expect(await db().task.count({ where: { ownerId: owner.id } })).toBe(1)
})
