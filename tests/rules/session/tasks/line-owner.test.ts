import { expect, test } from "vitest"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { dueOfLine, lineGround } from "@/tests/support/task-line"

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
  ["唐主任周四前审稿", "唐主任", "审稿"],
  ["沙发周五前搬走", "沙发", "搬走"],
  ["小车周五前加油", "小车", "加油"],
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

test.each([
  ["小周周二前调试音响", "new:小周", "调试音响", "01-12 18:00"],
  ["小周周五调试音响", "new:小周", "调试音响", "01-08 18:00"],
  ["请吴刚周五上午8点半负责签到", "new:吴刚", "签到", "01-08 08:30"],
  ["老李明天下午送材料", "new:老李", "送材料", "01-07 18:00"],
  ["由王芳负责会场布置，1月23日前", "new:王芳", "会场布置", "01-23 18:00"],
  ["张主任周四前审稿", "new:张主任", "审稿", "01-07 18:00"],
  ["张副主任明天审稿", "new:张副主任", "审稿", "01-07 18:00"],
  ["麻烦吴刚科长明天审稿", "new:吴刚", "审稿", "01-07 18:00"],
  ["请何小川同志于明天送材料", "new:何小川", "送材料", "01-07 18:00"],
  ["欧阳明明天送材料", "new:欧阳明", "送材料", "01-07 18:00"],
  ["王芳务必周五前订餐", "new:王芳", "订餐", "01-08 18:00"],
  ["王芳下周一订餐", "new:王芳", "订餐", "01-11 18:00"],
  ["让柴静明天订餐", "new:柴静", "订餐", "01-07 18:00"],
  ["周二前调试音响", null, "调试音响", "01-12 18:00"],
  ["周五下午调试音响", null, "调试音响", "01-08 18:00"],
  ["请周五上午8点半签到", null, "签到", "01-08 08:30"],
  ["高清投影周五前调试", null, "高清投影调试", "01-08 18:00"],
  ["方案周五前定稿", null, "方案定稿", "01-08 18:00"],
  ["小会议室周五前打扫", null, "小会议室打扫", "01-08 18:00"],
  ["请示件周五前报送", null, "请示件报送", "01-08 18:00"],
  ["毛巾周五前备齐", null, "毛巾备齐", "01-08 18:00"],
  ["麻烦周五前订餐", null, "麻烦订餐", "01-08 18:00"],
  ["老干部周五前通知到", null, "老干部通知到", "01-08 18:00"],
])("%s, without spaces, has the owner %s", (line, ownerId, title, due) => {
  const read = readTaskLine(line, context)
  expect([read.task.ownerId, read.task.title, dueOfLine(read), read.questions]).toEqual([ownerId, title, due, []])
})
