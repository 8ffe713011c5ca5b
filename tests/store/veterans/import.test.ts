import { beforeEach, expect, test } from "vitest"
import { openOffice } from "@/lib/core/events/store/office"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { previewRoll } from "@/lib/veterans/queries/import"
import { rollPage } from "@/lib/veterans/queries/pages"
import { veteransOf } from "@/lib/veterans/queries/roll"
import { veteranPaperInput } from "@/lib/veterans/schema/round"
import { rollView, veteranInput } from "@/lib/veterans/schema/veteran"
import { importRoll } from "@/lib/veterans/store/import"
import { printVeteranPaper } from "@/lib/veterans/store/papers"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { saveVeteran } from "@/lib/veterans/store/veterans"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

const NOW = new Date("2027-01-05T09:00+08:00")
const LIST =
  "姓名,性别,类别,享受待遇,住址,党支部\n赵德厚,男,离休,副厅级,和平街12号,第一支部\n钱秀英,女,退休,,文昌路8号,"
let admin: UserActor

async function take(text: string, answers = {}) {
  const input = { file: { name: "名册.csv", bytes: Buffer.from(text) }, answers }
  return importRoll(admin, { ...input, digest: accepted(await previewRoll(admin, input, NOW)).digest }, NOW)
}

beforeEach(async () => {
  admin = await makeUser("guanli", "ADMINISTRATOR")
  await openOffice()
  accepted(await setUpRoll(admin, { bodyId: "", keeperIds: [] }))
})

test("imports go back with their updates, and the export has every column and changes nothing", async () => {
  await expectWayBack(admin, [() => take(LIST), () => take("姓名,电话,党支部\n赵德厚,13900007101,第二支部")])
  expect((await rollPage(admin, rollView.parse({ retirement: "honoured" }), NOW)).rows).toMatchObject([
    {
      name: "赵德厚",
      benefits: "副厅级",
      phone: "13900007101",
      keptColumns: [{ heading: "党支部", text: "第二支部" }],
    },
  ])
  for (const locale of ["zh-CN", "en"] as const) {
    const paper = veteranPaperInput.parse({ paper: "roll", format: "xlsx" })
    const { bytes } = accepted(await printVeteranPaper(admin, paper, { now: NOW, locale }))
    const { questions, tables } = accepted(
      await previewRoll(admin, { file: { name: "名册.xlsx", bytes }, answers: {} }, NOW),
    )
    expect([questions, tables[0].rows.map(({ status }) => status)]).toEqual([[], ["unchanged", "unchanged"]])
    expect(JSON.stringify(tables[0].rows[0].cells)).toMatch(/副厅级.*honoured.*第二支部/)
  }
})

test("transport needs are imported, kept by a blank cell, and come back from the export", async () => {
  const needs = async () =>
    (await veteransOf(db())).map(({ wheelchair, escort, ownWay, doorMinutes }) => [
      wheelchair,
      escort,
      ownWay,
      doorMinutes,
    ])
  const list = "姓名,类别,轮椅,陪同乘车,自行前往,上下车用时\n赵德厚,离休,需要,是,,12分钟\n钱秀英,退休,,否,√,"
  const expected = [
    [true, true, false, 12],
    [false, false, true, 0],
  ]
  accepted(await take(list))
  accepted(await take("姓名,电话,轮椅\n赵德厚,13900007101,"))
  expect(await needs()).toEqual(expected)
  for (const locale of ["zh-CN", "en"] as const) {
    const paper = veteranPaperInput.parse({ paper: "roll", format: "xlsx" })
    const { bytes } = accepted(await printVeteranPaper(admin, paper, { now: NOW, locale }))
    await db().veteran.updateMany({ data: { wheelchair: false, escort: false, ownWay: false, doorMinutes: 0 } })
    const input = { file: { name: "名册.xlsx", bytes }, answers: {} }
    accepted(await importRoll(admin, { ...input, digest: accepted(await previewRoll(admin, input, NOW)).digest }, NOW))
    expect(await needs()).toEqual(expected)
  }
})

test("undo leaves somebody who was changed since, and the form keeps their further columns", async () => {
  accepted(await take(LIST))
  const step = await newestStep()
  const [zhao] = await veteransOf(db())
  accepted(await saveVeteran(admin, veteranInput.parse({ ...zhao, retirement: "ordinary" }), NOW))
  accepted(await turnStep(admin, step))
  expect(await veteransOf(db())).toMatchObject([
    { name: "赵德厚", retirement: "ordinary", keptColumns: zhao.keptColumns },
  ])
})

test("somebody of the directory joins by their phone or by an answer, and is not entered twice", async () => {
  await db().person.createMany({ data: [{ name: "赵德厚", phone: "13900007101" }, { name: "钱秀英" }] })
  const text = "姓名,电话\n赵德厚,13900007101\n钱秀英,"
  expect(await take(text)).toMatchObject({ refusal: { code: "import_questions_open", count: 1 } })
  expect(accepted(await take(text, { veteran_known: "yes" })).create).toBe(2)
  expect([await db().person.count(), (await veteransOf(db())).length]).toEqual([2, 2])
})
