import { mayShareHold } from "@/lib/core/meetings/rules/holds"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { type OpenedMeetings, plansOpenedIn } from "@/lib/core/meetings/store/open"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { conflictPlan, planWith } from "../queries/plan"
import { refusedIn, refusingFindings, refusingParts } from "../rules/refusing"
import { conflictSettings } from "../rules/settings"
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

/**
 * True when the ledger has already ruled out all that could refuse this change, so that the people need not be read. That is so if
 * only rooms block saving, and every hold in the changed meetings' rooms is exclusive and belongs to a single meeting.
 */
async function isSettledByLedger(tx: Tx, { event, allowed, meetings }: OpenedMeetings): Promise<boolean> {
  const parts = refusingParts(conflictSettings(event, await officeSettingsOf(tx)))
  if ([...parts].some((part) => part !== "rooms")) return false
  const before = new Set(allowed)
  const after = new Set(meetings)
  const changed = [
    ...meetings.filter((meeting) => !before.has(meeting)),
    ...allowed.filter((meeting) => !after.has(meeting)),
  ]
  const roomIds = [...new Set(changed.flatMap(roomIdsOf))]
  if (mayShareHold(meetings, roomIds)) return false
  const ends = meetings.flatMap(({ from, to }) => (from === null || to === null ? [] : [from, to]))
  if (ends.length === 0) return true
  const during = {
    to: { gt: fromMinutes(Math.min(...ends) - DAY) },
    from: { lt: fromMinutes(Math.max(...ends) + DAY) },
  }
  const contested = { subjectKind: "ROOM", subjectId: { in: roomIds }, exclusive: false, ...during }
  return (await tx.occupancy.count({ where: contested })) === 0
}

/** Refuses the meetings that a transaction has written if they cause or worsen a finding that blocks saving. */
export async function checkConflicts(tx: Tx): Promise<Outcome<null, RuleRefusal>> {
  for (const opened of plansOpenedIn(tx).filter(addsOrChanges)) {
    if (await isSettledByLedger(tx, opened)) continue
    const after = await conflictPlan(opened, tx)
    if (refusedIn(after).length === 0) continue
    const before = await planWith(after, { event: opened.event, meetings: opened.allowed }, tx)
    const found = refusingFindings(before, after)
    const [first] = found
    if (first) return refuse(refusalOf(found, first, after))
  }
  return accept(null)
}
