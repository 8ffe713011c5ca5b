import { carCostsOfEvent } from "@/lib/cars/car-accounts/queries/event-costs"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import type { EventPart } from "@/lib/core/findings/rules/details"
import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import { outsideHolds } from "@/lib/schedule/conflicts/queries/outside"
import type { VisitContext, VisitRows } from "../facts"
import { standardOn } from "../rules/meals"
import { type ReceptionStandard, RIDE_ORIGIN, type VisitSurroundings } from "../schema"

/** The standards that the office has entered, the latest first. They are no secret. */
export const standardsOf = (tx: Tx = db()): Promise<ReceptionStandard[]> =>
  tx.receptionStandard.findMany({ orderBy: { validFrom: "desc" } })

/** For the facts. Callers check permissions. */
export async function installation(
  tx: Tx,
  { event, participants }: EventPart & Pick<VisitContext, "participants">,
  { Visit, VisitStop }: VisitRows,
): Promise<VisitSurroundings | null> {
  if (Visit.length === 0) return null
  const requests = await requestsOfOrigin(tx, RIDE_ORIGIN, [event.id])
  const times = VisitStop.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt]).map((at) => toMinutes(new Date(at)))
  const within = { from: Math.min(...times), to: Math.max(...times) }
  const holds = times.length > 0 ? await outsideHolds(tx, { eventId: event.id, within, rooms: [], participants }) : []
  // A host who rides with the guests is not kept from them by that.
  const own = new Set([...VisitStop, ...requests].map(({ id }) => id))
  for (const { tripId } of requests.flatMap(({ rides }) => rides)) own.add(tripId)
  return {
    standard: standardOn(await standardsOf(tx), event.startsOn),
    busy: holds
      .filter(({ causeId }) => !own.has(causeId))
      .map(({ subjectId: personId, from, to, title }) => ({ personId, from, to, title })),
    trips: await carCostsOfEvent(event.id, tx),
    rides: requests.map(({ at, fromName, toName }) => ({ at, route: `${fromName} → ${toName}` })),
  }
}
