import type { Ride, Shuttle } from "../schema"
import { ridesByRider, ridesOf } from "./shuttles"

/** All that a rider has to know of a ride. */
const signature = ({ from, start, end, run }: Ride): string => `${from} ${start} ${end} ${run.bus.name}`
const occasion = ({ meeting, leg }: Ride): string => `${meeting.id} ${leg}`

/**
 * The people of whom a ride to come is changed or taken away, with their new rides and those that nothing replaces. Somebody who
 * only gets further rides is not among them.
 */
export function changedRides(before: readonly Shuttle[], after: readonly Shuttle[], now: number) {
  const [was, is] = [before, after].map((shuttles) => ridesByRider(ridesOf(shuttles).filter(({ from }) => from > now)))
  const changes = new Map<string, { gained: Ride[]; lost: Ride[] }>()
  for (const [id, old] of was ?? []) {
    const current = is?.get(id) ?? []
    const known = new Set(old.map(signature))
    const kept = new Set(current.map(signature))
    if (old.every((ride) => kept.has(signature(ride)))) continue
    const served = new Set(current.map(occasion))
    changes.set(id, {
      gained: current.filter((ride) => !known.has(signature(ride))),
      lost: old.filter((ride) => !served.has(occasion(ride))),
    })
  }
  return changes
}
