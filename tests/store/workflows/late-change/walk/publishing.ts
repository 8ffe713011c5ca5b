import { confirmUrgentAction } from "@/app/(office)/events/[eventId]/change/actions"
import { undoOrRedoAction } from "@/app/(office)/events/[eventId]/history/actions"
import { checkAction, proposeAction, publishAction } from "@/app/(office)/events/[eventId]/publish/actions"
import { arrangeAction, moveAction } from "@/app/(office)/events/[eventId]/seating/actions"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { applyMoves } from "@/lib/seating/store/move"
import { accepted } from "../../publishing/flow"
import { findingsOf, type Line } from "./named"
import type { Session } from "./office"
import { press, send } from "./ways"

export type Undo = () => Promise<unknown>

/** Does something, and returns the presses of 撤销 that take back the steps which it has left in a history. */
export async function inHistory({ organiser }: Session, act: () => Promise<unknown>): Promise<Undo> {
  const { _max } = await db().step.aggregate({ _max: { id: true } })
  await act()
  const steps = await db().step.findMany({
    where: { id: { gt: _max.id ?? 0 }, area: { notIn: ["absence", "removal", "regrouping", "reseating"] } },
    orderBy: { id: "desc" },
  })
  return async () => {
    for (const { eventId, id } of steps) await press(organiser, undoOrRedoAction, { eventId, stepId: String(id) })
  }
}

const blockersOf = async (session: Session): Promise<Line[]> =>
  (await findingsOf(session, session.eventId)).filter(({ blocks }) => blocks)

const plansOf = (findings: readonly Line[]) =>
  db().seatingPlan.findMany({
    where: { meetingId: { in: findings.flatMap(({ meetingIds }) => meetingIds) } },
    include: { assignments: { include: { participation: { include: { person: true } } } } },
    orderBy: { id: "asc" },
  })

/** Takes the seats of those who do not come, as the findings name them. */
export async function unseatAbsent(session: Session, { isUndoable = true } = {}): Promise<void> {
  const { organiser, eventId } = session
  const absent = (await blockersOf(session)).filter(({ code }) => code === "not_attending")
  for (const { id: planId, meetingId, assignments } of await plansOf(absent)) {
    const own = absent.filter(({ meetingIds }) => meetingIds.includes(meetingId))
    const moves = assignments
      .filter(({ participation }) => own.some(({ text }) => text.includes(participation.person.name)))
      .map(({ participationId, seatId }) => ({ participationId, from: seatId, to: null }))
    if (isUndoable) await press(organiser, moveAction, { eventId, planId, moves })
    else accepted(await applyMoves(THE_PROGRAM, { eventId, planId, moves }))
  }
}

/** Proposes, checks and publishes the draft. Where seats stand in the way, a clerk arranges them anew first. */
export async function publishDraft(session: Session): Promise<void> {
  const { organiser, checker, eventId } = session
  const propose = () => send(organiser, proposeAction, { eventId, note: "" })
  let proposed = await propose()
  if (!proposed.ok) {
    for (const { id: planId, settings } of await plansOf(await blockersOf(session)))
      await press(organiser, arrangeAction, { eventId, planId, settings })
    proposed = await propose()
  }
  if (!proposed.ok) throw new Error(`Not published: ${(await blockersOf(session)).map(({ text }) => text).join("\n")}`)
  const { versionId } = proposed.value
  await press(checker, checkAction, { versionId })
  await press(organiser, publishAction, { versionId })
}

/** The checker publishes what the desk has proposed, if anything. */
export async function publishUrgent({ checker, eventId }: Session): Promise<void> {
  const version = await db().planVersion.findFirst({ where: { eventId, status: "PROPOSED", urgent: true } })
  if (version) await press(checker, confirmUrgentAction, { versionId: version.id })
}
