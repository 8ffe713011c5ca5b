// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { lettersFor, paperOfLetter } from "@/lib/session/letters/queries"
import type { LetterContent } from "@/lib/session/letters/schema"
import type { LetterPaper } from "@/lib/session/letters/schema/paper"
import { draftLetter, editLetter } from "@/lib/session/letters/store/letters"
import { letterDocx } from "@/lib/session/letters/templates/docx"
import { unusedWords } from "@/lib/workflows/placeholders/rules/paste/marks"
import { readPastedPlaces, readReplyForm } from "@/lib/workflows/unit-table/queries/read"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { holdByUnit } from "@/tests/support/unit-meeting"
import { pasteIntoTable, unitPlaces } from "@/tests/support/unit-table"

freshDatabase()

let office: SmallOffice
beforeAll(async () => {
  office = await smallOffice("县政府办公室", ["周建国", "李明华"])
})

/** A meeting's letter as it stands after each of these edits. */
async function writeLetter(...edits: Partial<LetterContent>[]): Promise<{ eventId: string; paper: LetterPaper }> {
  const { eventId, meetingId } = await holdByUnit(office, "县财政局1人\n县教育局1人\n县民政局1人\n青山镇2人")
  const { letterId } = accepted(await draftLetter(office.admin, { eventId, kind: "meeting", meetingId }))
  for (const fields of edits) {
    const [{ revision }] = (await lettersFor(office.admin, eventId)).letters
    accepted(await editLetter(office.admin, { eventId, letterId, revision, edit: "fields", fields }))
  }
  const { letters, ground } = await lettersFor(office.admin, eventId)
  return { eventId, paper: await paperOfLetter(letters[0], ground, MONDAY) }
}

async function fillForm(paper: LetterPaper, unit: string, rows: string[][]): Promise<Buffer> {
  const tables = paper.tables.map((table) =>
    table.title === "回执"
      ? {
          ...table,
          rows: table.rows.map((cells, row) => cells.map((_, column) => rows[row]?.[column] ?? "")),
          foot: `${table.foot.replace("：", `：${unit}`)}王芳 13600000001`,
        }
      : table,
  )
  return Buffer.from(await letterDocx({ ...paper, tables }))
}

const answerBy = "2027-03-01T17:00"

it("attaches a short reply form once a letter asks for replies, unless it is taken off again", async () => {
  const { paper } = await writeLetter({ answerBy })
  expect(paper.tables.map(({ columns }) => columns.map(({ header }) => header))).toEqual([
    ["姓名", "职务", "手机", "是否参加", "请假事由或受托人"],
  ])
  expect((await writeLetter({ answerBy }, { answerBy, annexes: [] })).paper.tables).toEqual([])
})

it.each<Partial<LetterContent>>([
  { annexes: ["receipt"] },
  { annexes: ["schedule", "list", "receipt"], format: "full", copiesTo: "县委办公室" },
])("reads exactly the people whom units have entered in the form of a letter with %j", async (fields) => {
  const { eventId, paper } = await writeLetter({ answerBy, ...fields })
  const forms = {
    青山镇: [
      ["赵学军", "镇长", "13700000001", "是"],
      ["孙海燕", "副镇长", "", "√"],
    ],
    县财政局: [["马文斌", "局长", "", "否", "在省里培训"]],
    县教育局: [["杨丽萍", "局长", "", "否", "出差，委托副局长刘文博参加"]],
    县民政局: [["徐红梅"]],
  }
  const texts: string[] = []
  for (const [unit, rows] of Object.entries(forms)) {
    const file = { name: "通知.docx", bytes: await fillForm(paper, unit, rows) }
    texts.push(accepted(await readReplyForm(office.admin, eventId, file)))
  }
  const text = texts.join("\n\n")
  const { lines } = accepted(await readPastedPlaces(office.admin, { eventId, text, kind: "replies" }, MONDAY))
  expect(unusedWords(lines)).toEqual([])
  expect(await pasteIntoTable(office.admin, eventId, text)).toBe(5)
  expect(await unitPlaces(office.admin, eventId)).toMatchObject([
    { unit: "县财政局", state: "leave", reason: "在省里培训" },
    { unit: "县教育局", name: "刘文博", post: "副局长", inPlaceOf: "杨丽萍", reason: "出差" },
    { unit: "县民政局", name: "徐红梅" },
    { unit: "青山镇", name: "赵学军", post: "镇长" },
    { unit: "青山镇", name: "孙海燕", post: "副镇长" },
  ])
})
