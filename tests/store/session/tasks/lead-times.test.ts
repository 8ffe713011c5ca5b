import { expect, test } from "vitest"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { pastedFile } from "@/lib/kernel/sheets/list-files"
import { db } from "@/lib/platform/db"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { updateTaskInput } from "@/lib/session/tasks/schema"
import { applyKeyTasks, deleteTask, updateTask } from "@/lib/session/tasks/store/plan"
import { applyTemplate } from "@/lib/session/tasks/store/templates"
import { finishTask, reopenTask } from "@/lib/session/tasks/store/work"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { saveTemplate } from "@/tests/support/imports/template"
import { plenaryWithStaff } from "./stage"

freshDatabase()

const TEMPLATE = `编号,适用,板块,任务,期限
1,全体会议,会场,开门,会前2小时
2,全体会议,会场,巡视,开会后20分钟
3,全体会议,会场,清场,会后30分钟
4,全体会议,会场,取钥匙,会前1个工作日
5,活动,签到,汇总,开会后3小时
6,活动,后勤,返程,会后3小时`

async function withTemplate() {
  const stage = await plenaryWithStaff()
  const { eventId, actor, owner } = stage
  await db().taskTemplate.deleteMany()
  accepted(await saveTemplate(actor, { eventId, name: "例会", file: new File([TEMPLATE], "例会.csv") }))
  accepted(await applyTemplate(actor, { eventId, name: "例会", meetingId: null }))
  await db().task.updateMany({ where: { eventId }, data: { ownerId: owner.id } })
  const idOf = async (title: string) => (await db().task.findFirstOrThrow({ where: { eventId, title } })).id
  return { ...stage, idOf }
}

test("hours of the whole event are counted from its first and its last meeting that take place", async () => {
  const { move, addMeeting, cancel, restore, deadlines } = await withTemplate()
  await move("10:00-11:00")
  expect(await deadlines()).toMatchObject({ 汇总: "01-12 13:00", 返程: "01-12 14:00" })
  const closing = await addMeeting("闭幕会", "15:00-16:00")
  expect(await deadlines()).toMatchObject({ 汇总: "01-12 13:00", 返程: "01-12 19:00" })
  await cancel(closing)
  expect(await deadlines()).toMatchObject({ 返程: "01-12 14:00" })
  await restore(closing)
  expect(await deadlines()).toMatchObject({ 返程: "01-12 19:00" })
})

test("what comes after a meeting follows its end, unless its deadline is a date", async () => {
  const { move, addTask, deadlines } = await withTemplate()
  await addTask("交记录", { stage: "after", dueAt: "2027-01-12T12:00:00+08:00" })
  await addTask("倒茶", { stage: "during", dueAt: "2027-01-12T09:30:00+08:00" })
  await move("09:00-11:00")
  expect(await deadlines()).toMatchObject({
    开门: "01-12 07:00",
    巡视: "01-12 09:20",
    倒茶: "01-12 09:30",
    清场: "01-12 11:30",
    交记录: "01-12 12:00",
  })
})

test("a meeting that loses its time and is placed again takes its tasks along", async () => {
  const { eventId, actor, move, deadlines } = await withTemplate()
  accepted(await applyKeyTasks(actor, { eventId, titles: { NAME_CARDS: "桌牌摆放" } }))
  expect(await deadlines()).toMatchObject({ 桌牌摆放: "01-11 17:30" })
  await move("")
  await move("09:00-11:00", "2027-01-14")
  expect(await deadlines()).toMatchObject({
    取钥匙: "01-13 17:30",
    桌牌摆放: "01-13 17:30",
    开门: "01-14 07:00",
    巡视: "01-14 09:20",
    清场: "01-14 11:30",
  })
})

test("a task that is reopened or brought back catches up with its meeting", async () => {
  const { eventId, actor, idOf, move, deadlines } = await withTemplate()
  const finished = { eventId, taskId: await idOf("开门") }
  accepted(await finishTask(actor, { ...finished, result: "已开" }, new Date()))
  accepted(await deleteTask(actor, { eventId, taskId: await idOf("清场") }))
  const deletion = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
  await move("14:00-15:00")
  expect(await deadlines()).toMatchObject({ 开门: "01-12 07:00" })
  accepted(await reopenTask(actor, finished))
  accepted(await undoOrRedo(actor, { eventId, stepId: String(deletion.id), redo: false }))
  expect(await deadlines()).toMatchObject({ 开门: "01-12 12:00", 清场: "01-12 15:30" })
})

test("a lead time can be given, replaced by a date, and given again", async () => {
  const { actor, fields, addTask, move, deadlines } = await plenaryWithStaff()
  const taskId = await addTask("订车", { leadDays: 3, dueAt: "2030-01-01T00:00:00Z" })
  const change = async (more: object) => {
    const { revision } = await db().task.findUniqueOrThrow({ where: { id: taskId } })
    accepted(await updateTask(actor, updateTaskInput.parse({ ...fields, title: "订车", taskId, revision, ...more })))
  }
  expect(await deadlines()).toEqual({ 订车: "01-07 17:30" })
  await change({ dueAt: "2027-01-07T17:30:00+08:00", leadDays: null })
  await move("10:00-11:00")
  expect(await deadlines()).toEqual({ 订车: "01-07 17:30" })
  await change({ leadDays: 1 })
  await move("11:00-12:00", "2027-01-13")
  expect(await deadlines()).toEqual({ 订车: "01-12 17:30" })
  await change({ stage: "after", leadMinutes: 45 })
  expect(await deadlines()).toEqual({ 订车: "01-13 12:45" })
})

test("a lead time of a meeting without a time is counted when it gets one", async () => {
  const { addMeeting, addTask, move, deadlines } = await plenaryWithStaff()
  const meetingId = await addMeeting("座谈会", "")
  await addTask("试音", { meetingId, leadMinutes: 10 })
  expect(await deadlines()).toEqual({ 试音: null })
  await move("15:00-16:00", "2027-01-13", meetingId)
  expect(await deadlines()).toEqual({ 试音: "01-13 14:50" })
})

test("a pasted template makes tasks for every row, or names the row", async () => {
  const { eventId, actor, addMeeting, deadlines } = await plenaryWithStaff()
  const presidium = await addMeeting("主席团第一次会议", "15:00-16:00", "PRESIDIUM")
  await db().meetingScope.create({
    data: { meetingId: presidium, role: "ATTEND", kind: "PRESIDIUM", ref: "", position: 0 },
  })
  const text = `编号,适用,板块,任务,期限
1,活动,材料,印材料,会前3天
2,全体会议、主席团会议,桌牌,摆桌牌,会前半小时
3,每次会议,会场,开门,会前一天下午5点前
4,代表团会议,会场,备茶,会前1小时
5,活动,通知,发通知,会前5个工作日`.replaceAll(",", "\t")
  expect(accepted(await saveTemplate(actor, { eventId, name: "粘贴", file: pastedFile(text, "模板") })).create).toBe(5)
  const { notes } = accepted(await applyTemplate(actor, { eventId, name: "粘贴", meetingId: null }))
  expect(await deadlines()).toMatchObject({ 印材料: "01-09 09:00", 开门: "01-11 17:00", 发通知: "01-05 17:30" })
  expect(await db().task.count({ where: { eventId, title: "摆桌牌", leadMinutes: 30 } })).toBe(2)
  expect(notes).toContainEqual({ key: "template.unused", values: { names: { list: ["备茶（代表团会议）"] } } })
  expect(notes).toContainEqual({ key: "template.provisional", values: { names: { list: ["2027"] } } })
})

test("a preparation is due by the start of a meeting that is placed again before its date", async () => {
  const { addTask, move, deadlines } = await plenaryWithStaff()
  await addTask("试音", { dueAt: "2027-01-12T08:45:00+08:00" })
  await move("")
  await move("08:30-09:30")
  expect(await deadlines()).toEqual({ 试音: "01-12 08:30" })
})

test("a typed date stays when its meeting moves, and what was typed relative to the meeting follows it", async () => {
  const { eventId, meetingId, addTask, move, deadlines } = await plenaryWithStaff()
  const leadGround = await leadContextOf(await db().event.findUniqueOrThrow({ where: { id: eventId } }))
  const meetings = [{ id: meetingId, title: "全会", cancelled: false }]
  const context = { now: new Date("2027-01-04T02:00Z"), leadGround, staff: [], meetings }
  for (const line of [
    "1月11日中午前 送审",
    "1月11日前 印刷",
    "会前2小时 开门",
    "会前一天下午5点前 试音",
    "散会前半小时 备车",
  ]) {
    const { task } = readTaskLine(`${line} @全会`, context)
    await addTask(task.title, task)
  }
  const dates = { 送审: "01-11 12:00", 印刷: "01-11 18:00" }
  await move("15:00-16:00")
  expect(await deadlines()).toEqual({ ...dates, 开门: "01-12 13:00", 试音: "01-11 17:00", 备车: "01-12 15:30" })
  await move("10:00-11:00", "2027-01-14")
  expect(await deadlines()).toEqual({ ...dates, 开门: "01-14 08:00", 试音: "01-13 17:00", 备车: "01-14 10:30" })
})

test("key tasks stay in office hours when their meeting moves to the afternoon", async () => {
  const { eventId, actor, move, deadlines } = await plenaryWithStaff()
  accepted(await applyKeyTasks(actor, { eventId, titles: { NAME_CARDS: "桌牌摆放", MATERIALS: "材料分发" } }))
  await move("15:00-16:00")
  expect(await deadlines()).toMatchObject({ 桌牌摆放: "01-11 17:30", 材料分发: "01-11 15:00" })
})
