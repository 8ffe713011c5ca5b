import { expect, test } from "vitest"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { lineGround } from "@/tests/support/task-line"

const context = { ...lineGround(), staff: ["唐敏", "Tom Reyes", "Priya Nair"].map((name) => ({ id: name, name })) }

test.each([
  ["1月23日前 唐敏 印好会议材料30份", "唐敏", "印好会议材料30份"],
  ["请唐敏周五下午前印好材料", "唐敏", "印好材料"],
  ["请唐敏同志于周五前印好材料", "唐敏", "印好材料"],
  ["唐敏：印好材料", "唐敏", "印好材料"],
  ["印好材料 @唐敏 @开幕", "唐敏", "印好材料"],
  ["@何小川 明天 印好材料", "new:何小川", "印好材料"],
  ["安排车辆", null, "安排车辆"],
  ["Ask Priya to book lunch", "Priya Nair", "Book lunch"],
  ["@tom book lunch", "Tom Reyes", "Book lunch"],
  ["@Tom Book lunch", "Tom Reyes", "Book lunch"],
  ["@Tom Baker book lunch by Friday", "new:Tom Baker", "Book lunch"],
  ["Book lunch @Nina Ross Friday", "new:Nina Ross", "Book lunch"],
  ["Remember to book lunch", null, "Remember to book lunch"],
  ["Please book lunch", null, "Please book lunch"],
])("%s needs no question", (line, ownerId, title) => {
  expect(readTaskLine(line, context)).toMatchObject({ questions: [], unknown: [], task: { ownerId, title } })
})

test.each([
  ["明天 何小川 印好材料", "何小川", "印好材料"],
  ["请何小川周五前印好材料", "何小川", "印好材料"],
  ["唐敏华 印好材料", "唐敏华", "印好材料"],
  ["Ask Nina to book lunch", "Nina", "Book lunch"],
  ["Tom Baker book lunch by Friday", "Tom Baker", "Book lunch"],
])("%s offers a new person, who is taken only when chosen", (line, name, title) => {
  const ownerId = `new:${name}`
  expect(readTaskLine(line, context)).toMatchObject({
    questions: [{ part: "owner", options: expect.arrayContaining([ownerId]) }],
    task: { ownerId: null },
  })
  expect(readTaskLine(line, context, { owner: ownerId })).toMatchObject({ questions: [], task: { ownerId, title } })
})
