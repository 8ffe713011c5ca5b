import type { Waiting } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { requestsToDecide } from "@/lib/core/leave/queries/waiting"
import { comingAgain } from "./comes-again"
import { requestsForDesk } from "./requests"

/** Requests for leave. The button of one that touches a seat or a role leads to the desk, which approves it. */
const requests: Waiting = async (input) => {
  const { actor, events, now } = input
  const items = await requestsToDecide(input)
  const eventIds = idsWhere(
    events,
    ({ id, membership }) => mayRunEvent(actor, membership) && items.some(({ eventId }) => eventId === id),
  )
  const found = await Promise.all(eventIds.map((id) => requestsForDesk(id, eventIn(events, id).closedIds, now)))
  const desks = new Map(found.flatMap((ofEvent) => [...ofEvent]))
  return items.map((item) => (desks.has(item.id) ? { ...item, press: undefined, leadsTo: desks.get(item.id) } : item))
}

export const waiting: Waiting = async (input) => (await Promise.all([requests(input), comingAgain(input)])).flat()
