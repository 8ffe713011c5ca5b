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
  ["明天 何小川 印好材料", "new:何小川", "印好材料"],
  ["请何小川周五前印好材料", "new:何小川", "印好材料"],
  ["何小川负责印好材料", "new:何小川", "印好材料"],
  ["请何小川印好材料", "new:何小川", "印好材料"],
  ["印好材料 周五前 何小川", "new:何小川", "印好材料"],
  ["老李 明天 印好材料", "new:老李", "印好材料"],
  ["Mary Dunne prints the badges by 23 March", "new:Mary Dunne", "Prints the badges"],
  ["Mary Dunne is chasing sponsors", "new:Mary Dunne", "Chasing sponsors"],
  ["Seán O'Brien: lunch", "new:Seán O'Brien", "Lunch"],
  ["Tom Baker book lunch by Friday", "new:Tom Baker", "Book lunch"],
  ["Mary Dunne to email av@example.ie", "new:Mary Dunne", "Email av@example.ie"],
  ["Meet Mary Dunne to agree the menu", null, "Meet Mary Dunne to agree the menu"],
  ["Gala Dinner menu", null, "Gala Dinner menu"],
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
  ["小唐 明天 印好材料", "小唐", "印好材料"],
  ["文件 明天 印好", "文件", "印好"],
  ["Main Hall: test mics", "Main Hall", "Test mics"],
  ["唐敏华 印好材料", "唐敏华", "印好材料"],
  ["Ask Nina to book lunch", "Nina", "Book lunch"],
  ["Tom Reyse book lunch by Friday", "Tom Reyse", "Book lunch"],
])("%s offers a new person, who is taken only when chosen", (line, name, title) => {
  const ownerId = `new:${name}`
  expect(readTaskLine(line, context)).toMatchObject({
    questions: [{ part: "owner", options: expect.arrayContaining([ownerId]) }],
    task: { ownerId: null },
  })
  expect(readTaskLine(line, context, { owner: ownerId })).toMatchObject({ questions: [], task: { ownerId, title } })
})

test.each([
  ["Tom Reid tom@example.ie to confirm numbers", "Tom Reid", "Confirm numbers", "tom@example.ie", ""],
  [
    "Ann Reid (ann@example.ie, +353 87 123 4567): book lunch",
    "Ann Reid",
    "Book lunch",
    "ann@example.ie",
    "+353 87 123 4567",
  ],
  ["何小川13800138000 1月23日前 印好材料", "何小川", "印好材料", "", "13800138000"],
])("%s gives the new owner their contact details, unless declined", (line, name, title, email, phone) => {
  expect(readTaskLine(line, context)).toMatchObject({
    questions: [],
    unknown: [],
    ownerContact: { email, phone },
    task: { ownerId: `new:${name}`, title },
  })
  expect(readTaskLine(line, context, { declineNew: true }).task).toMatchObject({
    ownerId: null,
    title: expect.stringContaining(name),
  })
})
