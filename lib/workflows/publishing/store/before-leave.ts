import type { Writing } from "@/lib/core/contracts/change"
import { loadUntold } from "@/lib/core/notices/queries/untold"
import { possibleBeliefs, withoutUnheardChanges } from "@/lib/core/notices/rules/heard"
import { PLAN_PART } from "@/lib/core/notices/schema/heard"
import { recordHeard } from "@/lib/core/notices/store/heard"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { awayOnlyIn, beforeLeavePart } from "../rules/leave"

/** Waiting messages drop the meetings from which version `number` excuses their readers. This saves what they knew, for their return. */
export async function saveUntoldBeforeLeave(
  { tx, now }: Writing,
  before: PlanSnapshot,
  after: PlanSnapshot,
  number: number,
): Promise<void> {
  for (const id of awayOnlyIn(after, before)) {
    const rows = withoutUnheardChanges(await loadUntold(tx, id, now)).filter(
      ({ part, key }) => part === PLAN_PART && key.startsWith("meeting "),
    )
    const values = Array.from(possibleBeliefs(rows), ([key, versions]) => {
      const wasCopied = rows.findLast((row) => row.key === key)?.copiedFor.length
      return { part: beforeLeavePart(number), key, value: wasCopied ? [...versions, number - 1] : versions }
    })
    if (values.length > 0) await recordHeard(tx, "", [[id, values]], now)
  }
}
