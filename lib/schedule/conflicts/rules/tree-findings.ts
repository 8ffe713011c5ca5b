import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Finding } from "../schema"
import { makeFinding } from "./make-finding"
import { idsOf, type Prepared } from "./prepare"

/**
 * Checks a meeting against the one it belongs to (会中会). It must lie inside its parent (e.g.
 * in a break) or after it. Reported when it begins before the nearest scheduled meeting above it, or begins during it
 * and ends later. Only a warning when they share no people. Headings have no time and are ignored.
 */
export function treeFindingOf(child: MeetingPlan, prepared: Prepared): Finding | null {
  if (child.from === null || child.to === null) return null
  const above = prepared.tree
    .ancestorsOf(child.id)
    .map((id) => prepared.meetings.get(id))
    .find((meeting) => meeting && !meeting.cancelled && meeting.from !== null && meeting.to !== null)
  if (!above || above.from === null || above.to === null) return null
  const early = child.from < above.from
  if (!early && (child.from >= above.to || child.to <= above.to)) return null
  const inParent = new Set(prepared.peopleOf(above.id))
  const people = idsOf(
    Array.from(prepared.peopleOf(child.id)).filter((n) => inParent.has(n)),
    prepared.roster,
  )
  const kind = early ? "child_outside_parent" : "child_against_parent"
  const [from, to] = early ? [child.from, Math.min(child.to, above.from)] : [child.from, above.to]
  const atMost = people.length > 0 ? "blocksSaving" : "warning"
  const parts = { a: child.id, b: above.id, from, to, minutes: to - from, people, atMost } as const
  return makeFinding({ kind, shared: people.length }, parts, prepared)
}

/** Conflicts between meetings and the meetings they belong to. */
export const treeFindings = (prepared: Prepared): Finding[] =>
  prepared.slots.flatMap(({ meeting }) => (meeting && treeFindingOf(meeting, prepared)) ?? [])
