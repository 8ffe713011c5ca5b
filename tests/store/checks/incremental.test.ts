import { expect, test, vi } from "vitest"
import { findingStream } from "@/lib/checks/queries/stream"
import { waiveFinding } from "@/lib/checks/store/waive"
import { enterDutyLeave } from "@/lib/duty/store/plan"
import { type EventAccess, eventFor } from "@/lib/events/queries/access"
import { reportIncidentAsk } from "@/lib/incidents/schema"
import { reportIncident } from "@/lib/incidents/store/log"
import { addUsualPlans } from "@/lib/incidents/store/plans"
import { moveMeetingAsk } from "@/lib/meetings/schema"
import { moveMeeting } from "@/lib/meetings/store/move"
import { waiveAsk } from "@/lib/occupancy/schema/waiver"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { draftSheetAsk } from "@/lib/run-sheet/schema"
import { draftRunSheet } from "@/lib/run-sheet/store/edit"
import { createTaskAsk } from "@/lib/tasks/schema"
import { assignOwner, createTask, deleteTask, handOverTasks } from "@/lib/tasks/store/plan"
import { acceptTask } from "@/lib/tasks/store/work"
import { wordingAsk } from "@/lib/wordings/schema"
import { saveWording } from "@/lib/wordings/store"
import { freshDatabase } from "@/tests/support/database"
import { randomOf } from "@/tests/support/random"
import { EVE, sessionOnDuty } from "../day/session"

freshDatabase()

test("after any edits, what is read again gives the findings of a full run", async ({ onTestFinished }) => {
  const stopped = vi.spyOn(clock, "now").mockReturnValue(EVE)
  onTestFinished(() => stopped.mockRestore())
  const { eventId, organiser, staff } = await sessionOnDuty()
  const random = randomOf(1)
  const any = <T>(choices: readonly T[]): T => choices[random(choices.length)] as T
  const byId = { where: { eventId }, orderBy: { id: "asc" } } as const
  const anyTask = async () => any(await db().task.findMany(byId))?.id ?? "none"
  const anyMeeting = async () =>
    any(await db().meeting.findMany({ ...byId, where: { eventId, startsAt: { not: null } } }))
  const head = async () => ((await eventFor(organiser, eventId)) as EventAccess).event
  const when = { now: EVE, locale: "zh-CN" } as const
  const edits: Record<string, () => Promise<{ ok: boolean }>> = {
    create: async () => {
      const fields = { title: "摆放桌牌", standard: "", helperIds: [any(staff)], priority: 1, dueAt: EVE.toISOString() }
      return createTask(
        organiser,
        createTaskAsk.parse({ ...fields, eventId, meetingId: (await anyMeeting()).id, ownerId: any(staff) }),
      )
    },
    assign: async () => assignOwner(organiser, { eventId, taskIds: [await anyTask()], ownerId: any([null, ...staff]) }),
    accept: async () => acceptTask(organiser, { eventId, taskId: await anyTask() }, EVE),
    remove: async () => deleteTask(organiser, { eventId, taskId: await anyTask() }),
    handOver: () => handOverTasks(organiser, { eventId, fromId: any(staff), toId: any(staff), reason: "因病" }),
    word: async () => {
      const text = `第${any([..."二三四"])}次会议于1月${10 + random(5)}日举行`
      return saveWording(
        organiser,
        wordingAsk.parse({ eventId, wordingId: null, meetingId: (await anyMeeting()).id, kind: "speech", text }),
      )
    },
    script: async () =>
      draftRunSheet(
        organiser,
        draftSheetAsk.parse({ eventId, meetingId: (await anyMeeting()).id, template: "plain", revision: null }),
      ),
    ill: () =>
      enterDutyLeave(organiser, { eventId, participationId: any(staff), from: "2027-01-13", to: "2027-01-14" }, EVE),
    plans: () => addUsualPlans(organiser, { eventId, ownerId: any(staff), backupId: null, phone: "" }, when),
    incident: async () => {
      const plan = any(await db().contingencyPlan.findMany(byId))
      return reportIncident(
        organiser,
        reportIncidentAsk.parse({ eventId, planId: plan?.id ?? null, place: "大礼堂", text: "停电" }),
        when,
      )
    },
    waive: async () => {
      const { key } = any((await findingStream(await head())).findings)
      return waiveFinding(organiser, waiveAsk.parse({ eventId, findingKey: key, reason: "已请示" }), EVE)
    },
    move: async () => {
      const { id: meetingId, revision, roomId, startsAt, endsAt } = await anyMeeting()
      const [from, to] = [startsAt, endsAt].map((at) => Number(at) / 60_000 + 5)
      return moveMeeting(organiser, moveMeetingAsk.parse({ eventId, meetingId, revision, roomId, from, to }))
    },
  }
  const done = new Set<string>()
  let partial = 0
  let before = await findingStream(await head())
  for (let step = 0; step < 80; step++) {
    for (let more = random(2); more >= 0; more--) {
      const [name, edit] = any(Object.entries(edits))
      if ((await edit()).ok) done.add(name)
    }
    const event = await head()
    const again = await findingStream(event)
    const full = await findingStream(event, db())
    expect(JSON.stringify(again.findings), `step ${step}`).toBe(JSON.stringify(full.findings))
    if (again.snapshot !== before.snapshot && again.snapshot.seating === before.snapshot.seating) partial += 1
    before = again
  }
  expect([...done].sort()).toEqual(Object.keys(edits).sort())
  expect(partial).toBeGreaterThan(30)
})
