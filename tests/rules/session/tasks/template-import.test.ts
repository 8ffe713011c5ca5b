import { expect, test } from "vitest"
import { SHIPPED_TEMPLATES } from "@/lib/session/tasks/data/templates"
import { TEMPLATE_COLUMNS } from "@/lib/session/tasks/rules/template-table"
import { readTemplate } from "@/tests/support/imports/lists/task-templates"
import { sheetOf } from "@/tests/support/imports/read"

test("tasks under an unknown heading are read after one question", () => {
  const tables = [sheetOf("序号|要办的事|期限|前置\n#1|摆桌牌|会前1天\n#2|试音|会前2小时|#1")]
  const { open } = readTemplate(tables)
  expect(open.map(({ code }) => code)).toEqual(["needed"])
  expect(readTemplate(tables, { answers: { [open[0].key]: "要办的事" } }).writes.rows).toEqual([
    ["1", "活动", "桌牌", "摆桌牌", "", "会前1天", "", "", ""],
    ["2", "活动", "音响设备", "试音", "", "会前2小时", "1", "", ""],
  ])
})

test.each(Object.entries(SHIPPED_TEMPLATES))("the shipped template %s is read whole without a question", (_, text) => {
  const { preview } = readTemplate([sheetOf(`${TEMPLATE_COLUMNS.join("|")}\n${text.trim()}`)])
  expect([preview.questions, preview.counts.create]).toEqual([[], text.trim().split("\n").length])
})

test("a task that the file lacks is named and removed, and one that cannot be read stays as it was", () => {
  const head = "编号|适用|板块|任务|期限\n1|活动|会场|开门|会前1天\n"
  const stored = readTemplate([sheetOf(`${head}2|活动|会场|备茶|会前1天\n3|活动|会场|关门|会后1天`)]).writes
  const { writes, preview, problems } = readTemplate([sheetOf(`${head}2|活动|会场|备茶|3月5日`)], { stored })
  expect([writes.rows, problems]).toEqual([stored.rows.slice(0, 2), ["unknown_value"]])
  expect(preview.notes).toContainEqual({ code: "template_dropped", data: { names: { list: ["关门"] } } })
})
