import type { EventPart } from "@/lib/core/findings/rules/details"
import type { Tx } from "@/lib/platform/db"
import type { MeetingCar } from "../facts"
import { isBehind } from "../rules/meeting"
import { whoOf } from "../rules/rides"
import { LIVE_STATES } from "../schema/request"
import { slotsOf } from "./meetings"
import { servedRequests } from "./requests"

/** For the facts. Callers check permissions. */
export async function installation(tx: Tx, { event }: EventPart): Promise<MeetingCar[]> {
  const requests = await servedRequests(tx, { meeting: { eventId: event.id }, state: { in: LIVE_STATES } })
  const slots = await slotsOf(
    tx,
    requests.map(({ meetingId }) => meetingId),
  )
  return requests.map((request) => ({
    meetingId: request.meetingId ?? "",
    who: whoOf(request),
    at: request.at,
    served: request.served,
    isBehind: isBehind(request, slots.get(request.meetingId) ?? null),
  }))
}
