import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { moveMeetingInput } from "@/lib/core/meetings/schema"
import { cancelMeeting, restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask } from "@/lib/session/tasks/store/plan"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { ask, event, minutesAt } from "@/tests/store/core/meetings/stage"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { moveMeeting } from "@/tests/support/move-meeting"

/** An event of 12 to 15 January 2027 with a plenary from 9 to 10 on its first day, and one of the staff with a personal link. */
export async function plenaryWithStaff() {
  const { eventId, actor } = await event()
  const addMeeting = async (title: string, span: string, kind = "OTHER") =>
    accepted(await createMeeting(actor, ask(eventId, title, span, null, { kind }))).id
  const meetingId = await addMeeting("全会", "09:00-10:00", "PLENARY")
  const addStaff = async (name: string) => {
    const person = await db().person.create({ data: { name, email: `${eventId}@example.org` } })
    const { id } = await db().participation.create({ data: { eventId, personId: person.id, category: "STAFF" } })
    const [{ path = "" } = {}] = accepted(await linkTokensFor({ kind: "system", name: "test" }, eventId, [id]))
    return { id, link: path.slice("/p/".length) }
  }
  const owner = await addStaff("苏波")
  const current = async (id: string) => {
    const { revision } = await db().meeting.findUniqueOrThrow({ where: { id } })
    return { eventId, meetingId: id, revision }
  }
  const fields = { eventId, standard: "", meetingId, ownerId: owner.id, helperIds: [], dueAt: null, priority: 2 }
  return {
    eventId,
    actor,
    meetingId,
    owner,
    fields,
    addMeeting,
    addStaff,
    addTask: async (title: string, more: object = {}) =>
      accepted(await createTask(actor, createTaskInput.parse({ ...fields, title, ...more }))).id,
    cancel: async (id = meetingId) => accepted(await editPlan(cancelMeeting)(actor, await current(id), new Date())),
    restore: async (id = meetingId) => accepted(await editPlan(restoreMeeting)(actor, await current(id))),
    /** `span`: "09:00-10:00", or "" for no time. */
    async move(span: string, day?: string, id = meetingId) {
      const [from = null, to = null] = span === "" ? [] : span.split("-").map((time) => minutesAt(time, day))
      accepted(
        await editPlan(moveMeeting)(actor, moveMeetingInput.parse({ ...(await current(id)), from, to, roomId: null })),
      )
    },
    /** "01-12 08:00" by title. */
    async deadlines() {
      const tasks = await db().task.findMany({ where: { eventId } })
      return Object.fromEntries(
        tasks.map(({ title, dueAt }) => [title, dueAt && stampOf(dueAt, "Asia/Shanghai").slice(5)]),
      )
    },
  }
}

/** Empties the outbox, and returns its messages about tasks as text. */
export async function takeTaskMails(): Promise<string[]> {
  const rows = await db().outboxMessage.findMany({ where: { dedupeKey: { startsWith: "task:" } } })
  await db().outboxMessage.deleteMany()
  return rows.map(({ payload }) => JSON.stringify(payload))
}
