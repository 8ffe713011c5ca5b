import { tickStop } from "@/lib/cars/cars/store/ticks"
import type { RoundLine } from "../rules/lines"
import type { OpenRoll } from "./open"

// Somebody who has been examined, or is home again, has got out of the car that fetched them, whether or not its driver ticks that.

/** Ticks the end of the ride there, at its planned time or else now. */
export async function setDown({ tx, actor, now }: OpenRoll, { ride }: RoundLine): Promise<void> {
  const { key, trip } = ride?.legs.OUT ?? {}
  if (!key || trip?.progress !== "aboard") return
  const where = { ...key, tripId: trip.id, kind: "DROP_OFF" } as const
  const stop = await tx.tripStop.findFirst({ where })
  if (stop) await tickStop(tx, actor, where, stop.at < now ? stop.at : now, true)
}

/** Takes back what `setDown` has ticked. A driver's tick stays. */
export async function undoSetDown({ tx, actor }: OpenRoll, { ride }: RoundLine): Promise<void> {
  const { key, trip } = ride?.legs.OUT ?? {}
  if (key && trip) await tickStop(tx, actor, { ...key, tripId: trip.id, kind: "DROP_OFF" }, null, true)
}
