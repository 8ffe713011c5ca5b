import { readFileSync } from "node:fs"
import { expect, onTestFinished, test, vi } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { loadTaskStates } from "@/lib/session/tasks/queries/task-states"
import { taskNews } from "@/lib/session/tasks/rules/news"
import { MARK_COLUMNS } from "@/lib/session/tasks/schema/marks"
import { tellUntoldAtUpgrade } from "@/lib/session/tasks/store/untold-at-upgrade"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { plenaryWithStaff, takeTaskMails } from "./stage"

freshDatabase({ forEachTest: true })

const migration = readFileSync("prisma/migrations/0132_task_announcements/migration.sql", "utf8")
const withoutCopy = readFileSync("prisma/migrations/0155_task_marks/migration.sql", "utf8")
const COLUMNS_OF_0_6 = `
  ALTER TABLE "Task" RENAME "sentAt" TO "announcedAt";
  ALTER TABLE "Task" RENAME "doneForStart" TO "announcedMeetingStart";
  ALTER TABLE "Task" RENAME "doneForRoomId" TO "announcedRoomId";
  ALTER TABLE "Task" ADD "announcedToId" text, ADD "announcedAssignedAt" timestamptz, ADD "announcedStartsAt" timestamptz,
    ADD "announcedDueAt" timestamptz, ADD "announcedCalledOff" boolean NOT NULL DEFAULT false, ADD "announcedMeetingId" text,
    ADD "announcedFirstDay" text, ADD "escalatedToId" text;
  ALTER TABLE "TaskHelper" ADD "announcedAt" timestamptz;`
const GIVEN = new Date("2027-01-04T10:00+08:00")
const REMINDED = Date.parse("2027-01-06T09:00+08:00")
const LATER = new Date("2027-01-08T10:00+08:00")
const dueAt = "2027-01-05T09:00:00.000Z"
const inUtc = (rows: unknown): unknown =>
  JSON.parse(JSON.stringify(rows), (_, value) => (/^\d{4}-.*T/.test(value) ? new Date(value) : value))

/** An ordinary event whose tasks have the marks that release 0.5 wrote, and the upgrade of its database. `inRelease06`: SQL for what 0.6 then changed. */
async function upgraded(inRelease06 = "SELECT") {
  const time = vi.spyOn(clock, "now").mockReturnValue(GIVEN)
  onTestFinished(() => time.mockRestore())
  const stage = await plenaryWithStaff()
  const { eventId, meetingId, owner, addTask, addStaff } = stage
  await db().event.update({ where: { id: eventId }, data: { settings: initialSettings("ordinary") } })
  const [helper, leader] = [await addStaff("郭勇"), await addStaff("吴倩")]
  const given = `${owner.id} ${GIVEN.toISOString()}`
  const lateId = await addTask("订车", { dueAt, helperIds: [helper.id], leaderId: leader.id })
  const marks = {
    [lateId]: {
      [`due ${given} ${dueAt}`]: +GIVEN,
      [`for ${owner.id} ${meetingId} ${Date.parse("2027-01-12T09:00+08:00") / 1000}`]: +GIVEN,
      [`with ${helper.id}`]: +GIVEN,
      [`soon ${given} ${dueAt}`]: +GIVEN,
      [`overdue ${given} ${dueAt}`]: REMINDED,
      [`overdue ${given} ${dueAt} ${leader.id}`]: REMINDED + 7_200_000,
      [`redo ${owner.id} former-room`]: +GIVEN,
      [`moved ${owner.id} `]: +GIVEN,
    },
    [await addTask("订餐", { meetingId: null })]: {
      [`due ${given} null`]: +GIVEN,
      [`for ${owner.id} event 2027-01-12`]: +GIVEN,
    },
    [await addTask("送材料", { ownerId: null })]: { "due x 2027-99-99T": -1 },
  }
  await asOwner(`${COLUMNS_OF_0_6} ALTER TABLE "Task" ADD told jsonb NOT NULL DEFAULT '{}';
    UPDATE "Task" SET told = value FROM jsonb_each('${JSON.stringify(marks)}') WHERE id = key`)
  await asOwner(migration.slice(migration.indexOf("-- The marks")))
  await asOwner(inRelease06)
  const tasksOf06 = await asOwner(`SELECT to_json(task) AS row FROM "Task" task`)
  await asOwner(withoutCopy)
  return { ...stage, helper, marks, lateId, tasksOf06: tasksOf06.map(({ row }) => Object(row)) }
}

test("after the upgrade nobody is told or reminded again, nor asked to accept in an ordinary event", async () => {
  await upgraded()
  await tellUntoldAtUpgrade(LATER)
  await remindOfTasks(LATER)
  expect(await takeTaskMails()).toEqual([])
})

test("what was still untold at the upgrade is told once, and an event file of 0.6 gives the same marks", async () => {
  const { eventId, actor, owner, helper, tasksOf06 } = await upgraded(`
    UPDATE "Task" SET "dueAt" = '2027-01-11T09:00Z', "leaderId" = NULL WHERE title = '订车';
    UPDATE "TaskHelper" SET "announcedAt" = NULL;
    UPDATE "Task" SET "assignedAt" = "assignedAt" + interval '1 hour' WHERE title = '订餐'`)
  const exported = await exportEvent(actor, eventId, { personalData: true, packed: false }, LATER)
  const file = JSON.parse(String(exported?.bytes))
  const expected = accepted(parseEventFile(JSON.stringify(file))).tables.Task
  file.tables.Task = file.tables.Task.map(({ sentAt, doneForStart, doneForRoomId, ...task }) => {
    const stored = Object.entries(tasksOf06.find(({ id }) => id === task.id))
    return { ...task, ...Object.fromEntries(stored.filter(([name]) => /announced|[eE]scalated|Reminded/.test(name))) }
  })
  expect(inUtc(accepted(parseEventFile(JSON.stringify({ ...file, version: 1 }))).tables.Task)).toEqual(inUtc(expected))

  await tellUntoldAtUpgrade(LATER)
  const mails = await db().outboxMessage.findMany()
  const mailsTo = (id: string) =>
    mails.filter(({ dedupeKey }) => dedupeKey.endsWith(id)).map(({ payload }) => JSON.stringify(payload))
  expect(mailsTo(owner.id)).toEqual([expect.stringContaining("期限已调整 · 订车")])
  expect(mailsTo(helper.id)).toEqual([expect.stringContaining("请您协办 · 订车")])
  expect(await takeTaskMails()).toHaveLength(2)
  await tellUntoldAtUpgrade(LATER)
  await remindOfTasks(LATER)
  expect(await takeTaskMails()).toEqual([expect.stringContaining("新交办 · 订餐")])
})

test("an event file that has only the marks gives what the upgrade gives", async () => {
  const { eventId, actor, marks } = await upgraded()
  const exported = await exportEvent(actor, eventId, { personalData: true, packed: false }, LATER)
  const file = JSON.parse(String(exported?.bytes))
  const expected = accepted(parseEventFile(JSON.stringify(file))).tables
  for (const task of file.tables.Task) {
    for (const name of [...MARK_COLUMNS, "startsAt", "needsAccepting"]) delete task[name]
    task.told = marks[task.id] ?? {}
  }
  const earlier = accepted(parseEventFile(JSON.stringify({ ...file, version: 1 })))
  expect(inUtc([earlier.tables.Task, earlier.tables.TaskHelper])).toEqual(inUtc([expected.Task, expected.TaskHelper]))
  accepted(await importEvent(actor, earlier, { startsOn: "", title: "" }, LATER))
  await remindOfTasks(LATER)
  expect(await takeTaskMails()).toEqual([])
})

test("a waiting message that held marks says only what was raised after them", async () => {
  const { eventId, owner, marks, lateId } = await upgraded()
  const task = (await loadTaskStates(db(), eventId)).get(lateId)
  const conversion = readFileSync("prisma/migrations/0145_unused_storage/migration.sql", "utf8")
  const newsAfter = async (list: string[]) => {
    const values = { task: "订车", deadline: dueAt, role: "owner", occasion: task.occasion, marks: { list } }
    const value = { key: lateId, at: 0, sentence: { key: "mail.task", values } }
    const data = { participationId: owner.id, round: "r", part: "tasks", key: lateId, value, createdAt: GIVEN }
    const { id } = await db().heardFact.create({ data })
    await asOwner(conversion.slice(conversion.indexOf("-- What a waiting")))
    const { value: was } = await db().heardFact.findUniqueOrThrow({ where: { id } })
    const event = { zone: "Asia/Shanghai" }
    return taskNews(task, owner.id, was, event, LATER).map(({ sentence }) => sentence.values.first)
  }
  const all = Object.keys(marks[lateId])
  expect(await newsAfter(all)).toEqual([])
  expect(await newsAfter(all.filter((mark) => !mark.startsWith("overdue")))).toEqual([{ word: "remind.overdue" }])
})
