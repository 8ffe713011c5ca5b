import { carCostsOfEvent } from "@/lib/cars/car-accounts/queries/event-costs"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { deadBefore } from "@/lib/core/directory/queries/deaths"
import type { EventPart } from "@/lib/core/findings/rules/details"
import { leaderIdsOn } from "@/lib/core/rank/queries/leaders"
import { goneAmong } from "@/lib/day/attendance/queries/gone"
import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { outsideHolds } from "@/lib/schedule/conflicts/queries/outside"
import type { VisitContext, VisitRows } from "../facts"
import { standardOn } from "../rules/meals"
import { type ReceptionStandard, RIDE_ORIGIN, SIDES, type VisitSurroundings } from "../schema"

type Context = EventPart & Pick<VisitContext, "participants">

/** The standards that the office has entered, the latest first. They are no secret. */
export const standardsOf = (tx: Tx = db()): Promise<ReceptionStandard[]> =>
  tx.receptionStandard.findMany({ orderBy: { validFrom: "desc" } })

/** A deputy inspects by their mandate. A host needs none, and counts only when they have gone since the visit was entered. */
async function goneFrom(tx: Tx, { event, participants }: Context): Promise<string[]> {
  const lastDay = instantOf(event.endsOn, "00:00", event.zone)
  const gone =
    lastDay &&
    (await goneAmong(
      tx,
      participants.map(({ personId }) => personId),
      lastDay,
    ))
  if (!gone?.size) return []
  const { createdAt } = await tx.event.findUniqueOrThrow({ where: { id: event.id }, select: { createdAt: true } })
  const dead = await deadBefore(
    participants.map(({ id }) => id),
    tx,
  )
  return participants
    .filter(({ id, personId, category }) => {
      const since = gone.get(personId)
      return since && (category === SIDES.deputy || dead.has(id) || since > createdAt)
    })
    .map(({ personId }) => personId)
}

/** For the facts. Callers check permissions. */
export async function installation(
  tx: Tx,
  { event, participants }: Context,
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
    gone: await goneFrom(tx, { event, participants }),
    leaderIds: await leaderIdsOn(event.startsOn, tx),
    trips: await carCostsOfEvent(event.id, tx),
    rides: requests.map(({ at, fromName, toName }) => ({ at, route: `${fromName} → ${toName}` })),
  }
}
