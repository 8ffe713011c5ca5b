import type { BusContext, BusPlan, BusSeat, LoadedRun, Shuttle } from "../schema"
import { type Offer, offersFor } from "./offers"
import { seatsToCome } from "./past-seats"
import { partyOf, runsFrom } from "./propose"
import { shuttlesOf, stillToCome, withSeats } from "./shuttles"

/** Somebody rides a bus that has nobody else of their party, which rides others. */
export type Apart = {
  /** The name of the first such bus. */
  readonly bus: string
  /** Their seats to come, which they give up for an offer. */
  readonly seats: readonly BusSeat[]
  readonly offers: readonly Offer[]
  /** A bus of their party that has room and stops at their hotel. */
  readonly best: Offer | undefined
}

/** How somebody can join their party's bus. Null when they ride with it, lead a bus or make their own way. `now` is in minutes. */
export function apartFromParty(id: string, plan: BusPlan, context: BusContext, now: number): Apart | null {
  if (plan.buses.some(({ leaderId }) => leaderId === id)) return null
  const party = partyOf(context, id)
  const hasParty = ({ riders }: LoadedRun): boolean =>
    riders.some((rider) => rider !== id && partyOf(context, rider) === party)
  const ownRun = ({ runs }: Shuttle): LoadedRun | undefined =>
    runs.some(hasParty) ? runs.find((run) => run.riders.includes(id) && !hasParty(run)) : undefined
  const coming = stillToCome(shuttlesOf(plan, context), now)
  const run = coming.map(ownRun).find(Boolean)
  if (!run) return null
  const seats = seatsToCome(plan, coming).filter(
    ({ participationId, busId }) => participationId === id && busId !== null,
  )
  const without = withSeats(plan, [], seats)
  const offers = offersFor(id, without, stillToCome(shuttlesOf(without, context), now), context).filter(
    ({ key }) => key !== run.busId,
  )
  const best = offers.find(
    ({ first }) =>
      first && hasParty(first.run) && runsFrom(context.hotels.get(id), first.shuttle.runs).includes(first.run),
  )
  return { bus: run.bus.name, seats, offers, best }
}

/** How most of the others of somebody's party come to these meetings. Null when none of them has a way yet. Leaders are with their bus, not their party. */
export function wayOfParty(id: string, shuttles: readonly Shuttle[], context: BusContext): "bus" | "own" | null {
  const party = partyOf(context, id)
  const fellows = (ids: readonly string[]): number =>
    ids.filter((other) => other !== id && partyOf(context, other) === party).length
  const riding = fellows(
    shuttles.flatMap(({ runs }) => runs.flatMap(({ bus, riders }) => riders.filter((rider) => rider !== bus.leaderId))),
  )
  const own = fellows(shuttles.flatMap(({ ownWay }) => ownWay))
  return riding + own === 0 ? null : own > riding ? "own" : "bus"
}
