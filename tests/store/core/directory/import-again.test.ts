import { beforeAll, expect, test } from "vitest"
import { directorySheet } from "@/lib/core/directory/queries/export"
import { previewMembers } from "@/lib/core/directory/queries/import-members"
import { previewPeople } from "@/lib/core/directory/queries/import-people"
import { peoplePage } from "@/lib/core/directory/queries/people"
import { personPage } from "@/lib/core/directory/queries/person"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { importPeople } from "@/lib/core/directory/store/import-people"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import type { Preview } from "@/lib/core/imports/schema/preview"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { bodyWith, importInto, sheetOf } from "./office"

freshDatabase()

let admin: UserActor
beforeAll(async () => {
  admin = await makeUser("admin", "ADMINISTRATOR")
})

const previewOf = async (text: string): Promise<Preview> =>
  accepted(await previewPeople(admin, { file: sheetOf(text), answers: {} }))
const previewIn = async (bodyId: string, text: string): Promise<Preview> =>
  accepted(await previewMembers(admin, { bodyId, file: sheetOf(text), answers: {} }, NOW))
const importList = async (text: string) =>
  importPeople(admin, { file: sheetOf(text), answers: {}, digest: (await previewOf(text)).digest })
const shown = ({ tables }: Preview): string[] =>
  tables[0].rows.map(({ status, changes = [] }) =>
    [
      status,
      ...changes.map(({ label, from, to }) => `${(label.word ?? label).split(".").at(-1)} ${from}>${to}`),
    ].join(),
  )

/** A person's own number, then the further ones. */
async function numbersOf(name: string): Promise<string[]> {
  const include = { otherPhones: { orderBy: { phone: "asc" } } } as const
  const person = await db().person.findFirstOrThrow({ where: { name }, include })
  return [person.phone, ...person.otherPhones.map(({ phone }) => phone)]
}

test.each<[string, string, string, string[]]>([
  ["何立秋", "手机,办公电话", "13800000001,0571-87654321", ["13800000001", "057187654321"]],
  ["罗小雪", "座机,联系电话,内线", "87654321,13800000002,8012", ["13800000002", "8012", "87654321"]],
  ["马文博", "办公室电话", "87654321/87654322", ["", "87654321", "87654322"]],
  ["林晓峰", "手机,固定电话", "13800000004,87654321转801", ["13800000004", "87654321转801"]],
  ["郑海燕", "手机,办公电话", "13800000005,无", ["13800000005"]],
])("a phone list keeps the office number of %s (%s) once", async (name, headings, cells, numbers) => {
  const list = `姓名,${headings}\n${name},${cells}`
  expect((await previewOf(list)).notes).toEqual([])
  accepted(await importList(list))
  expect(await numbersOf(name)).toEqual(numbers)
  expect(shown(await previewOf(list))).toEqual(["unchanged"])
  expect(await importList(list)).toMatchObject({ refusal: { code: "nothing_to_import" } })
})

test("an office number alone changes a known person, and only as previewed", async () => {
  accepted(await importList("姓名,手机\n孙国庆,13800000006"))
  const listWith = (phone: string): string => `姓名,手机,办公电话\n孙国庆,13800000006,${phone}`
  const preview = await previewOf(listWith("8201"))
  expect(shown(preview)).toEqual(["update,officePhone >8201"])
  const other = await importPeople(admin, { file: sheetOf(listWith("8202")), answers: {}, digest: preview.digest })
  expect(other).toMatchObject({ refusal: { code: "import_changed_meanwhile" } })
  expect(accepted(await importList(listWith("8201")))).toMatchObject({ update: 1, unchanged: 0 })
  expect(await numbersOf("孙国庆")).toEqual(["13800000006", "8201"])
})

test("常委会职务 is the role, and leaves the post", async () => {
  accepted(await importList("姓名,单位,职务,手机\n欧阳明华,县总工会,主席,13800000011"))
  await bodyWith(
    admin,
    "常委会",
    "县人大常委会组成人员名单\n姓名,单位,常委会职务,手机\n欧阳明华,县总工会,副主任,13800000011",
  )
  const member = await db().bodyMember.findFirst({ where: { person: { name: "欧阳明华" } }, include: { person: true } })
  expect(member).toMatchObject({ role: "副主任", person: { post: "主席" } })
})

test("工作单位及职务 does not put a known person's unit into their post", async () => {
  accepted(await importList("姓名,单位,职务\n沈国梁,县人大法工委,主任\n杨秀英,县妇联,副主席"))
  const list = "姓名,工作单位及职务\n沈国梁,县人大法工委主任\n杨秀英,县妇联 主席"
  const { bodyId } = await bodyWith(admin, "社建委", list)
  const members = await db().bodyMember.findMany({
    where: { bodyId },
    include: { person: true },
    orderBy: { id: "asc" },
  })
  expect(members).toMatchObject([
    { role: "", person: { unit: "县人大法工委", post: "主任" } },
    { role: "", person: { unit: "县妇联", post: "主席" } },
  ])
  expect(shown(await previewIn(bodyId, list))).toEqual(["unchanged", "unchanged"])
})

test("a phone list does not take 常委会职务 for the post unasked", async () => {
  accepted(await importList("姓名,职务,手机\n蒋文斌,财政局局长,13800000012"))
  const { questions } = await previewOf("姓名,常委会职务,手机\n蒋文斌,委员,13800000012")
  expect(questions).toMatchObject([{ code: "similar", answer: null }])
})

test("an office number that cannot be read is named at its cell", async () => {
  const [{ rows }] = (await previewOf("姓名,手机,办公电话\n钱卫东,13800000007,问总机")).tables
  expect(rows).toMatchObject([
    { status: "create", problems: [{ field: "officePhone", code: "phone_letters", data: { value: "问总机" } }] },
  ])
})

test("a body's list keeps office numbers of new members and of those it has", async () => {
  const { bodyId } = await bodyWith(admin, "财经委", "姓名,手机\n周建军,13800000008")
  const list = "姓名,常委会职务,手机,办公电话\n周建军,,13800000008,8301\n吴桂芳,委员,13800000009,8302"
  expect(await importInto(admin, bodyId, list)).toMatchObject({ create: 1, update: 1, unchanged: 0 })
  expect(await numbersOf("周建军")).toEqual(["13800000008", "8301"])
  expect(await numbersOf("吴桂芳")).toEqual(["13800000009", "8302"])
  expect(shown(await previewIn(bodyId, list))).toEqual(["unchanged", "unchanged"])
})

test("another 序号 is a change in a whole list, and is said to be left out in a part of it", async () => {
  const { bodyId } = await bodyWith(admin, "法制委", "序号,姓名\n1,冯志刚\n2,陈丽华\n3,褚天明")
  const part = await previewIn(bodyId, "序号,姓名\n1,陈丽华\n2,冯志刚")
  expect([shown(part), part.notes.slice(1)]).toEqual([["unchanged", "unchanged"], [{ code: "list_numbers_kept" }]])
  const list = "序号,姓名\n2,冯志刚\n1,陈丽华\n3,褚天明"
  expect(shown(await previewIn(bodyId, list))).toEqual(["update,listNumber 1>2", "update,listNumber 2>1", "unchanged"])
  expect(await importInto(admin, bodyId, list)).toMatchObject({ update: 2, unchanged: 1 })
  const members = await db().bodyMember.findMany({
    where: { bodyId },
    include: { person: true },
    orderBy: { listNumber: "asc" },
  })
  expect(members.map(({ person }) => person.name)).toEqual(["陈丽华", "冯志刚", "褚天明"])
  expect(shown(await previewIn(bodyId, list))).toEqual(["unchanged", "unchanged", "unchanged"])
})

test("further columns stay with the person: shown, found, exported and imported again, merged, and taken back", async () => {
  const head = "姓名,单位,手机,办公室房号,身份证号\n"
  await expectWayBack(admin, [
    () => importList(`${head}段玉兰,县档案馆,13800000020,东楼305,330102198001011234`),
    () => importList(`${head}段玉兰,县档案馆,13800000020,西楼418,330102198001011234`),
  ])
  expect((await pastImportsFor(admin, "directory", "directory.people_import")).imports[0]).toMatchObject({ updated: 1 })
  const { rows } = await peoplePage(admin, directoryView.parse({ q: "西楼418" }), NOW)
  expect(rows).toMatchObject([{ name: "段玉兰" }])
  const keptOf = async (personId: string) => (await personPage(admin, personId, 1)).keptColumns
  const kept = [{ heading: "办公室房号", text: "西楼418" }]
  expect(await keptOf(rows[0].personId)).toEqual(kept)

  const { bodyId } = await bodyWith(admin, "教科文卫委", "姓名,职务\n段玉兰,委员")
  for (const list of ["people", "members"] as const) {
    const sheet = await directorySheet(
      admin,
      list,
      directoryView.parse({ body: list === "people" ? "" : bodyId }),
      NOW,
      "zh-CN",
    )
    expect(sheet.rows.flat()).toContain("西楼418")
    const input = { bodyId, file: { name: "导出.xlsx", bytes: await writeWorkbook([sheet]) }, answers: {} }
    const again = accepted(await (list === "people" ? previewPeople(admin, input) : previewMembers(admin, input, NOW)))
    expect([again.questions.filter(({ by }) => !by), again.counts.unchanged]).toEqual([[], sheet.rows.length])
  }

  const { id: keptId } = await db().person.create({ data: { name: "段玉蓝", keptFor: "" } })
  const { mergeId } = accepted(await mergePersons(admin, { keptId, goneIds: [rows[0].personId] }, NOW))
  expect(await keptOf(keptId)).toEqual(kept)
  accepted(await splitPersons(admin, { mergeId }))
  expect([await keptOf(keptId), await keptOf(rows[0].personId)]).toEqual([[], kept])
})

test("the export has the further numbers, masked as the first is, and reads back as unchanged", async () => {
  await importList("姓名,单位,手机,办公电话\n路远航,县气象局,13800000031,86120031、8031")
  const exported = async (maskPhones: boolean) => {
    await db().officeSettings.deleteMany()
    await db().officeSettings.create({ data: { settings: { maskPhones } } })
    const sheet = await directorySheet(admin, "people", directoryView.parse({ q: "路远航" }), NOW, "zh-CN")
    const file = { name: "导出.xlsx", bytes: await writeWorkbook([sheet]) }
    const [row] = accepted(await previewPeople(admin, { file, answers: {} })).tables[0].rows
    return [...sheet.rows[0].slice(3, 5), row.status, row.problems]
  }
  expect(await exported(true)).toEqual(["138****0031", "****、****0031", "unchanged", undefined])
  expect(await exported(false)).toEqual(["13800000031", "8031、86120031", "unchanged", undefined])
})

test("the preview says from which day new members count", async () => {
  const { bodyId } = await bodyWith(admin, "农委", "姓名\n钟启明")
  const notesOf = async (names: string, fromDay: string) =>
    accepted(await previewMembers(admin, { bodyId, file: sheetOf(`姓名\n${names}`), answers: {}, fromDay }, NOW)).notes
  const both = "钟启明\n傅晓岚"
  expect(await notesOf(both, "2026-03-01")).toEqual([{ code: "members_from", data: { count: 1, day: "2026-03-01" } }])
  expect(await notesOf(both, "")).toEqual([{ code: "members_from_start", data: { count: 1, day: "" } }])
  expect(await notesOf("钟启明", "2026-03-01")).toEqual([])
})
