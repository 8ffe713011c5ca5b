// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { leaveFields } from "@/lib/core/presence/schema"
import { textIn } from "@/lib/kernel/worded"
import { saveSittingInput } from "@/lib/logistics/meals/schema/inputs"
import { removeSitting, saveSitting } from "@/lib/logistics/meals/store/sittings"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { tellEverybody } from "@/tests/support/untold"
import { accepted, NOW } from "../publishing/flow"
import { busySession } from "./busy-session"
import { later } from "./desk"
import { type BeforeLeave, onLeave } from "./on-leave"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const BACK = "您的请假或委托已取消，请按日程出席"

/** Changes about 李龚 that are published, and what his page then says beyond his schedule. */
async function newsDesk() {
  const busy = await busySession()
  const { eventId, organiser, checker, id } = busy
  const delegate = { kind: "delegate", eventId, participationId: id, name: "李龚" } as const
  return {
    organiser,
    delegate,
    async leave(scope: string): Promise<string> {
      const happened = { what: "leave", who: id, scope, reason: "因病", approvedBy: "主任" }
      const done = accepted(await busy.confirm(busy.asked(happened, { answers: busy.chairedBy("张三") })))
      accepted(await confirmUrgent(checker, done.versionId, later(6)))
      return done.changeId
    },
    async undo(changeId: string): Promise<void> {
      const { versionId } = accepted(await undoAndReview(organiser, { eventId, changeId }, later(7)))
      accepted(await confirmUrgent(checker, versionId, later(8)))
    },
    async news(): Promise<string[]> {
      const changes = await changesSince(delegate, await ownPart(delegate), 1)
      return changes.filter(({ code }) => code === "late_change").map(({ words }) => textIn(words, "zh-CN"))
    },
  }
}

const ofLeave = (news: readonly string[]): string[] => news.filter((line) => line.includes("请假"))

test("leave for a whole day reads as that day", async () => {
  const { leave, news } = await newsDesk()
  await leave("day:2027-01-13")
  expect(ofLeave(await news())).toEqual(["您的请假已登记：1月13日全天"])
})

test("a page drops all that a change has said once it is taken back, and drops the return once there is leave again", async () => {
  const { leave, undo, news } = await newsDesk()
  const changeId = await leave("event")
  expect((await news()).join()).toMatch(/主持(?!词)/)
  await undo(changeId)
  expect(ofLeave(await news())).toEqual([BACK])
  expect((await news()).join()).not.toMatch(/主持(?!词)/)
  await leave("event")
  expect(ofLeave(await news())).toEqual(["您的请假已登记：全程"])
})

test("of two leaves, a page confirms those that stand", async () => {
  const { delegate, leave, news } = await newsDesk()
  await leave("morning:2027-01-13")
  await leave("morning:2027-01-14")
  expect(ofLeave(await news())).toHaveLength(2)
  const { id } = await db().presence.findFirstOrThrow({ where: { endedAt: null }, orderBy: { from: "desc" } })
  accepted(await editPlan(withdrawLeave)(delegate, id, NOW))
  expect(ofLeave(await news())).toEqual(["您的请假已登记：1月13日上午"])
})

test("an undo that leaves the leave standing does not call the person back", async () => {
  const { organiser, delegate, leave, undo } = await newsDesk()
  accepted(await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "因病" }), 1, NOW))
  const { id } = await db().presence.findFirstOrThrow({ where: { decision: "PENDING" } })
  accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, NOW))
  await undo(await leave("event"))
  const told = JSON.stringify(await db().noticeRecipient.findMany({ select: { changes: true } }))
  expect(told).toContain("您不再担任")
  expect(told).not.toContain(BACK)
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
