import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { loadUnmailedTaskIds } from "@/lib/session/tasks/queries/unaddressed"
import { jobs } from "@/lib/session/tasks/store/jobs"
import { assignOwner, updateTask } from "@/lib/session/tasks/store/plan"
import { announceNewTasks, remindOfTasks } from "@/lib/session/tasks/store/remind"
import { acceptOwnTasks } from "@/lib/session/tasks/store/work"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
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
  expect(await loadUnmailedTaskIds(eventId)).toEqual([id])
  await announceNewTasks(after(3))
  expect(await takeMail(owner.id)).toContain("新交办 · 订车")
  expect(await loadUnmailedTaskIds(eventId)).toEqual([])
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
