import { blocksPublishing } from "@/lib/kernel/severity"
import { peopleAffected } from "@/lib/schedule/conflicts/rules/affected"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { meetingsIn } from "@/lib/schedule/conflicts/rules/meetings-in"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import type { ProposedMove } from "../../schema/wishes"
import { movedBy, planAfter } from "./back"

export type ProposalEffect = {
  /** Findings that disappear, that are new, and that remain. */
  solved: Finding[]
  arising: Finding[]
  remaining: Finding[]
  /** Participation ids of the people affected. */
  people: string[]
}

/**
 * The findings of the conflict engine after these moves (a proposal or part of it). `plan`: the plan of the proposal,
 * including a lost room.
 */
export function proposalEffect(plan: ConflictPlan, moves: readonly ProposedMove[]): ProposalEffect {
  const before = prepare(plan)
  const now = findConflicts(plan, before)
  const then = moves.length === 0 ? now : findConflicts(planAfter(plan, moves))
  const nowIds = new Set(now.map((finding) => finding.id))
  const thenIds = new Set(then.map((finding) => finding.id))
  return {
    solved: now.filter((finding) => !thenIds.has(finding.id)),
    arising: then.filter((finding) => !nowIds.has(finding.id)),
    remaining: then.filter((finding) => nowIds.has(finding.id)),
    people: peopleAffected(movedBy(plan, moves), before),
  }
}

/** The findings that concern one of these meetings. */
export const findingsAbout = (findings: readonly Finding[], meetingIds: ReadonlySet<string>): Finding[] =>
  findings.filter((finding) => [...meetingsIn(finding)].some((id) => meetingIds.has(id)))

/** The number of findings that block publishing. */
export const blockingIn = (findings: readonly Finding[]): number => findings.filter(blocksPublishing).length
