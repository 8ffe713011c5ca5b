import { tickStop } from "@/lib/cars/cars/store/ticks"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { RoundLine } from "../rules/lines"
import type { OpenRoll } from "./open"

// Somebody who has been examined, or is home again, has got out of the car that fetched them, whether or not its driver ticks that.

/** Ticks the end of the ride there, at its planned minute or else at this one. */
export async function setDown({ tx, actor, now }: OpenRoll, { ride }: RoundLine): Promise<void> {
  const { key, trip } = ride?.legs.OUT ?? {}
  if (!key || trip?.progress !== "aboard") return
  const where = { ...key, tripId: trip.id, kind: "DROP_OFF" } as const
  const stop = await tx.tripStop.findFirst({ where })
  if (stop) await tickStop(tx, actor, where, fromMinutes(Math.floor(Math.min(toMinutes(stop.at), toMinutes(now)))))
}

/** Takes back what `setDown` has ticked, which it knows by the whole minute. A driver's tick has the instant of the tap, and stays. */
export async function undoSetDown({ tx, actor }: OpenRoll, { ride }: RoundLine): Promise<void> {
  const { key, trip } = ride?.legs.OUT ?? {}
  if (!key || !trip) return
  const where = { ...key, tripId: trip.id, kind: "DROP_OFF" } as const
  const tick = await tx.stopTick.findFirst({ where })
  if (tick && tick.at.getSeconds() + tick.at.getMilliseconds() === 0) await tickStop(tx, actor, where, null)
}
