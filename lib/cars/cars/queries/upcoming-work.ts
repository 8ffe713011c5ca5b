import type { UpcomingItem, UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { ridersOn } from "../rules/judge"
import { whoOf } from "../rules/rides"
import { LIVE_STATES } from "../schema/request"
import { requestsOf, servedRequests } from "./requests"
import { tripsOf } from "./trips"

export const upcomingWork: UpcomingWork = async ({ now }) => {
  const open = { OR: [{ state: "UNDER_WAY" }, { state: "PLANNED", endsAt: { gt: now } }] }
  const trips = await tripsOf(db(), open)
  const requests = await requestsOf(db(), {
    id: { in: trips.flatMap(({ stops }) => stops.map(({ requestId }) => requestId)) },
  })
  const asked = await servedRequests(db(), {
    state: { in: LIVE_STATES },
    OR: [{ at: { gt: now } }, { backAt: { gt: now } }],
  })
  return [
    ...trips.map(
      (trip): UpcomingItem => ({
        kind: "trips",
        title: enumerated(ridersOn({ requests }, trip)) || trip.ticket,
        when: fromMinutes(trip.from),
      }),
    ),
    ...asked
      .filter(({ served }) => !served)
      .map((request): UpcomingItem => ({ kind: "carRequests", title: whoOf(request), when: fromMinutes(request.at) })),
  ]
}
