import { beforeEach, expect, test, vi } from "vitest"
import { writeAudit } from "@/lib/core/audit/store"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { assignOwner } from "@/lib/session/tasks/store/plan"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { EVE, sessionOnDuty } from "@/tests/store/day/run-sheet/session"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "../publishing/flow"
import type { SmallSession } from "../publishing/session"

freshDatabase({ forEachTest: true })
beforeEach(() => {
  const stopped = vi.spyOn(clock, "now").mockReturnValue(EVE)
  return () => stopped.mockRestore()
})

const headOf = async ({ organiser, eventId }: SmallSession) =>
  ((await eventFor(organiser, eventId)) as EventAccess).event

test("an event is checked once for each state, and again after a minute", async () => {
  const session = await sessionOnDuty()
  const { eventId, organiser, people } = session
  const snapshot = async () => (await findingStream(await headOf(session))).snapshot
  const first = await snapshot()
  expect(await snapshot()).toBe(first)
  accepted(await updateParticipant(organiser, { eventId, id: people.赵四 ?? "", patch: { name: "赵肆" } }))
  const second = await snapshot()
  expect(second.plan.participants.map(({ name }) => name)).toContain("赵肆")
  vi.mocked(clock.now).mockReturnValue(new Date(EVE.getTime() + 60_000))
  expect((await snapshot()).now).toBe(second.now + 1)
})

test("a change is seen although a later one was committed, and read, before it", async () => {
  const session = await sessionOnDuty()
  const { eventId, organiser, opening, staff } = session
  const title = async () => (await findingStream(await headOf(session))).snapshot.plan.meetings[0]?.title
  const [task] = await db().task.findMany({ where: { eventId } })
  const assign = async (ownerId: string | undefined) =>
    accepted(await assignOwner(organiser, { eventId, taskIds: [task?.id ?? ""], ownerId: ownerId ?? null }))
  await db().$transaction(async (tx) => {
    await tx.meeting.update({ where: { id: opening }, data: { title: "开幕会" } })
    await writeAudit(tx, organiser, {
      eventId,
      action: "meeting.update",
      subject: { kind: "meeting", id: opening, title: "" },
    })
    await assign(staff[0])
    expect(await title()).toBe("第一次全体会议")
  })
  await assign(staff[1])
  expect(await title()).toBe("开幕会")
})
