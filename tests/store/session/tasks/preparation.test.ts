// @module-tag long
import { expect, test } from "vitest"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { moveMeetingInput } from "@/lib/core/meetings/schema"
import { db } from "@/lib/platform/db"
import { wordingInput } from "@/lib/session/proofreading/schema"
import { saveWording } from "@/lib/session/proofreading/store"
import { areaLeadsOf, taskRecords } from "@/lib/session/tasks/queries/tasks"
import { editTasksInput, taskRecord } from "@/lib/session/tasks/schema"
import { editTasks, handOverTasks, saveAreaLeads } from "@/lib/session/tasks/store/plan"
import { applyTemplate } from "@/lib/session/tasks/store/templates"
import { finishTask } from "@/lib/session/tasks/store/work"
import { readinessIn } from "@/lib/workflows/readiness/queries/readiness"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { closeGate } from "@/lib/workflows/readiness/store/gates"
import { mendFinding } from "@/lib/workflows/readiness/store/mend"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { saveTemplate } from "@/tests/support/imports/template"
import { moveMeeting } from "@/tests/support/move-meeting"
import { remindOfTasks } from "@/tests/support/reminders"

freshDatabase()
filesAgree()
const MORNING = new Date("2027-01-04T01:00:00Z")

/** A small event with three of the staff, and the forum's tasks given to the first of them. */
async function withTasks(tag: string) {
  const session = await smallSession(tag)
  const { eventId, organiser } = session
  await db().task.deleteMany({ where: { eventId } })
  const staff: string[] = []
  for (const [at, name] of ["陆翔", "苏波", "郭勇"].entries()) {
    const person = await db().person.create({ data: { name, email: `${tag}${at}@example.org` } })
    staff.push((await db().participation.create({ data: { eventId, personId: person.id, category: "STAFF" } })).id)
  }
  const [ownerId = "", backupId = "", leaderId = ""] = staff
  accepted(
    await saveAreaLeads(organiser, {
      eventId,
      leads: WORK_AREAS.map((area) => ({ area, ownerId, backupId, leaderId })),
    }),
  )
  const apply = () => applyTemplate(organiser, { eventId, name: "座谈会", meetingId: null })
  accepted(await apply())
  const tasks = () => taskRecords(eventId, db())
  const head = async () => ((await eventFor(organiser, eventId)) as EventAccess).event
  const undo = async () => {
    const { id } = await db().step.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
    return undoOrRedo(organiser, { eventId, stepId: String(id), redo: false })
  }
  return { ...session, ownerId, backupId, leaderId, apply, tasks, head, undo }
}

test("a template gives every task its people and a deadline, once however often it is applied", async () => {
  const { tasks, apply, ownerId, backupId, leaderId } = await withTasks("a")
  const first = await tasks()
  expect(first.length).toBeGreaterThanOrEqual(12)
  for (const task of first) expect(task).toMatchObject({ ownerId, backupId, leaderId, dueAt: expect.any(String) })
  await Promise.all([apply(), apply()])
  expect(await tasks()).toEqual(first)
})

test("open tasks go to their backups in one step, which can be undone", async () => {
  const { eventId, organiser, tasks, ownerId, backupId, undo } = await withTasks("b")
  const taskId = (await tasks()).find(({ proof }) => proof !== "photo")?.id ?? ""
  accepted(await finishTask(organiser, { eventId, taskId, result: "12" }, MORNING))
  const before = await tasks()
  const handOver = (fromId: string) => handOverTasks(organiser, { eventId, fromId, toId: null, reason: "生病" })
  accepted(await handOver(ownerId))
  for (const task of await tasks()) expect(task.ownerId).toBe(task.id === taskId ? ownerId : backupId)
  expect(await areaLeadsOf(eventId)).toMatchObject(WORK_AREAS.map(() => ({ ownerId: backupId, backupId: null })))
  expect(codeOf(await handOver(backupId))).toBe("tasks_without_backup")
  accepted(await undo())
  expect(taskRecord.array().parse(await tasks())).toEqual(taskRecord.array().parse(before))
})

test("deleted tasks come back with their predecessors, and another event's cannot be touched", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, tasks, undo } = await withTasks("c")
  const before = await tasks()
  const input = editTasksInput.parse({ eventId, taskIds: before.slice(0, 5).map(({ id }) => id), remove: true })
  const other = await smallSession("d")
  expect(codeOf(await editTasks(other.organiser, { ...input, eventId: other.eventId }))).toBe("no_such_task")
  accepted(await editTasks(organiser, input))
  expect(await tasks()).toHaveLength(before.length - 5)
  accepted(await undo())
  expect(taskRecord.array().parse(await tasks())).toEqual(taskRecord.array().parse(before))
})

test("the owner is reminded once and not at night, the leading official two hours later", async () => {
  const { ownerId, leaderId } = await withTasks("e")
  const mailsAt = async (time: string) => {
    const now = Date.parse(`2027-02-20T${time}+08:00`)
    await Promise.all([remindOfTasks(new Date(now)), remindOfTasks(new Date(now + 1))])
    return Promise.all(
      [ownerId, leaderId].map((id) =>
        db().outboxMessage.count({ where: { dedupeKey: { startsWith: "task:", endsWith: `:${id}` } } }),
      ),
    )
  }
  expect(await mailsAt("03:00")).toEqual([0, 0])
  expect(await mailsAt("09:00")).toEqual([1, 0])
  expect(await mailsAt("10:00")).toEqual([1, 0])
  expect(await mailsAt("11:01")).toEqual([1, 1])
  expect(await mailsAt("15:00")).toEqual([1, 1])
})

test("a gate with red findings takes a reason, and opens again for a new one until that is mended", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, head } = await withTasks("f")
  const event = await head()
  const gate = async () => (await readinessIn(event)).gates[0]
  const meetingId = (await gate())?.row.id ?? ""
  const write = async (text: string) =>
    accepted(
      await saveWording(organiser, wordingInput.parse({ eventId, meetingId, wordingId: null, kind: "speech", text })),
    )
  const close = (seen = "", reason = "", at = new Date("2027-01-11T16:00:00Z")) =>
    closeGate(organiser, { eventId, meetingId, gate: "eve", seen, reason }, at)
  const earlier = await gate()
  await write("1月13日（星期四）")
  expect(codeOf(await close(earlier?.seen, "已知情"))).toBe("gate_looks_different")
  expect(codeOf(await close((await gate())?.seen, "已知情", MORNING))).toBe("gate_too_early")
  expect(codeOf(await close((await gate())?.seen))).toBe("gate_has_reds")
  accepted(await close((await gate())?.seen, "已知情"))
  expect((await gate())?.closed).toBeTruthy()
  await write("1月13日（星期五）")
  expect((await gate())?.closed).toBeFalsy()
  const { findings } = await findingStream(event)
  expect(findings).toEqual((await findingStream(event, db())).findings)
  const findingKey = findings.find(({ evidence }) => evidence?.wrong.includes("五"))?.key ?? ""
  accepted(await mendFinding(organiser, { eventId, findingKey }))
  expect(await db().wording.count({ where: { eventId, text: "1月13日（星期三）" } })).toBe(1)
  expect((await gate())?.closed).toBeTruthy()
  expect(codeOf(await mendFinding(organiser, { eventId, findingKey }))).toBe("no_such_finding")
})

test("deadlines follow their meeting, in working days or in minutes; a meeting without a time is named", async () => {
  const { eventId, organiser, tasks } = await withTasks("g")
  const {
    id: meetingId,
    roomId,
    revision,
  } = await db().meeting.findFirstOrThrow({ where: { eventId, kind: "PLENARY" } })
  await db().meeting.create({ data: { eventId, kind: "PLENARY", title: "待定的会议" } })
  const file = new File(
    ["编号,适用,板块,任务,期限\n1,全体会议,会场,取钥匙,会前1个工作日\n2,全体会议,会场,开门,会前2小时"],
    "例会.csv",
  )
  accepted(await saveTemplate(organiser, { eventId, name: "例会", file }))
  expect(
    JSON.stringify(accepted(await applyTemplate(organiser, { eventId, name: "例会", meetingId: null })).notes),
  ).toContain("待定的会议")
  const monday = Date.parse("2027-01-18T10:00+08:00") / 60_000
  accepted(
    await moveMeeting(
      organiser,
      moveMeetingInput.parse({ eventId, meetingId, roomId, revision, from: monday, to: monday + 60 }),
    ),
  )
  const due = (await tasks()).filter((task) => task.meetingId === meetingId).map(({ title, dueAt }) => [title, dueAt])
  expect(Object.fromEntries(due)).toMatchObject({
    取钥匙: "2027-01-15T09:30:00.000Z",
    开门: "2027-01-18T00:00:00.000Z",
  })
})
