// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { GET as feed } from "@/app/p/[link]/tasks.ics/route"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { updateEvent } from "@/lib/core/events/store/update"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { putNewsAway } from "@/lib/core/notices/store/by-hand"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { ownTasks, taskPageData } from "@/lib/session/tasks/queries/tasks"
import { editTasksInput } from "@/lib/session/tasks/schema"
import { printTasks } from "@/lib/session/tasks/store/papers"
import { assignOwner, deleteTask, editTasks } from "@/lib/session/tasks/store/plan"
import { acceptOwnTasks, finishTask } from "@/lib/session/tasks/store/work"
import { editPlan, editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { eventCounts } from "@/lib/workflows/readiness/queries/nav-marks"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { newsOnHome } from "@/tests/support/home-news"
import { textOf } from "@/tests/support/pdf-text"
import { remindOfTasks } from "@/tests/support/reminders"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { plenaryWithStaff } from "./stage"

freshDatabase()
const dueAt = "2027-01-11T09:00:00.000Z"
const LATER = new Date("2027-01-12T01:30:00Z")
const titles = (tasks: readonly { title: string }[]) => tasks.map(({ title }) => title).sort()

/** The plenary has an open and a finished task, and the event an open one. */
async function withTasks() {
  const stage = await plenaryWithStaff()
  const { eventId, actor, addTask } = stage
  const openId = await addTask("摆放桌牌", { dueAt })
  await addTask("预订车辆", { dueAt, meetingId: null })
  const taskId = await addTask("发出通知", { dueAt })
  accepted(await finishTask(actor, { eventId, taskId, result: "已发" }, LATER))
  return { ...stage, openId }
}

test("open tasks of a cancelled meeting leave the lists and the count, and come back with it", async () => {
  const { eventId, actor, owner, cancel, restore } = await withTasks()
  const { event } = (await eventFor(actor, eventId)) as EventAccess
  const shown = async () => ({
    desk: titles((await taskPageData(eventId)).tasks),
    own: titles(await ownTasks(eventId, owner.id)),
    late: (await eventCounts(actor, event, LATER)).tasks?.count,
  })
  const before = await shown()
  expect(before.late).toBe(2)
  await cancel()
  expect(await shown()).toEqual({ desk: ["发出通知", "预订车辆"], own: ["发出通知", "预订车辆"], late: 1 })
  expect(titles((await taskPageData(eventId)).calledOff)).toEqual(["摆放桌牌"])
  await restore()
  expect(await shown()).toEqual(before)
})

test("accepting all of one's tasks leaves out those of a cancelled meeting", async () => {
  const { eventId, owner, cancel } = await withTasks()
  await cancel()
  const byLink = { kind: "delegate", eventId, participationId: owner.id, name: "苏波" } as const
  accepted(await acceptOwnTasks(byLink, { eventId }, LATER))
  expect(titles(await db().task.findMany({ where: { eventId, status: "ACCEPTED" } }))).toEqual(["预订车辆"])
})

test.each(["breakdown", "assignment", "notebook"] as const)("they are not on the paper %s", async (paper) => {
  const { eventId, actor, cancel } = await withTasks()
  await cancel()
  const input = { eventId, paper, of: "", format: "pdf" } as const
  const { bytes } = accepted(await printTasks(actor, input, { locale: "zh-CN", now: LATER }))
  const text = (await textOf(bytes)).flatMap(({ boxes }) => boxes.map((box) => box.text)).join("")
  expect(text).toContain("预订车辆")
  expect(text).not.toContain("摆放桌牌")
})

test("the calendar cancels them and confirms them again, each time with a higher sequence", async () => {
  const { owner, openId, cancel, restore } = await withTasks()
  const entry = async () => {
    const request = new Request(`http://localhost/p/${owner.link}/tasks.ics`)
    const calendar = await (await feed(request, { params: Promise.resolve({ link: owner.link }) })).text()
    const text = calendar.split("BEGIN:VEVENT").find((part) => part.includes(openId)) ?? ""
    return [/STATUS:(\w+)/.exec(text)?.[1], Number(/SEQUENCE:(\d+)/.exec(text)?.[1])]
  }
  expect(await entry()).toEqual(["CONFIRMED", 0])
  await cancel()
  expect(await entry()).toEqual(["CANCELLED", 1])
  await restore()
  expect(await entry()).toEqual(["CONFIRMED", 2])
})

test("the owner hears once that a task is called off, and once that it is back", async () => {
  const { eventId, owner, addTask, cancel, restore } = await plenaryWithStaff()
  await addTask("摆放桌牌", { dueAt })
  await db().task.updateMany({ where: { eventId }, data: { status: "ACCEPTED" } })
  let now = Date.parse("2027-01-04T09:00+08:00")
  const news = async () => {
    now += 60_000
    await remindOfTasks(new Date(now))
    const dedupeKey = { startsWith: "task:", endsWith: owner.id }
    const mails = await db().outboxMessage.findMany({ where: { dedupeKey }, select: { payload: true } })
    await db().outboxMessage.deleteMany()
    return JSON.stringify(mails)
  }
  expect(await news()).toContain("新交办 · 摆放桌牌")
  for (const _ of ["first time", "second time"]) {
    await cancel()
    expect(await news()).toContain("会议已取消，无须办理 · 摆放桌牌")
    expect(await news()).toBe("[]")
    await restore()
    expect(await news()).toContain("会议已恢复，请继续办理 · 摆放桌牌")
    expect(await news()).toBe("[]")
  }
})

test("the reminder of a task is not passed on once the task is finished", async () => {
  const { eventId, actor, openId } = await withTasks()
  await db().person.updateMany({ data: { email: "" } })
  await remindOfTasks(LATER)
  const untold = async () =>
    JSON.stringify((await waitingLines(LATER)).filter((line) => line.eventId === eventId).map(({ words }) => words))
  expect(await untold()).toContain("摆放桌牌")
  accepted(await finishTask(actor, { eventId, taskId: openId, result: "已摆" }, LATER))
  expect(await untold()).not.toContain("摆放桌牌")
  expect(await untold()).toContain("预订车辆")
})

test.each([
  { hasHeard: false, steps: [], reasons: ["新交办、已逾期"] },
  { hasHeard: false, steps: ["postpone"], reasons: ["新交办"] },
  { hasHeard: false, steps: ["takeAway"], reasons: [] },
  { hasHeard: false, steps: ["cancel"], reasons: [] },
  { hasHeard: true, steps: ["postpone"], reasons: ["期限已调整"] },
  { hasHeard: true, steps: ["postpone", "bringForward"], reasons: [] },
  { hasHeard: true, steps: ["takeAway"], reasons: ["不再由您办理"] },
  { hasHeard: true, steps: ["remove"], reasons: ["不再由您办理"] },
  { hasHeard: true, steps: ["removeMeeting"], reasons: ["不再由您办理"] },
  { hasHeard: false, steps: ["removeMeeting"], reasons: [] },
  { hasHeard: true, steps: ["cancel", "restore"], reasons: [] },
])("after $steps an owner is told $reasons (had heard: $hasHeard)", async ({ hasHeard, steps, reasons }) => {
  const { eventId, actor, owner, addTask, cancel, restore } = await plenaryWithStaff()
  const time = vi.spyOn(clock, "now").mockReturnValue(LATER)
  onTestFinished(() => time.mockRestore())
  await db().person.updateMany({ data: { email: "" } })
  const taskIds = [await addTask("摆放桌牌", { dueAt })]
  const move = (days: number) => async () =>
    accepted(await editTasks(actor, editTasksInput.parse({ eventId, taskIds, days })))
  const actions = {
    cancel,
    restore,
    postpone: move(4),
    bringForward: move(-4),
    takeAway: async () => accepted(await assignOwner(actor, { eventId, taskIds, ownerId: null })),
    async removeMeeting() {
      const { meetingId } = await db().task.findUniqueOrThrow({ where: { id: taskIds[0] } })
      accepted(await editPlan(deleteMeeting)(actor, { eventId, meetingId, confirmed: true }, LATER))
    },
    remove: async () => accepted(await deleteTask(actor, { eventId, taskId: taskIds[0] })),
  }
  await remindOfTasks(LATER)
  if (hasHeard) await tellEverybody(LATER)
  for (const step of steps) {
    await actions[step]()
    await remindOfTasks(LATER)
  }
  const lines = (await waitingLines(LATER)).filter(({ participationId }) => participationId === owner.id)
  expect(lines.flatMap(({ words }) => words.lines.map(({ text }) => text.split(" · ")[0]))).toEqual(reasons)
})

test("the home says that a task is taken away until that is acknowledged, and does not repeat a new one", async () => {
  const { eventId, actor, addTask, addStaff } = await plenaryWithStaff()
  const time = vi.spyOn(clock, "now").mockReturnValue(LATER)
  onTestFinished(() => time.mockRestore())
  const { id: ownerId } = await addStaff("郑岚")
  await db().person.updateMany({ data: { email: "" } })
  const taskIds = [await addTask("摆放桌牌", { dueAt, ownerId })]
  await remindOfTasks(LATER)
  expect(await newsOnHome("郑岚", LATER)).toBe("")
  time.mockReturnValue(new Date(+LATER + 60_000))
  accepted(await assignOwner(actor, { eventId, taskIds, ownerId: null }))
  expect(await newsOnHome("郑岚", clock.now())).toContain("不再由您办理 · 摆放桌牌")
  await putNewsAway(ownerId)
  expect(await newsOnHome("郑岚", clock.now())).toBe("")
})

test("nobody is told of a task that they gave themselves", async () => {
  const { actor, owner, addTask, addStaff } = await plenaryWithStaff()
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: owner.id } })
  await db().user.update({ where: { id: actor.id }, data: { personId } })
  const ids = [owner.id, (await addStaff("吴倩")).id]
  for (const ownerId of ids) await addTask("摆放桌牌", { ownerId })
  await remindOfTasks(new Date("2020-01-06T10:00+08:00"))
  const mailsTo = (id: string) => db().outboxMessage.count({ where: { dedupeKey: { endsWith: id } } })
  expect(await Promise.all(ids.map(mailsTo))).toEqual([0, 1])
})

test("an event that is brought forward takes overtaken deadlines along, and owners hear its first day", async () => {
  const { eventId, actor, owner, addTask, deadlines } = await plenaryWithStaff()
  const now = new Date("2026-12-21T10:00+08:00")
  await db().person.updateMany({ data: { email: "" } })
  await addTask("印材料", { meetingId: null, dueAt })
  await addTask("付定金", { meetingId: null, dueAt: "2027-01-04T09:00:00Z" })
  await remindOfTasks(now)
  await tellEverybody(now)
  const days = { startsOn: "2027-01-08", endsOn: "2027-01-12", zone: "Asia/Shanghai" }
  const later = new Date(+now + 60_000)
  const details = { title: "年会", shortTitle: "", ...days }
  accepted(await editPlanAs(actor, () => updateEvent(actor, eventId, details), later))
  expect(await deadlines()).toEqual({ 印材料: "01-07 17:00", 付定金: "01-04 17:00" })
  const line = (await waitingLines(later)).find(({ participationId }) => participationId === owner.id)
  expect(line.words.lines[0].text).toContain("活动日期已调整 · 付定金 · 活动开始日期：1月8日")
})
