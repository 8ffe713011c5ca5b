import { roomHolds } from "@/lib/core/meetings/rules/holds"
import { hasTime, type Timed } from "@/lib/core/meetings/rules/timed"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { blocksPublishing } from "@/lib/kernel/severity"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { ProposedMove } from "../../schema/wishes"
import { keepsPeople, rivalAmong } from "./audience"
import { planAfter } from "./back"
import { parentAround } from "./timed"

/** A meeting and its parent (会中会): in the same room during or directly after it, or elsewhere during it. */
type Rider = { child: Timed; parent: Timed; sameRoom: boolean }

function ridersOf(plan: ConflictPlan): Rider[] {
  const { peopleOf, meetings } = prepare(plan)
  const rider = (child: MeetingPlan | undefined, parent: MeetingPlan | null | undefined, sameRoom: boolean): Rider[] =>
    child && parent && hasTime(child) && hasTime(parent) ? [{ child, parent, sameRoom }] : []
  const onStage = roomHolds(plan.meetings, plan.rooms, peopleOf).flatMap((hold) =>
    hold.members.slice(1).flatMap((id) => rider(meetings.get(id), meetings.get(hold.meetingId), true)),
  )
  const known = new Set(onStage.map(({ child }) => child.id))
  const inside = plan.meetings.filter((meeting) => !meeting.cancelled && !known.has(meeting.id))
  return [...onStage, ...inside.flatMap((child) => rider(child, parentAround(plan, child), false))]
}

const inPlanOrder = (plan: ConflictPlan, moves: readonly ProposedMove[]): ProposedMove[] => {
  const place = new Map(plan.meetings.map((meeting, index) => [meeting.id, index]))
  return [...moves].sort((a, b) => (place.get(a.meetingId) ?? 0) - (place.get(b.meetingId) ?? 0))
}

/** Tries changes to a proposal one by one, and keeps those that keep their audience and cause nothing new that blocks publishing. */
function trying(plan: ConflictPlan, moves: readonly ProposedMove[]) {
  const blocking = (tried: readonly ProposedMove[]): Set<string> =>
    new Set(findConflicts(planAfter(plan, tried)).flatMap((finding) => (blocksPublishing(finding) ? [finding.id] : [])))
  const before = prepare(plan)
  const keepsAudience = ({ meetingId, from, to }: ProposedMove, { meetings }: ConflictPlan): boolean => {
    const meeting = before.meetings.get(meetingId)
    return !meeting || (keepsPeople(meeting, before)(from) && !rivalAmong(meetings, meetingId, { from, to }, before))
  }
  let settled = [...moves]
  let standing = blocking(settled)
  return {
    moves: () => settled,
    moveOf: (id: string) => settled.find((move) => move.meetingId === id),
    accepts(wanted: readonly ProposedMove[]): boolean {
      const changed = new Set(wanted.map((move) => move.meetingId))
      const tried = [...settled.filter((move) => !changed.has(move.meetingId)), ...wanted]
      const after = planAfter(plan, tried)
      if (!wanted.every((move) => keepsAudience(move, after))) return false
      const found = blocking(tried)
      if ([...found].some((id) => !standing.has(id))) return false
      settled = tried
      standing = found
      return true
    },
  }
}

/** Places the child at its current distance from the parent's start, and in the parent's room if it was there. */
function bringBack({ child, parent, sameRoom }: Rider, trial: ReturnType<typeof trying>): void {
  const parentMove = trial.moveOf(parent.id)
  if (!parentMove) return
  const from = child.from + parentMove.from - parent.from
  const { id: meetingId, revision } = child
  const rooms = sameRoom ? [parentMove.roomId] : [trial.moveOf(child.id)?.roomId ?? child.roomId, child.roomId]
  for (const roomId of rooms)
    if (trial.accepts([{ meetingId, revision, roomId, from, to: from + child.to - child.from }])) return
}

/** Places parallel meetings of one heading at the same time again if all of them moved, at the earliest common time. */
function bringInStep(plan: ConflictPlan, trial: ReturnType<typeof trying>): void {
  const families = new Map<string, string[]>()
  for (const { id, parentId, from, to, cancelled } of plan.meetings) {
    if (parentId === null || from === null || cancelled) continue
    const key = `${parentId} ${from} ${to}`
    families.set(key, [...(families.get(key) ?? []), id])
  }
  for (const ids of families.values()) {
    const moves = ids.flatMap((id) => trial.moveOf(id) ?? [])
    const starts = [...new Set(moves.map((move) => move.from))].sort((a, b) => a - b)
    if (moves.length < ids.length || starts.length < 2) continue
    starts.some((from) => trial.accepts(moves.map((move) => ({ ...move, from, to: from + move.to - move.from }))))
  }
}

/**
 * Restores connections that the search has broken, if this causes no new findings that block publishing: a meeting
 * during or directly after another one follows it, and parallel debates take place at the same time again. Meetings
 * that cannot move are not changed.
 */
export function keepTogether(
  plan: ConflictPlan,
  moves: readonly ProposedMove[],
  movable: ReadonlySet<string>,
): ProposedMove[] {
  if (moves.length === 0) return []
  const trial = trying(plan, moves)
  bringInStep(plan, trial)
  for (const rider of ridersOf(plan)) if (movable.has(rider.child.id)) bringBack(rider, trial)
  return inPlanOrder(plan, trial.moves())
}
