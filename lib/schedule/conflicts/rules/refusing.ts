import { overlaps } from "@/lib/kernel/interval"
import { blocksSaving } from "@/lib/kernel/severity"
import { type ConflictPlan, FINDING_KINDS, type Finding } from "../schema"
import { bothInOneRoom, inOrder } from "./conflicts"
import { isCrowd } from "./crowds"
import { fitFindings } from "./fit"
import { mealFindings } from "./meals/meal-findings"
import { meetingsIn } from "./meetings-in"
import { orderFindings } from "./order/order-findings"
import { peopleClashes } from "./people-clashes"
import { prepare } from "./prepare"
import { roomClashes } from "./room-clashes"
import { CONFLICT_CHECKS, severityIn, visibleFindings } from "./severity"
import { treeFindings } from "./tree-findings"

/** The parts of the engine besides rooms and people. */
const PARTS = [
  ["fit", fitFindings],
  ["tree", treeFindings],
  ["order", orderFindings],
  ["meals", mealFindings],
] as const

/** The parts of the engine with a rule that blocks saving. */
export const refusingParts = (settings: ConflictPlan["settings"]): Set<string> =>
  new Set(
    FINDING_KINDS.filter((kind) => blocksSaving({ severity: severityIn(settings, kind) })).map(
      (kind) => CONFLICT_CHECKS[kind].part,
    ),
  )

/**
 * The findings of a plan that block saving, exactly as findConflicts returns them. Skips the parts of the engine
 * without such a rule; with the default severities only the rooms are checked.
 */
export function refusedIn(plan: ConflictPlan): Finding[] {
  const prepared = prepare(plan)
  const asked = refusingParts(plan.settings)
  const found = visibleFindings(roomClashes(prepared), plan.settings)
  if (asked.has("people")) found.push(...peopleClashes(prepared, bothInOneRoom(found), true))
  for (const [part, find] of PARTS) if (asked.has(part)) found.push(...find(prepared))
  return inOrder(found.filter(blocksSaving))
}

/** True when the same conflict is no longer and affects no more people than before. */
function noWorse(now: Finding, before: Finding | undefined): boolean {
  if (!before || now.minutes > before.minutes) return false
  const known = new Set(before.people)
  return now.people.every((person) => known.has(person))
}

/**
 * The findings that prevent a change from being saved: those that block saving and are new or worse. Older conflicts
 * (e.g. from an import) do not prevent other changes or improvements.
 */
export function refusingFindings(before: ConflictPlan, after: ConflictPlan): Finding[] {
  const found = refusedIn(after)
  if (found.length === 0) return found
  const earlier = refusedIn(before)
  const known = new Map(earlier.map((finding) => [finding.id, finding]))
  const crowds = earlier.filter(isCrowd).map((crowd) => ({ crowd, members: meetingsIn(crowd) }))
  // A crowd that shrinks gets another id, and at last falls into pairs.
  const wasInCrowd = (finding: Finding): boolean =>
    crowds.some(
      ({ crowd, members }) =>
        crowd.kind === finding.kind &&
        overlaps(crowd, finding) &&
        [...meetingsIn(finding)].every((id) => members.has(id)),
    )
  return found.filter(
    (finding) => !wasInCrowd(finding) && (isCrowd(finding) || !noWorse(finding, known.get(finding.id))),
  )
}
