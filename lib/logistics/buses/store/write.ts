import { withTripsTold } from "@/lib/cars/cars/store/tell"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { mayPlanLogistics } from "../policy"
import { schedulePart } from "../queries/arrangements"
import { busesOf, type EventBuses } from "../queries/buses"
import type { BusSeat } from "../schema"
import { busTables } from "../tables"
import { watchDrivers } from "./tell-drivers"

/** The names of those whom no message has reached. */
export type ToCall = { toCall: string[] }
/** Work on pick-ups names the drivers who are on the road already. */
type BusWork = Outcome<ToCall | null>

/** The holds of vehicles and the requests for pick-ups are worked out again from these tables. */
export const BUS_STEPS: StepRules = { area: "buses", namedBy: ["bus", "arrival"], only: Object.keys(busTables) }

/** Runs `work`, and tells those whose rides, trips or pick-ups it has changed. Riders do not hear of the car a second time. */
export const withRidersTold = (writing: Writing, work: () => Promise<BusWork>): Promise<Outcome<ToCall>> =>
  withTripsTold(writing, async (untold): Promise<Outcome<ToCall>> => {
    const tellDrivers = await watchDrivers(writing)
    const done = await withDifferencesTold(writing, schedulePart, work)
    if (!done.ok) return done
    const { result, ids, toCall } = done.value
    for (const { personId } of await writing.tx.participation.findMany({ where: { id: { in: ids } } }))
      untold.add(personId)
    return accept({ toCall: [...toCall, ...(await tellDrivers()), ...(result?.toCall ?? [])] })
  })

/** Runs `work` on the buses of an event in one transaction, as one step of its history. Refuses as `lockForDay`. */
export const inBuses = (
  actor: UserActor,
  eventId: string,
  now: Date,
  work: (writing: Writing, stored: EventBuses) => Promise<BusWork>,
): Promise<Outcome<ToCall>> =>
  inEventAs(actor, eventId, mayPlanLogistics, async (tx, event) => {
    await keepStep(tx, actor, BUS_STEPS, eventId)
    const writing = { tx, actor, event, now }
    return withRidersTold(writing, async () => work(writing, await busesOf(event, tx)))
  })

/** Takes the seats in the places of `drop` away and writes those of `put`, with one audit row. It tells nobody. */
export async function writeSeats(
  { tx, actor, event }: Omit<Writing, "now">,
  put: readonly BusSeat[],
  drop: readonly Omit<BusSeat, "busId">[] = [],
): Promise<void> {
  const touched = [...put, ...drop]
  if (touched.length === 0) return
  for (const [meetingId, seats] of groupedBy(touched, (seat) => seat.meetingId)) {
    const participationId = { in: seats.map((seat) => seat.participationId) }
    if (meetingId) await tx.rideChoice.deleteMany({ where: { meetingId, participationId } })
    else await tx.busRider.deleteMany({ where: { participationId } })
  }
  await tx.busRider.createMany({
    data: put
      .filter(({ meetingId }) => meetingId === null)
      .map(({ participationId, busId }) => ({ participationId, busId })),
  })
  await tx.rideChoice.createMany({
    data: put.flatMap(({ meetingId, ...seat }) => (meetingId ? { ...seat, meetingId } : [])),
  })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "bus.riders",
    subject: { kind: "bus", id: event.id, title: event.shortTitle },
    after: { people: new Set(touched.map(({ participationId }) => participationId)).size },
  })
}
