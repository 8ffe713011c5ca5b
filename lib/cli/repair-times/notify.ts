import { eventFor } from "@/lib/core/events/queries/access"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { visitOf } from "@/lib/logistics/visits/queries/visit"
import { tellChanges } from "@/lib/logistics/visits/store/open"
import type { Tx } from "@/lib/platform/db"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { ARRANGEMENTS } from "@/lib/workflows/nouns/answers/arrangements"
import { OPERATOR } from "../account"

/** Runs `repair`, and notifies the people whose meals, pick-ups or visits it moves, in every event that is not over. */
export async function withMovesNotified(tx: Tx, now: Date, repair: () => Promise<void>): Promise<Outcome<unknown>> {
  let work = async (): Promise<Outcome<unknown>> => accept(await repair())
  const visits = []
  for (const { id, endsOn, zone } of await tx.event.findMany({
    where: { archivedAt: null, kind: { not: "office" } },
  })) {
    const access = endsOn >= dayOf(now, zone) && (await eventFor(OPERATOR, id, tx))
    if (!access) continue
    const writing = { tx, actor: OPERATOR, event: access.event, now }
    const visit = await visitOf(access.event, tx)
    if (visit) visits.push({ ...writing, visit })
    for (const { arranged } of Object.values(ARRANGEMENTS)) {
      const inner = work
      work = () => withDifferencesTold(writing, arranged, inner)
    }
  }
  const done = await work()
  for (const before of visits) await tellChanges(before)
  return done
}
