import { eventFor } from "@/lib/core/events/queries/access"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { schedulePart as visits } from "@/lib/logistics/visits/queries/arrangements"
import type { Tx } from "@/lib/platform/db"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { arrangedInUse } from "@/lib/workflows/publishing/queries/first-lines"
import { OPERATOR } from "../account"

/** Runs `repair`, and notifies the people whose meals, pick-ups or visits it moves, in every event that is not over. */
export async function withMovesNotified(tx: Tx, now: Date, repair: () => Promise<void>): Promise<Outcome<unknown>> {
  let work = async (): Promise<Outcome<unknown>> => accept(await repair())
  const parts = [...(await arrangedInUse(tx)), visits]
  for (const { id, endsOn, zone } of await tx.event.findMany({
    where: { archivedAt: null, kind: { not: "office" } },
  })) {
    const access = endsOn >= dayOf(now, zone) && (await eventFor(OPERATOR, id, tx))
    if (!access) continue
    const writing = { tx, actor: OPERATOR, event: access.event, now }
    for (const part of parts) {
      const inner = work
      work = () => withDifferencesTold(writing, part, inner)
    }
  }
  return work()
}
