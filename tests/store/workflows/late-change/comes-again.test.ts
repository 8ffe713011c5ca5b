// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { leaveFields } from "@/lib/core/presence/schema"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { moveSeats } from "@/lib/seating/store/move"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { reviewChange, undoAndReview } from "@/tests/support/late-change"
import { accepted, NOW, published } from "../publishing/flow"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

/** 王伟 has approved leave from the morning of the opening. */
async function onLeave() {
  const late = await lateDesk()
  const { eventId, organiser, checker, people } = late.session
  const who = people.王伟
  const delegate = { kind: "delegate", eventId, participationId: who, name: "王伟" } as const
  const decide = (id: string, decision: "APPROVED" | "REFUSED") =>
    editPlan(decidePresence)(organiser, id, { decision, note: "意见" }, NOW)
  const grant = async (scope: string): Promise<string> => {
    accepted(await askLeave(delegate, leaveFields.parse({ scope, reason: "因病" }), 1, NOW))
    const { id } = await db().presence.findFirstOrThrow({ where: { decision: "PENDING" } })
    accepted(await decide(id, "APPROVED"))
    return id
  }
  const scope = "morning:2027-01-13"
  const presenceId = await grant(scope)
  const publish = async (versionId: string) => accepted(await confirmUrgent(checker, versionId, later(6)))
  return {
    ...late.session,
    who,
    grant,
    publish,
    async clearSeat(more: { publish?: boolean } = {}): Promise<string> {
      const { changeId, versionId } = accepted(await late.confirm(late.asked({ what: "leave", who, scope }), more))
      if (versionId) await publish(versionId)
      return changeId
    },
    async enterOther(): Promise<void> {
      const other = { what: "leave", who: people.赵四, scope, reason: "出差", approvedBy: "主任" }
      await publish(accepted(await late.confirm(late.asked(other))).versionId)
    },
    withdraw: async () => accepted(await editPlan(withdrawLeave)(delegate, presenceId, later(7))),
    refuse: async () => accepted(await decide(presenceId, "REFUSED")),
    undo: async (changeId: string) =>
      accepted(await undoAndReview(organiser, { eventId, changeId }, later(8))).versionId,
    today: async () => (await waitingFor(organiser, later(9))).filter(({ sentence }) => sentence.includes("王伟")),
    hasPublishedSeat: async () =>
      (await latestPublished(db(), eventId)).snapshot.seating[0].seats.some((seat) => seat.participationId === who),
  }
}

test.each([
  ["is withdrawn", "withdraw", false],
  ["is withdrawn while other leave stands", "withdraw", true],
  ["is refused after all", "refuse", false],
] as const)("when leave %s, Today leads to the review, which gives the published seat back", async (_, end, other) => {
  const leave = await onLeave()
  if (other) await leave.grant("day:2027-01-14")
  await leave.clearSeat()
  expect(await leave.today()).toEqual([])
  await leave[end]()
  const { eventId, organiser, who } = leave
  expect(await leave.today()).toMatchObject([{ href: `/events/${eventId}/publish?only=${who}` }])
  const { versionId } = accepted(await reviewChange(organiser, { eventId, changeId: who }, later(8)))
  expect(await leave.today()).toEqual([])
  await leave.publish(versionId)
  expect([await leave.hasPublishedSeat(), await leave.today()]).toEqual([true, []])
})

test("a seat that was taken and given back by hand is named until it has been sent for publication", async () => {
  const leave = await onLeave()
  const { eventId, organiser, planId, who, opening } = leave
  const move = async (from: string | null, to: string | null) =>
    accepted(
      await inTransaction((tx) =>
        moveSeats(tx, organiser, { eventId, planId, moves: [{ participationId: who, from, to, reason: null }] }),
      ),
    )
  await move("0/0/1", null)
  await published(leave)
  expect(await leave.today()).toEqual([])
  await leave.withdraw()
  const line = { code: "seat_to_return", goesFirst: true, sentence: "王伟改为出席，已发布的座次中没有其座位" }
  expect(await leave.today()).toMatchObject([{ ...line, href: `/events/${eventId}/seating/${opening}` }])
  await move(null, "0/0/1")
  expect(await leave.today()).toMatchObject([{ ...line, href: `/events/${eventId}/publish`, button: "送审" }])
  const where = { id: eventId }
  const { settings } = await db().event.findUniqueOrThrow({ where })
  await db().event.update({ where, data: { settings: { ...settings, secondCheck: false } } })
  expect(await leave.today()).toMatchObject([{ button: "发布", detail: expect.stringContaining("尚未发布") }])
  await db().event.update({ where, data: { settings } })
  await published(leave)
  expect([await leave.hasPublishedSeat(), await leave.today()]).toEqual([true, []])
})

test("the undo of a saved change that went out with another gives the published seat back", async () => {
  const leave = await onLeave()
  const changeId = await leave.clearSeat({ publish: false })
  await leave.enterOther()
  await leave.withdraw()
  await leave.publish(await leave.undo(changeId))
  expect([await leave.hasPublishedSeat(), await leave.today()]).toEqual([true, []])
})
