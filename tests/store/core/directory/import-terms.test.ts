import { beforeAll, expect, test } from "vitest"
import { directorySheet } from "@/lib/core/directory/queries/export"
import { previewMembers } from "@/lib/core/directory/queries/import-members"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { pastImportsFor } from "@/lib/workflows/undo/queries/imports"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { bodyWith, importInto, sheetOf } from "./office"

freshDatabase()

let admin: UserActor
beforeAll(async () => {
  admin = await makeUser("admin", "ADMINISTRATOR")
})

const termsIn = async (bodyId: string): Promise<string[]> =>
  (await db().bodyMember.findMany({ where: { bodyId }, include: { person: true }, orderBy: { id: "asc" } })).map(
    ({ person, fromDay, untilDay }) => `${person.name} ${fromDay}~${untilDay ?? ""}`,
  )
async function verdicts(bodyId: string, file: ReturnType<typeof sheetOf>): Promise<string[]> {
  const { tables } = accepted(await previewMembers(admin, { bodyId, file, answers: {}, fromDay: "2026-12-01" }, NOW))
  return tables[0].rows.map(({ status, problems = [] }) => [status, ...problems.map(({ code }) => code)].join())
}

test("terms are stored, and neither the file nor an export changes them again", async () => {
  const list = "姓名,任职时间,离任时间\n郑宏,2022.01,\n白玉山,2022年1月,2025.6\n江涛,,2024-03-05\n秦芳,2022.01,至今"
  const { bodyId } = await bodyWith(admin, "财经委", list)
  expect(await termsIn(bodyId)).toEqual([
    "郑宏 2022-01-01~",
    "白玉山 2022-01-01~2025-06-30",
    "江涛 ~2024-03-05",
    "秦芳 2022-01-01~",
  ])
  expect(await verdicts(bodyId, sheetOf(list))).toEqual(Array(4).fill("unchanged"))
  for (const former of [false, true]) {
    const sheet = await directorySheet(
      admin,
      "members",
      { ...directoryView.parse({}), body: bodyId, former },
      NOW,
      "zh-CN",
    )
    const file = { name: "成员.xlsx", bytes: Buffer.from(await writeWorkbook([sheet])) }
    expect(await verdicts(bodyId, file)).toEqual(["unchanged", "unchanged"])
  }
})

test("a newer file corrects a first day and adds a second term, but ends and reopens none", async () => {
  const head = "姓名,当选时间,辞职时间\n"
  const { bodyId } = await bodyWith(admin, "法制委", `${head}何立秋,2022-01-15,\n罗小雪,,\n马文远,2022.2,2023.5`)
  const newer = sheetOf(`${head}何立秋,2022年1月,\n罗小雪,,2025.6\n马文远,2022.2,`)
  expect(await verdicts(bodyId, newer)).toEqual([
    "unchanged",
    "unchanged,term_end_kept",
    "unchanged,former_member_kept",
  ])
  await importInto(admin, bodyId, `${head}罗小雪,2023.3,\n马文远,2025.2,`)
  expect(await termsIn(bodyId)).toEqual([
    "何立秋 2022-01-15~",
    "罗小雪 2023-03-01~",
    "马文远 2022-02-01~2023-05-31",
    "马文远 2025-02-01~",
  ])
})

test("a body lists only its own past imports", async () => {
  const { bodyId } = await bodyWith(admin, "农委", "姓名\n邵德昌")
  await bodyWith(admin, "城建委", "姓名\n郝守仁\n丁香")
  const { imports } = await pastImportsFor(admin, "directory", "directory.member_import", undefined, bodyId)
  expect(imports.map(({ created }) => created)).toEqual([1])
})
