import type { PromisedTrip } from "@/lib/cars/dispatch/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { CarPlan, ChangeKind, Draft } from "../schema/trip"
import { draftOf } from "./found-trips"
import { lateSeat } from "./late-seat"
import { followedBy, joined, planAfter, planShown } from "./moves"
import { standingOf } from "./precedence"
import { type Posed, poseProblem, ridesToDispatch, type Tariffs } from "./problem"
import { seatInRelief } from "./relief"
import { type Ride, tripOf } from "./rides"

export type PlannedDay = { readonly plan: CarPlan; readonly day: string; readonly span: Interval }

/**
 * What is left to the search once `first` has happened; null when nothing is. For `auto` that is every ride without a car, and promises hold.
 * After an outage or a delay it is the rides that have lost theirs, and they may take the cars of lower requests.
 */
export function problemAfter(
  { plan, day, span }: PlannedDay,
  kind: ChangeKind,
  first: Draft,
  tariffs?: Tariffs,
): Posed | null {
  if (kind !== "auto" && kind !== "outage" && kind !== "delay") return null
  const next = planAfter(plan, first)
  const wanted = ridesToDispatch(next, day).filter((ride) => kind === "auto" || tripOf(plan.trips, ride))
  if (wanted.length === 0) return null
  const pinned = kind === "delay" ? first.put.map(({ id }) => id) : []
  const posed = poseProblem(next, span, wanted, { tariffs, pinned })
  return { ...posed, problem: { ...posed.problem, forHire: [], promisesYield: kind !== "auto" } }
}

/** Gives the rides that lose their car by a draft the seats that `seatFor` finds, the highest first. */
function withSeats(
  { plan, day }: PlannedDay,
  draft: Draft,
  seatFor: (next: CarPlan, ride: Ride) => Draft | null,
): Draft {
  return ridesToDispatch(planShown(plan, draft), day)
    .filter((ride) => tripOf(plan.trips, ride))
    .sort((a, b) => standingOf(plan, b.request) - standingOf(plan, a.request))
    .reduce((seated, ride) => {
      const next = planShown(plan, seated)
      const seat = tripOf(next.trips, ride) ? null : seatFor(next, ride)
      return seat ? followedBy(seated, seat) : seated
    }, draft)
}

/** Before the search: a late car keeps the rides of its next trips that it can make from where it is, without passing the base. */
export function withOwnCar(planned: PlannedDay, kind: ChangeKind, first: Draft): Draft {
  if (kind !== "delay") return first
  const lateIn = ({ trips }: CarPlan) => trips.filter(({ id }) => first.put.some((late) => late.id === id))
  return withSeats(planned, first, (next, ride) => lateSeat(next, ride, 0, lateIn(next)))
}

/** `first` with what the search has found. A ride that would still lose its car joins the relief of its trip, or a car on the road. */
export function proposalOf(
  planned: PlannedDay,
  kind: ChangeKind,
  first: Draft,
  posed: Posed,
  found: readonly PromisedTrip[],
): Draft {
  const draft = joined(first, draftOf(posed, found))
  if (kind === "auto") return draft
  const rescued = withSeats(planned, draft, (next, ride) =>
    seatInRelief(next, ride, tripOf(planned.plan.trips, ride)?.id),
  )
  return withSeats(planned, rescued, (next, ride) => lateSeat(next, ride, 0))
}
