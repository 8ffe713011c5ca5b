import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { updateEvent } from "@/lib/core/events/store/update"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { loadTaskStates } from "@/lib/session/tasks/queries/task-states"
import { loadUnmailedTaskIds } from "@/lib/session/tasks/queries/unaddressed"
import { jobs } from "@/lib/session/tasks/store/jobs"
import { assignOwner, updateTask } from "@/lib/session/tasks/store/plan"
import { announceNewTasks } from "@/lib/session/tasks/store/remind"
import { sendTaskNow } from "@/lib/session/tasks/store/send-now"
import { acceptOwnTasks, finishTask, reopenTask } from "@/lib/session/tasks/store/work"
import { editPlan, editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { REMINDERS } from "@/lib/workflows/nouns/answers/reminders"
import { sendReminders } from "@/lib/workflows/reminders/store"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { plenaryWithStaff } from "./stage"

freshDatabase()

const NOW = new Date("2027-01-04T10:00+08:00")
const after = (minutes: number): Date => new Date(+NOW + minutes * 60_000)

beforeEach(() => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

async function takeMail(id: string): Promise<string> {
  const where = { dedupeKey: { endsWith: id } }
  const rows = await db().outboxMessage.findMany({ where })
  await db().outboxMessage.deleteMany({ where })
  return rows.map(({ payload }) => JSON.stringify(payload)).join()
}

test("the mail about a new task waits for three minutes from the task", async () => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  const { eventId, owner, addTask } = await plenaryWithStaff()
  const id = await addTask("订车")
  for (const { run } of jobs) await run(after(2))
  await sendReminders([REMINDERS.tasks], after(2))
  expect(await loadUnmailedTaskIds(eventId)).toEqual([id])
  await announceNewTasks(after(3))
  expect(await takeMail(owner.id)).toContain("新交办 · 订车")
  expect(await loadUnmailedTaskIds(eventId)).toEqual([])
})

test("sending now mails one owner's new tasks once, even in the quiet hours", async () => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  const night = after(13 * 60)
  const { eventId, actor, owner, addTask, addStaff } = await plenaryWithStaff()
  const other = await addStaff("郭勇")
  const taskId = await addTask("订车")
  await addTask("订餐")
  const othersId = await addTask("订房", { ownerId: other.id })
  await remindOfTasks(night)
  expect(await takeMail(owner.id)).toBe("")

  accepted(await sendTaskNow(actor, { eventId, taskId }, night))
  expect(await db().outboxMessage.count({ where: { dedupeKey: { endsWith: owner.id } } })).toBe(1)
  const mail = await takeMail(owner.id)
  for (const title of ["订车", "订餐"]) expect(mail).toContain(`新交办 · ${title}`)
  expect(await loadUnmailedTaskIds(eventId)).toEqual([othersId])

  accepted(await sendTaskNow(actor, { eventId, taskId }, night))
  expect(await takeMail(owner.id)).toBe("")
  expect(await db().auditEntry.count({ where: { eventId, action: "task.send" } })).toBe(2)
})

test("a helper hears of a task that its owner has already accepted, of a move, and of becoming its owner", async () => {
  const { eventId, actor, owner, addTask, addStaff, move } = await plenaryWithStaff()
  const { id } = await addStaff("郭勇")
  const taskIds = [await addTask("订车", { helperIds: [id] })]
  accepted(
    await acceptOwnTasks({ kind: "delegate", eventId, participationId: owner.id, name: "苏波" }, { eventId }, NOW),
  )
  await remindOfTasks(NOW)
  expect(await takeMail(id)).toMatch(/请您协办 · 订车.*苏波/)
  expect(await takeMail(owner.id)).toBe("")
  await move("14:00-15:00")
  await remindOfTasks(NOW)
  expect(await takeMail(id)).toContain("会议时间或地点已调整 · 订车")
  accepted(await assignOwner(actor, { eventId, taskIds, ownerId: id }))
  expect(await takeMail(id)).toContain("新交办 · 订车")
})

test("the owner and the helpers hear of every change to who works on their task", async () => {
  const { eventId, actor, owner, fields, addTask, addStaff } = await plenaryWithStaff()
  const [helper, heir] = [await addStaff("郭勇"), await addStaff("曹骏")]
  const taskId = await addTask("核对选票", { helperIds: [helper.id] })
  await remindOfTasks(NOW)
  expect(await takeMail(owner.id)).toMatch(/新交办 · 核对选票.*协办：郭勇/)
  await takeMail(helper.id)
  accepted(await assignOwner(actor, { eventId, taskIds: [taskId], ownerId: heir.id }))
  expect(await takeMail(helper.id)).toMatch(/办理人员已调整 · 核对选票.*负责人：曹骏/)
  expect(await takeMail(heir.id)).toMatch(/新交办 · 核对选票.*协办：郭勇/)
  const { revision } = await db().task.findUniqueOrThrow({ where: { id: taskId } })
  accepted(await updateTask(actor, { ...fields, taskId, revision, title: "核对选票", ownerId: heir.id }))
  expect(await takeMail(heir.id)).toMatch(/办理人员已调整 · 核对选票.*无协办人/)
  expect(await takeMail(helper.id)).toContain("不再由您办理")
})

test("each write that changes a sent task stores what its people knew, once and without the job", async () => {
  const { eventId, actor, meetingId, owner, addTask, addStaff, move, cancel, restore } = await plenaryWithStaff()
  const helper = await addStaff("郭勇")
  const helperIds = [helper.id]
  const taskId = await addTask("订车", { leadMinutes: 60, helperIds })
  await addTask("订餐", { meetingId: null, leadDays: 1, helperIds })
  await remindOfTasks(NOW)
  const days = { title: "年会", shortTitle: "", startsOn: "2027-01-11", endsOn: "2027-01-15", zone: "Asia/Shanghai" }
  const writes = {
    move: () => move("14:00-15:00"),
    async undo() {
      const { id } = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
      accepted(await editPlan(undoOrRedo)(actor, { eventId, stepId: String(id), redo: false }))
    },
    cancel: () => cancel(),
    restore: () => restore(),
    days: async () => accepted(await editPlanAs(actor, () => updateEvent(actor, eventId, days))),
    async reopen() {
      accepted(await finishTask(actor, { eventId, taskId, result: "" }, NOW))
      await move("16:00-17:00")
      accepted(await reopenTask(actor, { eventId, taskId }))
    },
    remove: async () => accepted(await editPlan(deleteMeeting)(actor, { eventId, meetingId, confirmed: true }, NOW)),
  }
  const deadlines = async () =>
    new Map(Array.from(await loadTaskStates(db(), eventId), ([id, task]) => [id, task.calledOff ? "off" : task.dueAt]))
  for (const [name, write] of Object.entries(writes)) {
    await db().heardFact.deleteMany()
    const before = await deadlines()
    await write()
    const after = await deadlines()
    const changed = [...before].filter(([id, deadline]) => after.get(id) !== deadline)
    const heard = (await db().heardFact.findMany()).map(({ participationId, key, value }) =>
      [participationId, key, Object(value).sentence.values.deadline].join(),
    )
    expect(changed, name).toHaveLength(1)
    expect(heard.sort(), name).toEqual([owner.id, helper.id].map((id) => [id, ...changed[0]].join()).sort())
  }
})
