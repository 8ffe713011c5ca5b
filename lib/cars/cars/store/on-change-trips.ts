// What the answer to a change does to trips as a whole, once each of its requests has changed.

import { z } from "zod"
import type { Writing } from "@/lib/core/contracts/change"
import { servedRequests } from "../queries/requests"
import { warningsOf } from "../rules/effects"
import { placeRide } from "../rules/moves"
import { isLive, tripOf } from "../rules/rides"
import { LEGS } from "../schema/request"
import { planAround } from "./requests"
import { writeDraft } from "./write"

/** A request before the change. As records of changes store it: only add to it, with defaults. */
export const keptRequests = z.array(
  z.object({
    requestId: z.string(),
    at: z.number(),
    backAt: z.number().nullable(),
    toId: z.string(),
    originKey: z.string(),
    riderIds: z.array(z.string()).readonly(),
    payer: z.object({ kind: z.enum(["person", "unit", "event"]), id: z.string() }).nullable(),
    vehicles: z.array(z.object({ leg: z.enum(LEGS), vehicleId: z.string() })),
    toCall: z.array(z.string()).default([]),
  }),
)

type KeptRequest = z.output<typeof keptRequests>[number]

/**
 * Gives the ways of a request that lack a car their old vehicles, where these are free. Of requests that share a trip, the first to move
 * finds its vehicle taken by the others, so this is done when all have moved. Returns whether none is left without.
 */
export async function vehiclesBack(
  { tx, actor, now }: Writing,
  { requestId, vehicles }: Pick<KeptRequest, "requestId" | "vehicles">,
): Promise<boolean> {
  const [request] = await servedRequests(tx, { id: requestId })
  if (!request || !isLive(request)) return true
  let isWhole = true
  for (const { leg, vehicleId } of vehicles.filter((old) => request.rides.every((ride) => ride.leg !== old.leg))) {
    const plan = await planAround(tx, [request], now)
    if (tripOf(plan.trips, { requestId, leg })) continue
    const placed = placeRide(plan, { requestId, leg }, { vehicleId })
    const fits = placed.ok && warningsOf(plan, placed.value).length === 0
    const written = fits ? await writeDraft(tx, actor, plan, placed.value) : null
    if (!written?.ok) isWhole = false
  }
  return isWhole
}
