import { beforeAll, expect, test } from "vitest"
import { previewMembers } from "@/lib/core/directory/queries/import-members"
import { previewPeople } from "@/lib/core/directory/queries/import-people"
import { importMembers } from "@/lib/core/directory/store/import-members"
import { importPeople } from "@/lib/core/directory/store/import-people"
import type { UserActor } from "@/lib/kernel/actor"
import type { ImportPreview } from "@/lib/kernel/sheets/import"
import { db } from "@/lib/platform/db"
import { readTables } from "@/lib/platform/xlsx"
import { officeJobs } from "@/lib/workflows/start/rules/imports"
import { recogniseTables } from "@/lib/workflows/start/rules/recognise"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { bodyWith, importInto, sheetOf } from "./office"

freshDatabase()

let admin: UserActor
beforeAll(async () => {
  admin = await makeUser("admin", "ADMINISTRATOR")
})

const previewOf = async (text: string): Promise<ImportPreview> =>
  accepted(await previewPeople(admin, { file: sheetOf(text), choices: null }))
const previewIn = async (bodyId: string, text: string): Promise<ImportPreview> =>
  accepted(await previewMembers(admin, { bodyId, fromDay: "", file: sheetOf(text), choices: null }, NOW))
const importList = async (text: string) =>
  importPeople(admin, { file: sheetOf(text), choices: null, digest: (await previewOf(text)).digest })
const shown = ({ rows }: ImportPreview): string[] =>
  rows.map(({ status, changes }) => [status, ...changes.map(({ field, from, to }) => `${field} ${from}>${to}`)].join())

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
  const other = await importPeople(admin, { file: sheetOf(listWith("8202")), choices: null, digest: preview.digest })
  expect(other).toMatchObject({ refusal: { code: "import_changed_meanwhile" } })
  expect(accepted(await importList(listWith("8201")))).toMatchObject({ updated: 1, unchanged: 0 })
  expect(await numbersOf("孙国庆")).toEqual(["13800000006", "8201"])
})

test("the first steps of an office keep office numbers too", async () => {
  const file = sheetOf("姓名,手机,办公电话\n韩雪梅,13800000010,8401")
  const { parts } = recogniseTables(accepted(await readTables(file)), "2027-01-05")
  const input = { file, choices: officeJobs([{ file, parts }]).at(0)?.choices ?? null }
  expect(input.choices).not.toBeNull()
  const { digest } = accepted(await previewPeople(admin, input))
  accepted(await importPeople(admin, { ...input, digest }))
  expect(await numbersOf("韩雪梅")).toEqual(["13800000010", "8401"])
})

test("the first steps of an office read 常委会职务 as the role, and leave the post", async () => {
  accepted(await importList("姓名,单位,职务,手机\n欧阳明华,县总工会,主席,13800000011"))
  const file = sheetOf("县人大常委会组成人员名单\n姓名,单位,常委会职务,手机\n欧阳明华,县总工会,副主任,13800000011")
  const { parts } = recogniseTables(accepted(await readTables(file)), "2027-01-05")
  const [job] = officeJobs([{ file, parts }])
  expect(job?.body).toBeDefined()
  const { bodyId } = await bodyWith(admin, "常委会", "姓名\n卫长青")
  const input = { bodyId, fromDay: "", file, choices: job?.choices ?? null }
  const { digest } = accepted(await previewMembers(admin, input, NOW))
  accepted(await importMembers(admin, { ...input, digest }, NOW))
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

test("a phone list does not take 常委会职务 for the post, and says that it is not read", async () => {
  accepted(await importList("姓名,职务,手机\n蒋文斌,财政局局长,13800000012"))
  const { rows, notes } = await previewOf("姓名,常委会职务,手机\n蒋文斌,委员,13800000012")
  expect(rows).toMatchObject([{ status: "unchanged" }])
  expect(JSON.stringify(notes)).toContain("常委会职务")
})

test("an office number that cannot be read is named at its cell", async () => {
  const { rows } = await previewOf("姓名,手机,办公电话\n钱卫东,13800000007,问总机")
  expect(rows).toMatchObject([
    { status: "create", problems: [{ field: "officePhone", code: "phone_letters", data: { value: "问总机" } }] },
  ])
})

test("a body's list keeps office numbers of new members and of those it has", async () => {
  const { bodyId } = await bodyWith(admin, "财经委", "姓名,手机\n周建军,13800000008")
  const list = "姓名,常委会职务,手机,办公电话\n周建军,,13800000008,8301\n吴桂芳,委员,13800000009,8302"
  expect(await importInto(admin, bodyId, list)).toMatchObject({ created: 1, updated: 1, unchanged: 0 })
  expect(await numbersOf("周建军")).toEqual(["13800000008", "8301"])
  expect(await numbersOf("吴桂芳")).toEqual(["13800000009", "8302"])
  expect(shown(await previewIn(bodyId, list))).toEqual(["unchanged", "unchanged"])
})

test("another 序号 is a change in a whole list, and is said to be left out in a part of it", async () => {
  const { bodyId } = await bodyWith(admin, "法制委", "序号,姓名\n1,冯志刚\n2,陈丽华\n3,褚天明")
  const part = await previewIn(bodyId, "序号,姓名\n1,陈丽华\n2,冯志刚")
  expect([shown(part), part.notes]).toEqual([["unchanged", "unchanged"], [{ code: "list_numbers_kept" }]])
  const list = "序号,姓名\n2,冯志刚\n1,陈丽华\n3,褚天明"
  expect(shown(await previewIn(bodyId, list))).toEqual(["update,listNumber 1>2", "update,listNumber 2>1", "unchanged"])
  expect(await importInto(admin, bodyId, list)).toMatchObject({ updated: 2, unchanged: 1 })
  const members = await db().bodyMember.findMany({
    where: { bodyId },
    include: { person: true },
    orderBy: { listNumber: "asc" },
  })
  expect(members.map(({ person }) => person.name)).toEqual(["陈丽华", "冯志刚", "褚天明"])
  expect(shown(await previewIn(bodyId, list))).toEqual(["unchanged", "unchanged", "unchanged"])
})
