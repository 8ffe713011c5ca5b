import { blocksPublishing } from "@/lib/kernel/severity"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { meetingsIn } from "@/lib/schedule/conflicts/rules/meetings-in"
import type { Asked } from "../from-plan/asked"
import { LOSS } from "../from-plan/candidates"
import { type Fewest, rearrange } from "./rearrange"

/** Whether the plan is to be kept as far as possible, and every meeting to arrange has a place already. */
export const isRepair = ({ plan, wishes, concerned }: Asked): boolean =>
  wishes.keep === "much" && concerned.every((id) => plan.meetings.find((meeting) => meeting.id === id)?.from != null)

/**
 * Repairs a plan with as few changes as possible: what a lost room has caused, else what blocks publishing among the meetings to
 * arrange.
 */
export function repair({ plan, wishes, loss, concerned }: Asked): Fewest {
  const about = new Set(concerned)
  const before = loss ? { ...plan, outside: plan.outside.filter((hold) => hold.causeId !== LOSS) } : plan
  const stays = findConflicts(before, undefined, false).filter(
    (finding) => loss !== null || !blocksPublishing(finding) || ![...meetingsIn(finding)].some((id) => about.has(id)),
  )
  return rearrange({ plan, wishes, allowed: new Set(stays.map((finding) => finding.id)) })
}
