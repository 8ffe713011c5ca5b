import { type OpenedMeetings, plansOpenedIn } from "@/lib/core/meetings/store/open"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { conflictPlan, planWith } from "../queries/plan"
import { refusedIn, refusingFindings } from "../rules/refusing"
import type { ConflictPlan, Finding, FindingKind } from "../schema"

/**
 * A rule blocks saving: its kind, the titles of the meetings in conflict ("" = a single meeting), and how many more
 * there are.
 */
export type RuleRefusal = {
  readonly code: "rule_refuses_saving"
  readonly kind: FindingKind
  readonly a: string
  readonly b: string
  /** hidden: the title is confidential. */
  readonly against: "none" | "other" | "hidden"
  readonly minutes: number
  readonly count: number
  readonly more: number
}

function refusalOf(found: readonly Finding[], first: Finding, plan: ConflictPlan): RuleRefusal {
  const titleOf = (id: string): string =>
    plan.meetings.find((meeting) => meeting.id === id)?.title ?? first.outsideTitle ?? ""
  const { kind, a, b, minutes, people } = first
  const titles = { a: titleOf(a), b: b === null ? "" : titleOf(b) }
  const against = b === null ? "none" : titles.b === "" ? "hidden" : "other"
  return {
    code: "rule_refuses_saving",
    kind,
    ...titles,
    against,
    minutes,
    count: people.length,
    more: found.length - 1,
  }
}

/** Cancelling and deleting are always possible. */
function addsOrChanges({ allowed, meetings }: OpenedMeetings): boolean {
  const unchanged = new Set(allowed)
  return meetings.some((meeting) => !meeting.cancelled && !unchanged.has(meeting))
}

/** Refuses the meetings that a transaction has written if they cause or worsen a finding that blocks saving. */
export async function checkConflicts(tx: Tx): Promise<Outcome<null, RuleRefusal>> {
  for (const opened of plansOpenedIn(tx).filter(addsOrChanges)) {
    const after = await conflictPlan(opened, tx)
    if (refusedIn(after).length === 0) continue
    const before = await planWith(after, { event: opened.event, meetings: opened.allowed }, tx)
    const found = refusingFindings(before, after)
    const [first] = found
    if (first) return refuse(refusalOf(found, first, after))
  }
  return accept(null)
}
