import type { Writing } from "@/lib/core/contracts/change"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { loadUntold } from "@/lib/core/notices/queries/untold"
import { possibleBeliefs, withoutUnheardChanges } from "@/lib/core/notices/rules/heard"
import { type HeardValue, INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import { recordHeard } from "@/lib/core/notices/store/heard"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { awayOnlyIn, beforeLeavePart } from "../rules/leave"
import { isMeetingKey } from "../rules/plan-facts"

/** Waiting messages drop the meetings from which version `number` excuses their readers. This saves what they knew, for their return. */
export async function saveUntoldBeforeLeave(
  { tx, event, now }: Writing,
  before: PlanSnapshot,
  after: PlanSnapshot,
  number: number,
): Promise<void> {
  const untold = await loadUntold(tx, [...awayOnlyIn(after, before)], now)
  const isOfMeeting = (key: string): boolean => isMeetingKey(key) || (isSmallMeeting(event) && key === INVITATION)
  const notes = [...untold].flatMap(([id, heard]): [string, HeardValue[]][] => {
    const rows = withoutUnheardChanges(heard).filter(({ part, key }) => part === PLAN_PART && isOfMeeting(key))
    const values = Array.from(possibleBeliefs(rows), ([key, versions]) => {
      const wasCopied = rows.findLast((row) => row.key === key)?.copiedFor.length
      return { part: beforeLeavePart(number), key, value: wasCopied ? [...versions, number - 1] : versions }
    })
    return values.length > 0 ? [[id, values]] : []
  })
  if (notes.length > 0) await recordHeard(tx, "", notes, now)
}
