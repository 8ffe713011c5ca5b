import { expect, onTestFinished, test, vi } from "vitest"
import { POST } from "@/app/p/[link]/forms/[form]/route"
import { GET } from "@/app/p/[link]/tasks/route"
import { db } from "@/lib/platform/db"
import { finishTask } from "@/lib/session/tasks/store/work"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { plenaryWithStaff } from "./stage"

freshDatabase()

const sheet = async (link: string): Promise<string> =>
  (await GET(new Request(`http://localhost/p/${link}/tasks`), { params: Promise.resolve({ link }) })).text()

/** Posts as a browser without scripts does, and returns the result in the address. */
async function post(link: string, form: string, taskId = ""): Promise<string | undefined> {
  const body = new URLSearchParams({ taskId, result: "已订" })
  const request = new Request(`http://localhost/p/${link}/forms/${form}`, { method: "POST", body })
  const answer = await POST(request, { params: Promise.resolve({ link, form }) })
  return answer.headers.get("location")?.replace(`/p/${link}/tasks?`, "")
}

test("a finished task stays listed, and only its owner takes it back", async () => {
  const { owner, addTask, addStaff } = await plenaryWithStaff()
  const id = await addTask("订车")
  await post(owner.link, "accept-tasks")
  await post(owner.link, "finish-task", id)
  expect(await sheet(owner.link)).toMatch(/订车.*forms\/reopen-task/)
  expect(await post((await addStaff("郭勇")).link, "reopen-task", id)).toBe("refused=no_such_task")
  expect(await post(owner.link, "reopen-task", id)).toBe("said=taskReopened")
  expect(await db().task.findUnique({ where: { id } })).toMatchObject({ status: "ACCEPTED", doneAt: null })
})

test("a task stays finished if the office finished it, or its meeting is cancelled", async () => {
  const { eventId, actor, owner, addTask, cancel } = await plenaryWithStaff()
  const [taskId, ownId] = [await addTask("订车"), await addTask("订餐")]
  accepted(await finishTask(actor, { eventId, taskId, result: "已订" }, new Date()))
  expect(await post(owner.link, "reopen-task", taskId)).toBe("refused=task_stays_finished")
  await post(owner.link, "finish-task", ownId)
  await cancel()
  expect(await post(owner.link, "reopen-task", ownId)).toBe("refused=task_stays_finished")
  expect(await sheet(owner.link)).not.toContain("reopen-task")
})

test("the sheet gives the meeting's time, and marks a deadline that has moved", async () => {
  const { owner, addTask, move } = await plenaryWithStaff()
  await addTask("订车", { leadMinutes: 60 })
  await post(owner.link, "accept-tasks")
  expect(await sheet(owner.link)).not.toContain("期限已调整")
  await move("07:30-08:30")
  expect(await sheet(owner.link)).toMatch(/期限已调整.*全会 · 会议时间：1月12日 周二 07:30/)
})

test("the sheet says that it covers one event, and falls back on a sender that takes replies", async () => {
  const { owner, addTask } = await plenaryWithStaff()
  await addTask("订车")
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  vi.stubEnv("MAIL_FROM", "no-reply@example.org")
  expect(await sheet(owner.link)).toMatch(/本任务单仅列.*日常联系方式/)
  vi.stubEnv("MAIL_FROM", "会务 <events@example.org>")
  expect(await sheet(owner.link)).toContain('href="mailto:events@example.org"')
})

test("the sheet names the event's contact, or else whoever assigned the task", async () => {
  const { eventId, actor, owner, addTask } = await plenaryWithStaff()
  await addTask("订车")
  await db().user.update({ where: { id: actor.id }, data: { email: "office@example.org" } })
  expect(await sheet(owner.link)).toContain('href="mailto:office@example.org"')
  await db().event.update({ where: { id: eventId }, data: { settings: { contactPhone: "8123" } } })
  expect(await sheet(owner.link)).toContain('href="tel:8123"')
})

test("a sheet that is its link's only page has no way back", async () => {
  const { owner, addStaff } = await plenaryWithStaff()
  await db().participation.update({ where: { id: owner.id }, data: { tasksOnly: true } })
  expect(await sheet(owner.link)).not.toContain("←")
  expect(await sheet((await addStaff("郭勇")).link)).toContain("←")
})

test("the sheet lists tasks in order of time, and its owner confirms them one by one", async () => {
  const { owner, addTask, addStaff } = await plenaryWithStaff()
  const ownerId = (await addStaff("郭勇")).id
  await addTask("收尾")
  const id = await addTask("订车", { dueAt: "2027-01-12T08:00:00+08:00" })
  await addTask("订餐", { dueAt: "2027-01-11T08:00:00+08:00", ownerId, helperIds: [owner.id] })
  expect(await sheet(owner.link)).toMatch(/全部收到（2 项）.*订餐.*订车.*收尾/)
  expect(await post(owner.link, "accept-task", id)).toBe("said=tasksAccepted")
  const confirmed = await sheet(owner.link)
  expect(confirmed).toMatch(/订车.*已确认收到.*收尾.*forms\/accept-task"/)
  expect(confirmed.match(/forms\/accept-task"/g)).toHaveLength(1)
})
