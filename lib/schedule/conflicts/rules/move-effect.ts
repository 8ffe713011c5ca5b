import { type Move, movedMeetings } from "@/lib/core/meetings/rules/moved"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { ConflictPlan, Finding } from "../schema"
import { peopleAffected } from "./affected"
import { findConflicts } from "./conflicts"
import { prepare } from "./prepare"
import { foldSlotConflicts, slotConflictKey } from "./slot-conflicts"

export type MoveEffect = {
  /** The meetings after the move. */
  moved: MeetingPlan[]
  /** Findings that are new or graver after the move. */
  arising: Finding[]
  /** Findings that disappear. */
  solved: Finding[]
  /** Findings that stay between the same meetings. */
  remaining: Finding[]
  /** Participation ids of the people affected. */
  people: string[]
}

/** The plan with some meetings replaced. */
export function planWith(plan: ConflictPlan, moved: readonly MeetingPlan[]): ConflictPlan {
  const changed = new Map(moved.map((meeting) => [meeting.id, meeting]))
  return { ...plan, meetings: plan.meetings.map((meeting) => changed.get(meeting.id) ?? meeting) }
}

/** The effect of a move on the conflicts of a plan and on its people. Pure, so the board can call it while dragging. */
export function moveEffect(plan: ConflictPlan, move: Move): MoveEffect {
  const moved = movedMeetings(plan.meetings, move)
  const before = prepare(plan)
  const now = findConflicts(plan, before)
  const next = planWith(plan, moved)
  const after = prepare(next)
  const then = findConflicts(next, after)
  const nowIds = new Set(now.map((finding) => finding.id))
  const thenIds = new Set(then.map((finding) => finding.id))
  // The conflict of a slot is solved when none of its groups has it any more.
  const unsolved = new Set(now.filter(({ id }) => thenIds.has(id)).map((finding) => slotConflictKey(finding, before)))
  const solved = now.filter((finding) => !unsolved.has(slotConflictKey(finding, before)))
  return {
    moved,
    arising: foldSlotConflicts(
      then.filter((finding) => !nowIds.has(finding.id)),
      after,
    ),
    solved: foldSlotConflicts(solved, before),
    remaining: then.filter((finding) => nowIds.has(finding.id)),
    people: peopleAffected(moved, before),
  }
}
