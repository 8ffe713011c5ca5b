import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { daySpan, planOfDay } from "../queries/plan"
import { requestsOf, servedRequests } from "../queries/requests"
import { type CarWarning, type TroubleReport, warningsOf } from "../rules/effects"
import { draftOf } from "../rules/found-trips"
import { lateSeat } from "../rules/late-seat"
import { poseProblem, ridesToDispatch } from "../rules/problem"
import { dayIn, isRide, type Ride } from "../rules/rides"
import type { RideKey } from "../schema/trip"
import { withTripsTold } from "./tell"
import { writeDraft } from "./write"

/** `only`: their other ways are left as they are. With `patience`, even of 0, they first try the cars on the road, and may wait so many minutes longer. */
type Narrowed = {
  readonly only?: readonly RideKey[]
  readonly patience?: number
  /** The open reports of drivers, for the warnings. */
  readonly reports?: readonly TroubleReport[]
}

/**
 * Gives these requests cars by automatic dispatch, day by day, in the caller's transaction. The caller has checked the right.
 * `unserved`: the ids of those that still lack a car for some way.
 */
export const dispatchRequests = (
  tx: Tx,
  actor: Actor,
  requestIds: readonly string[],
  now: Date,
  narrowed: Narrowed = {},
): Promise<Outcome<{ unserved: string[]; warnings: CarWarning[]; toCall: string[] }>> =>
  withTripsTold({ tx, actor, now }, () => dispatchByDay(tx, actor, requestIds, now, narrowed))

async function dispatchByDay(
  tx: Tx,
  actor: Actor,
  requestIds: readonly string[],
  now: Date,
  { only, patience, reports }: Narrowed,
): Promise<Outcome<{ unserved: string[]; warnings: CarWarning[] }>> {
  const office = await officeSettingsOf(tx)
  const asked = { id: { in: [...requestIds] } }
  const minutes = (await requestsOf(tx, asked)).flatMap(({ at, backAt }) => [at, backAt ?? at])
  const warnings: CarWarning[] = []
  for (const day of new Set(minutes.map((minute) => dayIn(office, minute)))) {
    let plan = await planOfDay(tx, day, now)
    const open = (): Ride[] =>
      ridesToDispatch(plan, day).filter(
        (ride) => requestIds.includes(ride.requestId) && (only?.some(isRide(ride)) ?? true),
      )
    for (const ride of open()) {
      const seat = patience === undefined ? null : lateSeat(plan, ride, patience)
      if (!seat || !(await writeDraft(tx, actor, plan, seat)).ok) continue
      warnings.push(...warningsOf(plan, seat, reports))
      plan = await planOfDay(tx, day, now)
    }
    const wanted = open()
    if (wanted.length === 0) continue
    const posed = poseProblem(plan, daySpan(day, office.zone), wanted, { patience })
    const draft = draftOf(posed, planDay(posed.problem).trips)
    const written = await writeDraft(tx, actor, plan, draft)
    if (!written.ok) return written
    warnings.push(...warningsOf(plan, draft, reports))
  }
  const unserved = (await servedRequests(tx, asked)).filter(({ served }) => !served).map(({ id }) => id)
  return accept({ unserved, warnings })
}
