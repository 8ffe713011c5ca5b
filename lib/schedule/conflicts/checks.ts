import { detailChecks, type EventPart, hitForAll } from "@/lib/core/findings/rules/details"
import { defineChecks } from "@/lib/core/findings/rules/find"
import type { Found } from "@/lib/core/findings/schema"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, type Interval, overlaps } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { causeOf } from "./rules/cause"
import { findConflicts } from "./rules/conflicts"
import { curesOf } from "./rules/cures"
import { unplannedMeals } from "./rules/meals/unplanned"
import { meetingsIn } from "./rules/meetings-in"
import { outOfCourse } from "./rules/order/course"
import { type Prepared, prepare } from "./rules/prepare"
import { CONFLICT_CHECKS, ruleOf } from "./rules/severity"
import { foldSlotConflicts, slotConflictKey } from "./rules/slot-conflicts"
import { findingSentence } from "./rules/words"
import type { ConflictPlan, Finding } from "./schema"

type Conflicts = { prepared: Prepared; findings: readonly Finding[] }
const known = new WeakMap<ConflictPlan, Conflicts>()

/** The conflicts of a plan, computed once per plan. */
export function conflictsOf(plan: ConflictPlan): Conflicts {
  const before = known.get(plan)
  if (before) return before
  const prepared = prepare(plan)
  const found = { prepared, findings: findConflicts(plan, prepared) }
  known.set(plan, found)
  return found
}

/**
 * The conflicts of a plan as findings. The conflict engine has already applied the chosen severities, so they are also
 * the upper limit.
 */
export const conflictChecks = defineChecks({
  noun: "occupancy",
  needs: ["plan"],
  words: "conflicts",
  judgeSaving: true,
  checks: CONFLICT_CHECKS,
  find: ({ plan }: { plan: ConflictPlan }) => {
    const { prepared, findings } = conflictsOf(plan)
    return findings.map((finding) => ({
      code: ruleOf(finding),
      key: finding.key,
      cause: causeOf(finding),
      meetingIds: [...meetingsIn(finding)].filter((id) => prepared.meetings.has(id)),
      at: finding.from,
      sentence: findingSentence(finding, prepared),
      severity: finding.severity,
      atMost: finding.severity,
      cures: () => curesOf(finding, prepared),
    }))
  },
})

/**
 * Folds the conflicts of each slot among the findings of all nouns. `parts` are the single findings, to which waivers refer. Waived
 * and open ones are folded separately.
 */
export function foldSlotFindings<F extends Found & { readonly waived?: object | null }>(
  all: readonly F[],
  plan: ConflictPlan,
): (F & { readonly parts?: readonly F[] })[] {
  const { prepared, findings } = conflictsOf(plan)
  const conflicts = new Map(findings.map((conflict) => [conflict.key, conflict]))
  const groups = groupedBy(all, (finding) => {
    const conflict = conflicts.get(finding.key)
    return conflict ? `${Boolean(finding.waived)} ${slotConflictKey(conflict, prepared)}` : finding
  })
  return Array.from(groups.values(), (parts): F & { readonly parts?: readonly F[] } => {
    const first = parts[0] as F
    const [whole] =
      parts.length > 1
        ? foldSlotConflicts(
            parts.flatMap(({ key }) => conflicts.get(key) ?? []),
            prepared,
          )
        : []
    if (!whole) return first
    return {
      ...first,
      parts,
      meetingIds: [...new Set(parts.flatMap(({ meetingIds }) => meetingIds))],
      sentence: findingSentence(whole, prepared),
      cures: () => curesOf(whole, prepared),
    }
  })
}

export const courseChecks = detailChecks<PlanPart & EventPart>("occupancy", ["plan", "event"], {
  out_of_course: {
    severity: "warning",
    area: "script",
    mendedAt: "meetings",
    find: ({ plan }) =>
      outOfCourse(plan.meetings).map(({ meeting, other, how }) => ({ meeting, values: { how, other: other.title } })),
  },
})

/** The sittings of lib/logistics/meals, which need not stand in the schedule. */
type SittingsPart = { readonly meals?: { readonly sittings: readonly Interval[] } }

export const mealChecks = detailChecks<PlanPart & EventPart & SittingsPart>("occupancy", ["plan", "event"], {
  meal_not_planned: {
    severity: "warning",
    area: "logistics",
    mendedAt: "meetings",
    find: ({ plan, event, meals }) =>
      hitForAll(
        unplannedMeals(plan.meetings, event)
          .filter((meal) => !meals?.sittings.some((sitting) => overlaps(sitting, meal)))
          .map(({ name, from }) => `${dayOf(fromMinutes(from), event.zone)} ${name}`),
      ),
  },
})
