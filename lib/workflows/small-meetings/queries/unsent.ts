import { takesDeclinesAtOnce } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { db, type Tx } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { loadErased } from "@/lib/session/itineraries/queries/erased"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { withErased } from "@/lib/session/itineraries/rules/erased"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { differsBeyondLeave, differsFrom } from "../rules/unsent"

/**
 * Whether the draft differs from what was sent. An apology that counts at once is no change. Nor, once the meeting is over, is a new
 * post or an erasure. Callers check permissions.
 */
export const differsFromSent = async (
  tx: Tx,
  event: EventHead,
  sent: PlanSnapshot,
  draft: PlanSnapshot,
  differs = takesDeclinesAtOnce(event) ? differsBeyondLeave : differsFrom,
): Promise<boolean> =>
  differs(
    await withPastDetails(sent, event.id, undefined, tx),
    withErased(draft, await loadErased(event, undefined, tx)),
  )

/** Whether a notice has gone out and the meeting has changed since. Callers check permissions. */
export async function isNoticeOutdated(event: EventHead, tx: Tx = db()): Promise<boolean> {
  const last = await latestPublished(tx, event.id)
  return last !== null && differsFromSent(tx, event, last.snapshot, await draftPlan(tx, event))
}
