import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { GET as feed } from "@/app/p/[link]/tasks.ics/route"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { createTaskInput, editTasksInput } from "@/lib/session/tasks/schema"
import { assignOwner, createTask, editTasks } from "@/lib/session/tasks/store/plan"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { plenaryWithStaff, takeTaskMails } from "./stage"

freshDatabase({ forEachTest: true })

const at = (time: string): Date => new Date(`2027-01-${time}+08:00`)
const iso = (time: string): string => at(time).toISOString()

beforeEach(() => {
  vi.spyOn(clock, "now").mockReturnValue(at("04T10:00"))
})
afterEach(() => {
  vi.restoreAllMocks()
})

async function mailsAt(time: string): Promise<string[]> {
  await remindOfTasks(at(time))
  return takeTaskMails()
}

async function acceptAll(): Promise<void> {
  await mailsAt("04T10:05")
  await db().task.updateMany({ data: { status: "ACCEPTED" } })
}

test("a person gets one reminder a day across events, but hears of a change at once", async () => {
  const first = await plenaryWithStaff()
  const second = await plenaryWithStaff()
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: first.owner.id } })
  await db().participation.update({ where: { id: second.owner.id }, data: { personId } })
  const taskIds = [await first.addTask("订车", { dueAt: iso("07T11:00") })]
  await second.addTask("订餐", { dueAt: iso("08T11:00") })
  await acceptAll()
  expect(await mailsAt("06T09:00")).toEqual([expect.stringContaining("即将到期 · 订车")])
  expect(await mailsAt("07T09:00")).toEqual([expect.stringContaining("即将到期 · 订餐")])
  expect(await mailsAt("07T12:00")).toEqual([])
  vi.mocked(clock.now).mockReturnValue(at("07T13:00"))
  accepted(await editTasks(first.actor, editTasksInput.parse({ eventId: first.eventId, taskIds, days: 1 })))
  expect(await takeTaskMails()).toEqual([expect.stringContaining("期限已调整 · 订车")])
  expect(await mailsAt("07T14:00")).toEqual([])
  expect(await mailsAt("08T09:00")).toEqual([expect.stringContaining("即将到期 · 订车")])
})

test("after the end of a meeting or the event, only work for afterwards is reminded of", async () => {
  const { addTask } = await plenaryWithStaff()
  await addTask("摆放桌牌", { dueAt: iso("12T08:00") })
  await addTask("订车", { dueAt: iso("11T08:00"), meetingId: null })
  await addTask("整理记录", { dueAt: iso("12T17:00"), stage: "after" })
  await addTask("结算费用", { dueAt: iso("18T17:00"), meetingId: null })
  await acceptAll()
  const titles = (await mailsAt("20T09:00")).join().match(/摆放桌牌|订车|整理记录|结算费用/g)
  expect(new Set(titles)).toEqual(new Set(["整理记录", "结算费用"]))
})

test("an ordinary event reminds of unconfirmed work, but not whoever gave it to themselves", async () => {
  const { eventId, actor, owner, addTask, addStaff } = await plenaryWithStaff()
  await db().event.update({ where: { id: eventId }, data: { settings: initialSettings("ordinary") } })
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: owner.id } })
  await db().user.update({ where: { id: actor.id }, data: { personId } })
  await addTask("订车")
  const taskIds = [await addTask("订餐")]
  accepted(await assignOwner(actor, { eventId, taskIds, ownerId: (await addStaff("吴倩")).id }))
  await mailsAt("04T10:05")
  expect(await mailsAt("05T09:00")).toEqual([expect.stringContaining("尚未接收 · 订餐")])
})

test("work with a start is overdue only after its end, is in the calendar whole, and moves whole", async () => {
  const { eventId, actor, owner, fields, addTask, move } = await plenaryWithStaff()
  const hours = { startsAt: iso("12T07:30"), dueAt: iso("12T09:00") }
  const id = await addTask("签到台", { ...hours, leadMinutes: 0 })
  expect(await mailsAt("04T10:05")).toEqual([expect.stringContaining("办理时间：1月12日 周二 07:30–09:00")])
  await acceptAll()
  expect(await mailsAt("12T08:05")).toEqual([])
  const request = new Request(`http://localhost/p/${owner.link}/tasks.ics`)
  const calendar = await (await feed(request, { params: Promise.resolve({ link: owner.link }) })).text()
  expect(calendar).toMatch(/DTSTART:20270111T233000Z\s+DTEND:20270112T010000Z/)
  const stored = () => db().task.findUniqueOrThrow({ where: { id } })
  await move("14:00-15:00")
  expect(await stored()).toMatchObject({ startsAt: at("12T12:30"), dueAt: at("12T14:00") })
  accepted(await editTasks(actor, editTasksInput.parse({ eventId, taskIds: [id], days: 1 })))
  expect(await stored()).toMatchObject({ startsAt: at("13T12:30"), dueAt: at("13T14:00") })
  const backwards = createTaskInput.parse({ ...fields, title: "签到台", startsAt: hours.dueAt, dueAt: hours.startsAt })
  expect(codeOf(await createTask(actor, backwards))).toBe("task_start_not_before_deadline")
})
