import { expect, test } from "vitest"
import { openOffice } from "@/lib/core/events/store/office"
import { db } from "@/lib/platform/db"
import { previewTemplate } from "@/lib/session/tasks/queries/template-import"
import { printTasks } from "@/lib/session/tasks/store/papers"
import { removeTemplate } from "@/lib/session/tasks/store/templates"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { saveTemplate } from "@/tests/support/imports/template"
import { expectWayBack } from "@/tests/support/row-steps"

freshDatabase()

test("a template is imported, replaced and removed in steps that go back, and its export changes nothing", async () => {
  const { eventId, organiser, outsider } = await smallSession()
  await openOffice()
  const save = (rows: string, actor = organiser) =>
    saveTemplate(actor, {
      eventId,
      name: "例会",
      file: new File([`编号,适用,板块,任务,期限,经办科室\n${rows}`], "表.csv"),
    })
  await expectWayBack(organiser, [
    () => save("1,活动,会场,开门,会前1天,行政科\n2,活动,会场,备茶,会前1天,"),
    () => removeTemplate(organiser, { eventId, name: "例会" }),
    () => save("1,活动,会场,开门,会前1天,行政科\n2,活动,会场,备茶,会前1天,"),
    () => save("1,活动,会场,开门,会前2天,"),
  ])
  expect(codeOf(await save("1,活动,会场,开门,会前3天,", outsider))).toBe("no_such_event")
  expect((await db().taskTemplate.findFirstOrThrow()).keptColumns).toEqual([[{ heading: "经办科室", text: "行政科" }]])
  for (const [name, kept] of [
    ["例会", ["经办科室"]],
    ["座谈会", []],
  ] as const) {
    const when = { now: new Date(), locale: "zh-CN" } as const
    const { bytes } = accepted(
      await printTasks(organiser, { eventId, paper: "template", of: name, format: "xlsx" }, when),
    )
    const again = accepted(
      await previewTemplate(organiser, { eventId, name, file: { name: "表.xlsx", bytes }, answers: {} }),
    )
    expect([again.questions, again.others, again.tables[0].columns.slice(9).map(({ heading }) => heading)]).toEqual([
      [],
      0,
      kept,
    ])
    expect(new Set(again.tables[0].rows.map(({ status }) => status))).toEqual(new Set(["unchanged"]))
  }
})
