import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { leaveFields } from "@/lib/core/presence/schema"
import { saveSittingInput } from "@/lib/logistics/meals/schema/inputs"
import { removeSitting, saveSitting } from "@/lib/logistics/meals/store/sittings"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { tellEverybody } from "@/tests/support/untold"
import { addBus, addMeal, move } from "../coverage/ground"
import { accepted, NOW, published } from "../publishing/flow"
import type { SmallSession } from "../publishing/session"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

type BeforeLeave = (session: SmallSession, sittingId: string) => Promise<unknown>

/** Everybody has had the first notice by hand. Then 赵四, who rides the bus that 李龚 leads, goes on leave, at the desk or on request. */
async function onLeave(way: "desk" | "request" = "desk", beforeLeave?: BeforeLeave) {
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
  const delegate = { kind: "delegate", eventId, participationId: who, name: "赵四" } as const
  await beforeLeave?.(session, (await db().sitting.findFirstOrThrow()).id)
  let changeId = ""
  if (way === "desk") {
    const leave = late.asked({ what: "leave", who, scope: "event", reason: "因病", approvedBy: "主任" })
    const change = accepted(await late.confirm(leave))
    accepted(await confirmUrgent(checker, change.versionId, later(6)))
    changeId = change.changeId
  } else {
    accepted(await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "因病" }), 1, later(5)))
    const { id } = await db().presence.findFirstOrThrow({ where: { decision: "PENDING" } })
    accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, later(6)))
  }
  return {
    session,
    async undo(): Promise<void> {
      const undone = accepted(await undoAndReview(organiser, { eventId, changeId }, later(10)))
      accepted(await confirmUrgent(checker, undone.versionId, later(11)))
    },
    async withdraw(): Promise<void> {
      const { id } = await db().presence.findFirstOrThrow({ where: { participationId: who, endedAt: null } })
      accepted(await editPlan(withdrawLeave)(delegate, id, later(10)))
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

const postponeLunch: BeforeLeave = async ({ organiser, eventId }, sittingId) => {
  const { revision } = await db().sitting.findUniqueOrThrow({ where: { id: sittingId } })
  const lunch = { eventId, sittingId, revision, name: "午餐", day: "2027-01-13", from: "12:30", to: "13:00" }
  accepted(await saveSitting(organiser, saveSittingInput.parse(lunch), later(1)))
}
const cancelLunch: BeforeLeave = async ({ organiser, eventId }, sittingId) =>
  accepted(await removeSitting(organiser, { eventId, sittingId }, later(1)))

test.each([
  ["desk", "moved", postponeLunch, /午餐.*12:30/],
  ["request", "moved", postponeLunch, /午餐.*12:30/],
  ["desk", "cancelled", cancelLunch, /取消午餐.*12:00/],
  ["request", "cancelled", cancelLunch, /取消午餐.*12:00/],
] as const)("leave by %s puts off the news of a %s meal until the return", async (way, _, change, news) => {
  const { withdraw, waitingFor } = await onLeave(way, change)
  expect(await waitingFor("王伟")).toMatch(news)
  expect(await waitingFor("赵四")).not.toContain("午餐")
  await tellEverybody(later(7))
  await withdraw()
  expect(await waitingFor("赵四")).toMatch(news)
})
