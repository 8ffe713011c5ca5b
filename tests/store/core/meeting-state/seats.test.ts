// @module-tag long
import { expect, test } from "vitest"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { storedHall } from "@/lib/core/venues/rules/stored"
import { saveHall } from "@/lib/core/venues/store/hall"
import { db } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { seatingSettings } from "@/lib/seating/schema"
import { arrange } from "@/lib/seating/store/arrange"
import { clearPlan, deletePlan } from "@/lib/seating/store/clear"
import { copyPlan } from "@/lib/seating/store/copy"
import { setLocked } from "@/lib/seating/store/lock"
import { applyMoves } from "@/lib/seating/store/move"
import { createPlan } from "@/lib/seating/store/plan"
import { shareHall } from "@/lib/seating/store/share"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { seatMeetings } from "@/lib/workflows/start/store/seats"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { lateDesk } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, published } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"

freshDatabase()

const NOON = at("2027-01-13", "12:00")

/** A published session with a seated opening, and a second plenary in the same hall that has no plan yet. */
async function twoPlenaries() {
  const late = await lateDesk()
  const { eventId, organiser, opening, planId } = late.session
  const { hall } = await db().seatingPlan.findUniqueOrThrow({ where: { id: planId }, include: { hall: true } })
  const { id: second } = await db().meeting.create({
    data: {
      eventId,
      title: "第二次全体会议",
      kind: "PLENARY",
      startsAt: at("2027-01-14", "08:30"),
      endsAt: at("2027-01-14", "10:30"),
      roomId: hall.roomId,
      position: 2,
      scopes: { create: { role: "ATTEND", kind: "CATEGORY", ref: "DEPUTY" } },
    },
  })
  const close = async (meetingId = opening) =>
    accepted(await changeMeetingState(organiser, { eventId, meetingId, to: "closed" }, NOON))
  const seatsAt = (meetingId = opening) =>
    db().seatAssignment.findMany({ where: { plan: { meetingId } }, orderBy: { seatId: "asc" } })
  return { ...late, ...late.session, second, hall, close, seatsAt, ids: { eventId, planId } }
}

test("no store changes the seats of a closed meeting, and neither does undo or redo", async () => {
  const { eventId, organiser, opening, second, ids, idOf, close, seatsAt } = await twoPlenaries()
  const settings = seatingSettings.parse({})
  const newest = async () => (await undoableFor(organiser, { ...ids, area: "seating" }))?.undo[0]?.id ?? ""
  const lock = () => setLocked(organiser, { ...ids, participationIds: [idOf("王伟")], locked: true })
  accepted(await arrange(organiser, { ...ids, settings }))
  const arranged = await newest()
  accepted(await lock())
  const locked = await newest()
  accepted(await undoOrRedo(organiser, { eventId, stepId: locked, redo: false }))
  await close()
  await close(second)
  const before = await seatsAt()
  const moves = before.slice(0, 1).map(({ participationId, seatId }) => ({ participationId, from: seatId, to: null }))
  const codes = [
    await undoOrRedo(organiser, { eventId, stepId: locked, redo: true }),
    await undoOrRedo(organiser, { eventId, stepId: arranged, redo: false }),
    await applyMoves(organiser, { ...ids, moves: moves.map((move) => ({ ...move, reason: null })) }),
    await lock(),
    await arrange(organiser, { ...ids, settings }),
    await seatMeetings(organiser, { eventId, again: opening }),
    await clearPlan(organiser, ids),
    await deletePlan(organiser, ids),
    await createPlan(organiser, { eventId, meetingId: second }),
  ].map(codeOf)
  expect(codes).toEqual(codes.map(() => "meeting_closed"))
  expect(await seatsAt()).toEqual(before)
  expect(accepted(await seatMeetings(organiser, { eventId }))).toEqual({ meetings: 0 })
})

test("a later meeting may copy and share the seats of a closed one", async () => {
  const { eventId, organiser, second, planId: fromPlanId, close, seatsAt } = await twoPlenaries()
  await close()
  const before = await seatsAt()
  const { planId } = accepted(await createPlan(organiser, { eventId, meetingId: second }))
  expect(accepted(await copyPlan(organiser, { eventId, planId, fromPlanId })).copied).toBe(4)
  accepted(await shareHall(organiser, { eventId, planId, fromPlanId }))
  expect(await seatsAt()).toEqual(before)
})

test("a closed meeting no longer follows the plan whose hall it shares", async () => {
  const { eventId, organiser, second, ids, close, seatsAt } = await twoPlenaries()
  const { planId } = accepted(await createPlan(organiser, { eventId, meetingId: second }))
  accepted(await copyPlan(organiser, { eventId, planId, fromPlanId: ids.planId }))
  accepted(await shareHall(organiser, { ...ids, fromPlanId: planId }))
  await close()
  const before = await seatsAt()
  accepted(await clearPlan(organiser, { eventId, planId }))
  expect(await seatsAt()).toEqual(before)
})

test("an absence that is taken back after the close returns only to the seats of later meetings", async () => {
  const { eventId, organiser, second, idOf, asked, confirm, close, seatsAt } = await twoPlenaries()
  accepted(await seatMeetings(organiser, { eventId }))
  const leave = asked({ what: "leave", who: idOf("赵四"), scope: "event", reason: "住院", approvedBy: "主任" })
  const { changeId } = accepted(await confirm(leave, { publish: false }))
  await close()
  const before = await seatsAt()
  accepted(await undoAndReview(organiser, { eventId, changeId }, NOON))
  expect(await seatsAt()).toEqual(before)
  expect(await seatsAt(second)).toHaveLength(4)
})

test("a hall can lose a row in which somebody sat at a closed meeting, which keeps its seats", async () => {
  const { session, eventId, organiser, opening, second, hall, close, seatsAt } = await twoPlenaries()
  await db().meeting.delete({ where: { id: second } })
  await close()
  const before = await seatsAt()
  const drawn = storedHall(hall.description)
  const sections = drawn.sections.map((section) => ({ ...section, rows: section.rows.slice(0, 1) }))
  const saved = accepted(await saveHall(organiser, hall.roomId, { ...drawn, sections }, { confirmed: true }))
  expect([saved.unseated, await seatsAt()]).toEqual([0, before])
  expect((await seatingPlanFor(organiser, eventId, opening))?.attending).toBe(4)
  expect((await published(session, NOON)).affected).toBe(0)
})
