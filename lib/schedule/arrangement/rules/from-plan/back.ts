import { hasTime } from "@/lib/core/meetings/rules/timed"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { planWith } from "@/lib/schedule/conflicts/rules/move-effect"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { Assignment } from "../../schema"
import type { PlanProblem, ProposedMove } from "../../schema/wishes"

/** The starting point of the search: the current places, null for unplaced meetings. */
export const placesOfNow = ({ problem }: PlanProblem): (Assignment | null)[] =>
  (problem.real?.now ?? []).map((now) => now && { start: now.start, room: now.room })

/**
 * The solution as moves, in the plan's order, without meetings that stay. A meeting that keeps its room and start keeps
 * its exact minute. A moved one keeps its length.
 */
export function movesOf(
  plan: ConflictPlan,
  built: PlanProblem,
  assignments: readonly (Assignment | null | undefined)[],
): ProposedMove[] {
  const byId = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  const { grid, problem, roomIds, meetingIds, movable } = built
  return meetingIds.flatMap((meetingId, index): ProposedMove[] => {
    const assigned = assignments[index]
    const now = problem.real?.now[index]
    const meeting = byId.get(meetingId)
    if (!assigned || !meeting || !movable[index]) return []
    const roomId = roomIds[assigned.room] ?? null
    const stays = now && now.start === assigned.start
    if (stays && now.room === assigned.room) return []
    const from = stays && hasTime(meeting) ? meeting.from : grid.base + assigned.start * grid.grainMinutes
    const length = hasTime(meeting) ? meeting.to - meeting.from : (meeting.minutes ?? 0)
    return [{ meetingId, revision: meeting.revision, roomId, from, to: from + length }]
  })
}

/** The meetings after the moves. */
export const movedBy = (plan: ConflictPlan, moves: readonly ProposedMove[]): MeetingPlan[] => {
  const byId = new Map(moves.map((move) => [move.meetingId, move]))
  return plan.meetings.flatMap((meeting) => {
    const move = byId.get(meeting.id)
    return move ? [{ ...meeting, from: move.from, to: move.to, roomId: move.roomId }] : []
  })
}

/** The plan after the moves. */
export const planAfter = (plan: ConflictPlan, moves: readonly ProposedMove[]): ConflictPlan =>
  planWith(plan, movedBy(plan, moves))
