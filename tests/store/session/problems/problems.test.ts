import { afterEach, expect, test, vi } from "vitest"
import { takeSeen } from "@/app/_link/home/seen"
import { POST } from "@/app/p/[link]/forms/[form]/route"
import { GET } from "@/app/p/[link]/tasks/route"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { loadProblemDesk } from "@/lib/session/problems/queries/desk"
import { answerProblemInput, PROBLEM_LIMITS } from "@/lib/session/problems/schema"
import { answerProblem } from "@/lib/session/problems/store/answer"
import { reportProblem } from "@/lib/session/problems/store/report"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { readHome } from "@/tests/support/read-home"
import { makeUser } from "@/tests/support/users"
import { plenaryWithStaff } from "../tasks/stage"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const NOW = new Date("2027-01-11T09:00:00+08:00")

const sheet = async (link: string): Promise<string> =>
  (await GET(new Request(`http://localhost/p/${link}/tasks`), { params: Promise.resolve({ link }) })).text()

/** Posts as a browser without scripts does, and returns where that leads below the link. */
async function post(link: string, fields: Record<string, string>, form = "report-problem", query = "") {
  const body = new URLSearchParams(fields)
  const request = new Request(`http://localhost/p/${link}/forms/${form}${query}`, { method: "POST", body })
  const answer = await POST(request, { params: Promise.resolve({ link, form }) })
  return answer.headers.get("location")?.replace(`/p/${link}`, "")
}

async function staffed() {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  const stage = await plenaryWithStaff()
  const { eventId, actor } = stage
  await db().user.update({ where: { id: actor.id }, data: { email: "office@example.org" } })
  return {
    ...stage,
    waiting: async (now = NOW) => (await waitingFor(actor, now)).filter(({ code }) => code === "problem_reported"),
    async answer(fields: object, by = actor) {
      const { id: problemId } = await db().problem.findFirstOrThrow({ orderBy: { id: "desc" } })
      const outcome = await editPlan(answerProblem)(
        by,
        answerProblemInput.parse({ eventId, problemId, ...fields }),
        NOW,
      )
      return outcome.ok || outcome.refusal.code
    },
    async addShift(from: string, to: string, holderIds: string[]): Promise<string> {
      const [startsAt = NOW, endsAt = NOW] = [from, to].map((time) => new Date(`2027-01-12T${time}+08:00`))
      const holders = { create: holderIds.map((participationId) => ({ participationId })) }
      const shift = { eventId, role: "post", plannedAs: "workday", post: "签到台", startsAt, endsAt, holders }
      return (await db().dutyShift.create({ data: shift })).id
    },
  }
}

const mails = async () =>
  (await db().outboxMessage.findMany({ where: { kind: "problem" }, orderBy: { id: "asc" } })).map(
    ({ payload }) => payload,
  )

test("a problem that is sent twice reaches Today and the assigner once, and its answer reaches the reporter", async () => {
  const { eventId, owner, addTask, waiting, answer } = await staffed()
  const colleague = await makeUser("other", "ORGANISER", { eventId })
  await db().user.update({ where: { id: colleague.id }, data: { email: "other@example.org" } })
  const fields = { taskId: await addTask("开门", { dueAt: "2027-01-12T08:00:00+08:00" }), text: "没有钥匙" }
  expect(await Promise.all([post(owner.link, fields), post(owner.link, fields)])).toEqual(
    Array(2).fill("/tasks?said=problemReported"),
  )
  const href = `/events/${eventId}/tasks`
  expect(await waiting()).toMatchObject([
    { goesFirst: true, sentence: "苏波有困难：开门 · 1月12日 周二 08:00", detail: "没有钥匙", href },
  ])
  expect(await mails()).toMatchObject([
    { to: "office@example.org", text: expect.stringMatching(new RegExp(`没有钥匙.*${href}`, "s")) },
  ])
  expect(await sheet(owner.link)).toMatch(/您反映：没有钥匙.*尚未答复/)
  expect(await answer({})).toBe("answer_is_empty")
  expect(await answer({ answer: "在门卫处" })).toBe(true)
  expect(await answer({ answer: "在前台" })).toBe("problem_settled")
  expect(await waiting()).toEqual([])
  expect((await mails())[1]).toMatchObject({ name: "苏波", text: expect.stringContaining("在门卫处") })
  expect(await sheet(owner.link)).toContain("答复：在门卫处")
  const readAt = async () => (await db().problem.findFirstOrThrow()).answerReadAt
  expect(await readAt()).toBeNull()
  expect(await readHome(`/p/${owner.link}`)).toContain("“开门”已有答复：在门卫处")
  expect(await readAt()).toEqual(NOW)
})

test("an account without an address is told through its person", async () => {
  const { actor, owner, addTask } = await staffed()
  const person = { create: { name: "李秋实", email: "li@example.org" } }
  await db().user.update({ where: { id: actor.id }, data: { email: null, person } })
  await post(owner.link, { taskId: await addTask("开门"), text: "没有钥匙" })
  expect(await mails()).toMatchObject([{ to: "li@example.org", text: expect.stringContaining("没有钥匙") }])
})

test("a task is handed on with the answer, which somebody who only had that task still reads", async () => {
  const { owner, addTask, addStaff, answer } = await staffed()
  await db().participation.update({ where: { id: owner.id }, data: { tasksOnly: true } })
  const [taskId, next] = [await addTask("开门"), await addStaff("郭勇")]
  await post(owner.link, { taskId }, "accept-task")
  await post(owner.link, { taskId, text: "发烧了" })
  expect(await answer({ toId: owner.id })).toBe("handed_to_reporter")
  expect(await answer({ answer: "好好休息", toId: "nobody" })).toBe("no_such_person")
  expect(await answer({ answer: "好好休息", toId: next.id })).toBe(true)
  expect(await db().task.findUnique({ where: { id: taskId } })).toMatchObject({ ownerId: next.id, status: "OPEN" })
  expect(await sheet(owner.link)).toMatch(/开门.*答复：好好休息.*不再由您承担/)
  expect(await sheet(next.link)).not.toContain("发烧了")
})

test("an answer that no channel carries has to be passed on only until the reporter has read their page", async () => {
  const { owner, addTask, answer } = await staffed()
  await db().person.updateMany({ where: { name: "苏波" }, data: { email: "" } })
  await post(owner.link, { taskId: await addTask("开门"), text: "没有钥匙" })
  await answer({ answer: "在门卫处" })
  const untold = () => db().handMessage.count({ where: { kind: "problem", toldAt: null } })
  expect(await untold()).toBe(1)
  await takeSeen(`/p/${owner.link}`, new Request("http://localhost", { method: "POST", body: "tab=tasks&age=0" }))
  expect(await untold()).toBe(0)
})

test("a helper's part is handed on without changing the owner", async () => {
  const { owner, addTask, addStaff, answer } = await staffed()
  const [helper, next] = [await addStaff("郭勇"), await addStaff("何静")]
  const taskId = await addTask("开门", { helperIds: [helper.id] })
  await post(helper.link, { taskId, text: "发烧了" })
  expect(await answer({ toId: next.id })).toBe(true)
  expect(await db().task.findUnique({ where: { id: taskId }, include: { helpers: true } })).toMatchObject({
    ownerId: owner.id,
    helpers: [{ participationId: next.id }],
  })
})

test("a problem stops waiting when its task is done, called off or somebody else's", async () => {
  const { owner, addTask, addStaff, waiting, cancel } = await staffed()
  const [done, given, calledOff] = [await addTask("开门"), await addTask("订车"), await addTask("订餐")]
  for (const taskId of [done, given, calledOff]) await post(owner.link, { taskId, text: "来不及" })
  expect(await post(owner.link, { taskId: done, result: "已开" }, "finish-task")).toBe("/tasks?said=taskFinished")
  expect(await waiting()).toHaveLength(2)
  await db().task.update({ where: { id: given }, data: { ownerId: (await addStaff("郭勇")).id } })
  expect(await waiting()).toHaveLength(1)
  await cancel()
  expect(await waiting()).toEqual([])
})

test("only those who have the work report, within the limits, and only planners read and answer", async () => {
  const { eventId, owner, addTask, addStaff, answer } = await staffed()
  const taskId = await addTask("开门")
  expect(await post((await addStaff("郭勇")).link, { taskId, text: "没有钥匙" })).toBe("/tasks?refused=no_such_work")
  for (const fields of [{ taskId, text: " " }, { taskId, text: "长".repeat(301) }, { text: "没有钥匙" }] as const)
    expect(await post(owner.link, fields)).toBe("/tasks?refused=bad_input")
  const byLink = { kind: "delegate", eventId, participationId: owner.id, name: "苏波" } as const
  for (let count = 0; count < PROBLEM_LIMITS.perPerson; count += 1)
    accepted(await reportProblem(byLink, { eventId, taskId, text: `困难${count}` }, NOW))
  expect(await post(owner.link, { taskId, text: "还有" })).toBe("/tasks?refused=too_many_problems")
  const checker = await makeUser("checker", "CHECKER", { eventId })
  expect(await answer({ answer: "好" }, checker)).toBe("not_allowed")
  expect(await loadProblemDesk(checker, eventId, "tasks", NOW)).toBeNull()
  expect((await waitingFor(checker, NOW)).map(({ code }) => code)).not.toContain("problem_reported")
})

test("a problem with a shift waits until the shift is over, and the helpers who are free are offered", async () => {
  const { eventId, actor, owner, addStaff, addShift, waiting, answer } = await staffed()
  const [busy, free] = [await addStaff("郭勇"), await addStaff("何静")]
  await db().shiftHelper.createMany({ data: [owner, busy, free].map(({ id }) => ({ participationId: id })) })
  const shiftId = await addShift("07:30", "10:00", [owner.id])
  await addShift("09:00", "11:00", [busy.id])
  const fields = { shiftId, text: "发烧了" }
  expect(await post(owner.link, fields)).toBe("/tasks?refused=no_such_work")
  await db().rota.create({ data: { eventId, sentAt: NOW } })
  expect(await post(owner.link, fields, "report-problem", "?home")).toBe("?said=problemReported")
  expect(await waiting()).toMatchObject([
    { sentence: "苏波有困难：签到台 · 1月12日 周二 07:30–10:00", href: `/events/${eventId}/shifts` },
  ])
  expect(await waiting(new Date("2027-01-12T10:00+08:00"))).toEqual([])
  expect((await loadProblemDesk(actor, eventId, "shifts", NOW))?.problems).toMatchObject([{ free: [{ name: "何静" }] }])
  const holders = () => db().shiftHolder.findMany({ where: { shiftId } })
  expect(await answer({ toId: free.id })).toBe(true)
  expect(await holders()).toMatchObject([{ participationId: free.id }])
  await post(free.link, fields)
  expect(await answer({ takeOff: true })).toBe(true)
  expect(await holders()).toEqual([])
})

test.each(["finish-task", "accept-task", "accept-tasks"])(
  "%s from a page that is out of date is refused",
  async (form) => {
    const { owner, addTask } = await staffed()
    const taskId = await addTask("调整桌牌", { proof: "tick" })
    const shown = async () => /name="given" value="(\d+)"/.exec(await sheet(owner.link))[1]
    const fields = { taskId, result: "", given: await shown() }
    await db().task.update({ where: { id: taskId }, data: { assignedAt: new Date(NOW.getTime() + 1) } })
    expect(await post(owner.link, fields, form)).toBe("/tasks?refused=task_changed")
    expect(await post(owner.link, { ...fields, given: await shown() }, form)).toMatch(/said=/)
  },
)

test("an answer that is kept reaches whoever has the work next", async () => {
  const { eventId, owner, addTask, addShift, addStaff, answer } = await staffed()
  const next = await addStaff("郭勇")
  await post(owner.link, { taskId: await addTask("开门"), text: "没有钥匙" })
  expect(await answer({ answer: "钥匙在门卫处", keep: true, toId: next.id })).toBe(true)
  await db().rota.create({ data: { eventId, sentAt: NOW } })
  await post(owner.link, { shiftId: await addShift("08:00", "10:00", [owner.id, next.id]), text: "正门锁着" })
  expect(await answer({ answer: "请走侧门", keep: true })).toBe(true)
  const page = await sheet(next.link)
  expect(["钥匙在门卫处", "请走侧门", "没有钥匙", "正门锁着"].map((text) => page.includes(text))).toEqual([
    true,
    true,
    false,
    false,
  ])
})
