import type { EventHead } from "@/lib/core/events/schema"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import type { Tx } from "@/lib/platform/db"
import { loadErased } from "@/lib/session/itineraries/queries/erased"
import { withErased } from "@/lib/session/itineraries/rules/erased"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { differsFrom } from "../rules/unsent"

/** Whether the draft differs from what was sent. Once the meeting is over, a new post or an erasure is no change. Callers check permissions. */
export const differsFromSent = async (
  tx: Tx,
  event: EventHead,
  sent: PlanSnapshot,
  draft: PlanSnapshot,
): Promise<boolean> =>
  differsFrom(
    await withPastDetails(sent, event.id, undefined, tx),
    withErased(draft, await loadErased(event, undefined, tx)),
  )
