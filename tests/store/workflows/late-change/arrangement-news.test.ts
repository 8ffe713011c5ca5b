import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { withdrawLeave } from "@/lib/core/leave/store/request"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { addBus, addMeal, move } from "../coverage/ground"
import { accepted, NOW, published } from "../publishing/flow"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

/** Everybody has had the first notice by hand. Then 赵四, who rides the bus that 李龚 leads, goes on leave. */
async function onLeave() {
  const late = await lateDesk(async (session) => {
    await db().person.updateMany({ data: { email: "" } })
    await db().participation.updateMany({ data: { wheelchair: false } })
    await addBus(session)
    await addMeal(session, "2027-01-13", "午餐", "12:00")
  })
  const { session } = late
  const { organiser, checker, eventId } = session
  await db().handMessage.updateMany({ data: { toldAt: NOW, how: "group" } })
  const who = late.idOf("赵四")
  const leave = late.asked({ what: "leave", who, scope: "event", reason: "因病", approvedBy: "主任" })
  const { changeId, versionId } = accepted(await late.confirm(leave))
  accepted(await confirmUrgent(checker, versionId, later(6)))
  return {
    session,
    async undo(): Promise<void> {
      const undone = accepted(await undoAndReview(organiser, { eventId, changeId }, later(10)))
      accepted(await confirmUrgent(checker, undone.versionId, later(11)))
    },
    async withdraw(): Promise<void> {
      const { id } = await db().presence.findFirstOrThrow({ where: { participationId: who, endedAt: null } })
      accepted(
        await editPlan(withdrawLeave)({ kind: "delegate", eventId, participationId: who, name: "赵四" }, id, later(10)),
      )
    },
    async waitingFor(name: string): Promise<string> {
      const lines = (await untoldFor(organiser, later(20), eventId)).matters.flatMap(({ open }) => open)
      return lines
        .filter((line) => line.name === name)
        .flatMap(({ words }) => words.lines.map(({ text }) => text))
        .join()
    },
  }
}

test("leave lists no lost rides or meals, and its undo leaves nothing of it to tell", async () => {
  const { undo, waitingFor } = await onLeave()
  expect(await waitingFor("赵四")).toBe("您的请假已登记：全程")
  expect(await waitingFor("李龚")).toContain("赵四不再乘1号车，不必等候")
  await undo()
  expect(await waitingFor("李龚")).not.toContain("赵四")
  expect(await waitingFor("赵四")).not.toMatch(/请假|乘车|午餐/)
})

test("leave that its person withdraws gives the ride back, and leaves nothing of it to tell", async () => {
  const { withdraw, undo, waitingFor } = await onLeave()
  await withdraw()
  expect(await waitingFor("赵四")).not.toMatch(/请假|午餐|乘车/)
  expect(await waitingFor("李龚")).not.toContain("赵四")
  await undo()
  expect(await waitingFor("李龚")).not.toContain("赵四")
  expect(await waitingFor("赵四")).not.toContain("取消乘车")
})

test("whoever returns hears of the meeting and the bus that moved meanwhile", async () => {
  const { session, undo, waitingFor } = await onLeave()
  await move(session, session.opening, "2027-01-13", "09:00")
  await published(session, later(8))
  await undo()
  expect(await waitingFor("赵四")).toMatch(/定于1月13日（周三）9:00.*乘车改为：1月13日 周三 08:15/)
})
