import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { changesVenue, type MeetingSlot, slotKey, timesFollowing } from "../rules/meeting"
import type { CarRequest } from "../schema/request"
import { placeOfVenue } from "./places"
import { cancelRequest, changeRequest } from "./requests"

/**
 * Moves a request to the time and venue of its meeting. It is cancelled when the meeting does not take place (null), or has come to
 * where its riders set out. The caller has checked the right.
 */
export async function followSlot(
  tx: Tx,
  actor: Actor,
  { request, slot }: { request: CarRequest; slot: MeetingSlot | null },
  now: Date,
): Promise<Outcome<{ toCall: string[] }>> {
  const requestId = request.id
  const moves = slot !== null && slot.venueId !== "" && changesVenue(request, slot)
  const place = moves ? await placeOfVenue(tx, actor, slot.venueId) : accept({ placeId: request.toId })
  if (!place.ok) return place
  const toId = place.value.placeId
  if (!slot || toId === request.fromId) return cancelRequest(tx, actor, { requestId }, now)
  return changeRequest(tx, actor, { requestId, toId, originKey: slotKey(slot), ...timesFollowing(request, slot) }, now)
}
