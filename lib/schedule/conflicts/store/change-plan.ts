import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { openMeetings } from "@/lib/core/meetings/store/open"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { conflictPlan, planAfter } from "../queries/plan"
import { refusingFindings } from "../rules/refusing"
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

/**
 * Every action that changes an event's plan goes through this function. It opens the plan, calls `save` (a store of the
 * meetings, whose transaction becomes part of this one) and checks the result before committing. If the change caused
 * or worsened a finding that blocks saving, everything is rolled back and `rule_refuses_saving` is returned (decision
 * 014).
 */
export const changePlan =
  <A extends { eventId: string }, T, R extends Refusal>(save: (actor: UserActor, input: A) => Promise<Outcome<T, R>>) =>
  (actor: UserActor, input: A): Promise<Outcome<T, R | RuleRefusal | MeetingRefusal>> =>
    ledgerTransaction(async (tx): Promise<Outcome<T, R | RuleRefusal | MeetingRefusal>> => {
      const opened = await openMeetings(tx, actor, input.eventId)
      if (!opened.ok) return opened
      const before = await conflictPlan(opened.value, tx)
      const saved = await save(actor, input)
      if (!saved.ok) return saved
      const after = await planAfter(before, opened.value, tx)
      const found = refusingFindings(before, after)
      const [first] = found
      return first ? refuse(refusalOf(found, first, after)) : saved
    })
