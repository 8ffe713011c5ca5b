// @module-tag long
import { beforeAll, expect, it, onTestFinished, vi } from "vitest"
import type { UserActor } from "@/lib/kernel/actor"
import { DEFAULT_ZONE, stampOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { taskPageData } from "@/lib/session/tasks/queries/tasks"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask } from "@/lib/session/tasks/store/plan"
import { finishTask } from "@/lib/session/tasks/store/work"
import { loadUnsentChanges } from "@/lib/workflows/by-hand/queries/unsent-changes"
import { formChoices } from "@/lib/workflows/small-meetings/queries/choices"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting, formStart } from "@/lib/workflows/small-meetings/queries/start"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { correctInput, holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let clerk: UserActor
let roomId: string

beforeAll(async () => {
  clerk = await makeUser("丁小满", "CLERK")
  roomId = (await addRoom(clerk, { venue: "机关", layout: "回形", name: "第二会议室", capacity: 24 })).value.id
})

// The meetings begin at 09:00. The tasks are the notice, the papers and the name cards.
it.each([
  ["a month ahead", "03-01T09:00", "03-30", ["03-23 09:00", "03-29 15:00", "03-29 17:30"]],
  ["in the afternoon before", "03-02T15:00", "03-03", ["03-02 17:30", "03-02 17:30", "03-02 17:30"]],
  ["on Friday for Monday", "03-05T10:00", "03-08", ["03-05 17:30", "03-05 17:30", "03-05 17:30"]],
  ["in the evening before", "03-09T19:00", "03-10", ["03-10 09:00", "03-10 09:00", "03-10 09:00"]],
])("the tasks of a meeting that is called %s are due when somebody is at work", async (_, called, day, due) => {
  const form = { title: "座谈会", day: `2027-${day}`, from: "09:00", to: "10:00", roomId, names: "崔毅" }
  const answers = { [readPastedNames(form.names).names[0].key]: "new" }
  const held = await holdMeeting(clerk, holdInput.parse({ ...form, answers }), new Date(`2027-${called}:00+08:00`))
  const tasks = await db().task.findMany({ where: { meetingId: held.value.meetingId }, orderBy: { dueAt: "asc" } })
  expect(tasks.map(({ dueAt }) => stampOf(dueAt, DEFAULT_ZONE).slice(5))).toEqual(due)
})

it("a task that is due the day before keeps its time of day when the meeting moves to the evening", async () => {
  const now = new Date("2027-03-01T09:00+08:00")
  const form = { title: "座谈会", day: "2027-03-25", from: "09:00", to: "10:00", roomId, names: "贺敏" }
  const answers = { [readPastedNames(form.names).names[0].key]: "new" }
  const { meetingId } = accepted(await holdMeeting(clerk, holdInput.parse({ ...form, answers }), now))
  const small = await smallMeetingFor(clerk, meetingId)
  const moved = { ...(await formOfMeeting(clerk, small)), meetingId, revision: small.meeting.revision }
  accepted(await correctMeeting(clerk, correctInput.parse({ ...moved, from: "19:00", to: "20:00" }), now))
  const tasks = await db().task.findMany({ where: { meetingId }, orderBy: { dueAt: "asc" } })
  expect(tasks.map(({ dueAt }) => stampOf(dueAt, DEFAULT_ZONE).slice(5))).toEqual([
    "03-18 09:00",
    "03-24 15:00",
    "03-24 17:30",
  ])
})

const NOW = new Date("2027-04-01T10:00+08:00")

/** A meeting from 09:00 to 10:00 whose notice is out. 林芳 knows of her task, which was added without naming the meeting. */
async function meetingWithTask(day: string, due = "08:30") {
  const time = vi.spyOn(clock, "now").mockReturnValue(NOW)
  onTestFinished(() => time.mockRestore())
  const form = { title: "协调会", day, from: "09:00", to: "10:00", roomId, names: "沈军", contactName: clerk.name }
  const answers = { [readPastedNames(form.names).names[0].key]: "new" }
  const { eventId, meetingId } = accepted(await holdMeeting(clerk, holdInput.parse({ ...form, answers }), NOW))
  accepted(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const fields = { eventId, title: "调试话筒", standard: "", meetingId: null, helperIds: [], priority: 2 }
  const input = createTaskInput.parse({ ...fields, ownerId: "new:林芳", dueAt: `${day}T${due}:00+08:00` })
  const { id } = accepted(await createTask(clerk, input))
  await remindOfTasks(NOW)
  await tellEverybody(NOW)
  time.mockReturnValue(new Date(+NOW + 60_000))
  const current = async () => {
    const small = await smallMeetingFor(clerk, meetingId)
    return { ...(await formOfMeeting(clerk, small)), meetingId, revision: small.meeting.revision }
  }
  const correct = async (change: object) =>
    accepted(await correctMeeting(clerk, correctInput.parse({ ...(await current()), ...change }), clock.now()))
  const news = async () =>
    (await waitingLines(clock.now()))
      .filter((line) => line.eventId === eventId && line.name === "林芳")
      .flatMap(({ words }) => words.lines.map(({ text }) => text))
      .join()
  return { id, eventId, meetingId, current, correct, news }
}

it.each([
  ["2027-04-06", "08:30", "before"],
  ["2027-04-07", "09:30", "during"],
  ["2027-04-08", "17:00", "after"],
])("a task due on %s at %s belongs to the meeting, as work %s it", async (day, due, stage) => {
  const { id, meetingId } = await meetingWithTask(day, due)
  expect(await db().task.findUnique({ where: { id } })).toMatchObject({ meetingId, stage })
})

it("a move takes along a task stored without its meeting, and lists the owner at once", async () => {
  const { id, correct, news } = await meetingWithTask("2027-04-14")
  await db().task.update({ where: { id }, data: { meetingId: null, leadMinutes: 30 } })
  await correct({ day: "2027-04-13", from: "15:00", to: "16:00" })
  expect(await news()).toContain("会议时间由4月14日 周三 09:00改为4月13日 周二 15:00")
  expect(await news()).toContain("期限：4月13日 周二 14:30")
})

it("a move is told without a deadline that has passed, and not to whoever sent the notice", async () => {
  const { id, correct, news } = await meetingWithTask("2027-04-21")
  await db().task.update({ where: { id }, data: { leadMinutes: 30 * 24 * 60 } })
  await correct({ day: "2027-04-22" })
  expect(await news()).toMatch(
    /^会议时间或地点已调整 · 调试话筒 · 协调会 · 会议时间由.*改为4月22日 周四 09:00 · 地点：\S+$/,
  )
  await db().task.update({ where: { id }, data: { kind: "NOTICE" } })
  await remindOfTasks(clock.now())
  expect(await news()).toBe("")
})

it("an owner hears of another room, but not of another note", async () => {
  const { correct, news } = await meetingWithTask("2027-04-15")
  await correct({ note: "请带材料" })
  expect(await news()).toBe("")
  const hall = accepted(await addRoom(clerk, { venue: "机关", layout: "回形", name: "大会议室", capacity: 30 }))
  await correct({ roomId: hall.id })
  expect(await news()).toMatch(/^会议时间或地点已调整 · 调试话筒.*地点由.+改为.*大会议室/)
})

it("a cancellation ends the task and lists its owner at once", async () => {
  const { id, eventId, current, news } = await meetingWithTask("2027-04-16")
  accepted(await callOffMeeting(clerk, await current(), clock.now()))
  expect(await news()).toContain("会议已取消，无须办理 · 调试话筒")
  expect((await taskPageData(eventId)).calledOff.map((task) => task.id)).toContain(id)
})

it("a change counts as unsent until it is sent, and a new task is no such change", async () => {
  const { eventId, meetingId } = await meetingWithTask("2027-04-19")
  expect(await loadUnsentChanges(clerk, NOW)).toEqual([])
  await db().meeting.update({ where: { id: meetingId }, data: { title: "调度会" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await loadUnsentChanges(clerk, NOW)).toMatchObject([{ href: `/meetings/${meetingId}` }])
  accepted(await sendMeetingNotice(clerk, { meetingId }, clock.now()))
  expect(await loadUnsentChanges(clerk, NOW)).toEqual([])
})

it("the form takes an owner without an account, and the next form has its contact number", async () => {
  const { correct, current } = await meetingWithTask("2027-04-20")
  const { id } = (await formChoices(clerk)).owners.find(({ name }) => name === "林芳")
  await correct({ owners: { MATERIALS: id }, contactPhone: "8206" })
  expect((await current()).owners.MATERIALS).toBe(id)
  expect((await formStart(clerk, {})).form.contactPhone).toBe("8206")
})

async function meetingWithFinishedTask(day: string, data: { area?: string; kind?: string }) {
  const meeting = await meetingWithTask(day)
  const { id, eventId } = meeting
  await db().task.update({ where: { id }, data })
  const finish = async () => accepted(await finishTask(clerk, { eventId, taskId: id, result: "" }, NOW))
  await finish()
  const hall = accepted(await addRoom(clerk, { venue: "机关", layout: "回形", name: `礼堂${day}`, capacity: 30 }))
  return { ...meeting, finish, hallId: hall.id, stored: () => db().task.findUnique({ where: { id } }) }
}

it.each([
  ["2027-05-10", { area: "equipment" }, "OPEN", /^会场已更换，请重新办理 · 调试话筒.*礼堂/],
  ["2027-05-11", { area: "materials" }, "DONE", /^会议时间或地点已调整.*礼堂/],
  ["2027-05-12", { kind: "NOTICE" }, "DONE", /^$/],
])("on %s another room leaves finished work %j %s, and the way back restores it", async (day, data, status, line) => {
  const { correct, news, hallId, stored } = await meetingWithFinishedTask(day, data)
  await correct({ roomId: hallId })
  expect(await stored()).toMatchObject({ status })
  expect(await news()).toMatch(line)
  await correct({ roomId })
  expect(await stored()).toMatchObject({ status: "DONE", doneAt: NOW, doneBy: clerk.name })
  expect(await news()).toBe("")
})

it("work that was redone in the new room reopens on the way back", async () => {
  const { correct, finish, hallId, stored } = await meetingWithFinishedTask("2027-05-13", { area: "cards" })
  await correct({ roomId: hallId })
  await finish()
  await correct({ roomId })
  expect(await stored()).toMatchObject({ status: "OPEN" })
})

it("the owner of finished work hears of another day, but not of another hour", async () => {
  const { correct, news, stored } = await meetingWithFinishedTask("2027-05-17", { area: "cards" })
  await correct({ from: "10:00", to: "11:00" })
  expect(await news()).toBe("")
  await correct({ day: "2027-05-18" })
  expect(await news()).toContain("5月18日")
  expect(await stored()).toMatchObject({ status: "DONE" })
})
