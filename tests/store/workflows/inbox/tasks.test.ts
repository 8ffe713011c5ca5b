// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { filteredTasks, type Show } from "@/components/session/tasks/filter"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { taskPageData } from "@/lib/session/tasks/queries/tasks"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "@/tests/support/small-office"
import { smallSession } from "../publishing/session"
import { weeklyOffice } from "../small-meetings/weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const at = (time: string): Date => new Date(`2027-01-${time}+08:00`)
const taskRows = async (actor: UserActor, now: Date) =>
  (await waitingFor(actor, now)).filter(({ code }) => code.startsWith("task"))

async function busySession() {
  const session = await smallSession()
  const { eventId, people } = session
  await db().task.deleteMany({ where: { eventId } })
  const add = (count: number, fields: object) =>
    db().task.createMany({
      data: Array.from({ length: count }, (_, position) => ({
        ...{ eventId, kind: "OTHER", title: `工作${position + 1}`, position, ownerId: people.周海燕 },
        ...fields,
      })),
    })
  /** Each row's sentence, with the length of the list that it leads to. */
  const read = async (now: Date) => {
    vi.spyOn(clock, "now").mockReturnValue(now)
    const { tasks } = await taskPageData(eventId)
    return (await taskRows(session.organiser, now)).map(({ sentence, href }) => {
      const show = href.replace(`/events/${eventId}/tasks?show=`, "") as Show
      return [sentence, filteredTasks(tasks, { show, ownerId: "", query: "" }, now, "Asia/Shanghai").length]
    })
  }
  return { ...session, add, read }
}

test("whoever plans the tasks sees those of others in one row for each reason, which leads to just these", {
  tags: "ci",
}, async () => {
  const { add, read, organiser, checker, outsider } = await busySession()
  await add(16, { dueAt: at("04T17:00"), assignedAt: at("02T09:00") })
  await add(2, { dueAt: at("07T17:00"), ownerId: null })
  await add(1, { dueAt: at("12T17:00"), ownerId: null })
  await add(4, { dueAt: at("12T17:00"), assignedAt: at("04T09:00") })
  await add(1, { dueAt: at("12T17:00"), assignedAt: at("04T09:00"), status: "ACCEPTED" })
  await add(1, { dueAt: at("04T17:00"), status: "DONE" })
  const now = at("05T10:00")
  expect(await read(now)).toEqual([
    ["16 项任务已逾期", 16],
    ["4 项任务的负责人尚未确认收到", 4],
    ["2 项任务即将到期，尚无负责人", 2],
  ])
  expect((await taskRows(organiser, now))[0].detail).toMatch(/^工作1（周海燕 · 1月4日）.*工作3.*，另有 13 项$/)
  expect([await taskRows(checker, now), await taskRows(outsider, now)]).toEqual([[], []])
})

test("work for a meeting or event that is over is left out, and what follows it is not", async () => {
  const { add, read, opening: meetingId } = await busySession()
  const dueAt = at("12T17:00")
  await add(4, { dueAt, meetingId })
  await add(2, { dueAt })
  await add(1, { dueAt, meetingId, stage: "after" })
  expect(await read(at("13T08:00"))).toEqual([["7 项任务已逾期", 7]])
  expect(await read(at("13T12:00"))).toEqual([["3 项任务已逾期", 3]])
  expect(await read(at("25T12:00"))).toEqual([["1 项任务已逾期", 1]])
})

test("many tasks of the reader's own are one row", async () => {
  const { add, organiser, people } = await busySession()
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: people.周海燕 } })
  await db().user.update({ where: { id: organiser.id }, data: { personId } })
  await add(200, { dueAt: at("04T17:00"), status: "ACCEPTED" })
  expect(await taskRows(organiser, at("05T10:00"))).toMatchObject([{ sentence: "您有 200 项任务已逾期或即将到期" }])
})

test("of a series only the next date waits, and only with what it has and has not done", async () => {
  const { admin, hold, send, meetings, pass } = await weeklyOffice()
  const owners = { NOTICE: admin.id, MATERIALS: admin.id, NAME_CARDS: admin.id }
  const { meetingId } = accepted(await hold({ owners }))
  const [first, second] = await meetings()
  await db().task.updateMany({ data: { dueAt: pass() } })
  const waits = async () =>
    (await waitingFor(admin, pass(), "en"))
      .filter(({ code }) => code.startsWith("task"))
      .map(({ eventId, id }) => ({ eventId, id }))
  const taskOf = ({ eventId }, kind: string) =>
    db().task.findFirstOrThrow({ where: { eventId, kind }, select: { eventId: true, id: true } })
  expect(await db().task.count()).toBe(18)
  expect(await waits()).toEqual([await taskOf(first, "NOTICE")])
  await send(meetingId)
  expect(await waits()).toEqual([])
  const paper = { number: 1, title: "Report", secrecy: "open", audience: [], form: "paper" }
  await db().material.createMany({ data: [first, second].map(({ eventId }) => ({ ...paper, eventId })) })
  expect(await waits()).toEqual([await taskOf(first, "MATERIALS")])
  pass(7 * 1440)
  expect(await waits()).toEqual([await taskOf(second, "MATERIALS")])
})
