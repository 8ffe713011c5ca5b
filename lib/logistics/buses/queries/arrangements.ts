import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { type EventHead, OFFICE_ID } from "@/lib/core/events/schema"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { differencesToTell, type ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { asPublished } from "@/lib/session/itineraries/queries/as-held"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { leadersArrangements } from "../rules/leader-news"
import { ridesForGroup, summarizeRides } from "../rules/news"
import type { RidersProposal } from "../rules/propose"
import { ridesOf, shuttlesOf, withSeats } from "../rules/shuttles"
import { ridesOverview } from "../rules/summary"
import type { Shuttle } from "../schema"
import type { Arrival } from "../schema/arrival"
import { busesOf, type EventBuses } from "./buses"
import { loadOfficeTrips } from "./drivers"
import { pickUpRequests } from "./page-data"

type Shared = [Arrangement, readonly string[]]

const ridesIn = (shuttles: readonly Shuttle[], { context }: EventBuses, now: number): Shared[] =>
  ridesOf(shuttles)
    .filter(({ to }) => to > now)
    .map(({ from, to, start, end, leg, meeting, riders, run: { bus } }) => {
      const leader = (leg === "out" && bus.leaderId && listedAs(context.participants, bus.leaderId)?.name) || ""
      const way = { time: { dayAndTime: from }, start, end }
      const values = { ...way, bus: vehicleTitle(bus), leader, led: String(leader !== "") }
      const ride = { key: `ride ${meeting.id} ${leg}`, at: from, until: to, meetingId: meeting.id }
      return [{ ...ride, sentence: { key: "mail.ride", values }, minorValues: ["leader", "led"] }, riders]
    })

function pickUpOf({ participationId, at, station }: Arrival, request: ServedRequest | undefined): Shared {
  const [ride] = request?.rides ?? []
  const car = {
    car: ride?.plate || (ride?.vehicleName ?? ""),
    driver: `${ride?.driverName ?? ""} ${ride?.driverPhone ?? ""}`.trim(),
  }
  const values = { time: { dayAndTime: at }, station, ...car, served: String(ride !== undefined) }
  return [{ key: "pickUp", at, until: at, sentence: { key: "mail.pickUp", values } }, [participationId]]
}

/** Each person's rides, the bus that they lead, and their pick-up. Drivers have their trips on the office's list. */
export const schedulePart: ReadablePart = {
  noun: "buses",
  isInFirstNotice: true,
  followsMeetings: true,
  overview: ridesOverview,
  forGroup: ridesForGroup,
  summarize: summarizeRides,
  async read({ tx, event, plan, now, state }) {
    if (!plan) return event.id === OFFICE_ID ? loadOfficeTrips(tx, now) : new Map()
    const own = { eventId: event.id }
    if ((await tx.bus.count({ where: own })) + (await tx.arrival.count({ where: { participation: own } })) === 0)
      return new Map()
    const minute = toMinutes(now)
    const stored = await busesOf(event, tx, await asPublished(tx, plan, state))
    const fetched = stored.buses.arrivals.filter(({ pickUpKey, at }) => pickUpKey !== "" && at > minute)
    const requests = fetched.length > 0 ? await pickUpRequests(event.id, tx) : null
    return byPerson([
      ...leadersArrangements(stored.buses, stored.buses.shuttles, stored.context, event, minute),
      ...fetched.map((arrival) => pickUpOf(arrival, requests?.get(arrival.pickUpKey))),
      ...ridesIn(stored.buses.shuttles, stored, minute),
    ])
  },
}

/** How many people are told when this proposal is adopted. Callers check permissions. */
export async function toldOfRiders(
  event: EventHead,
  { put, drop }: Pick<RidersProposal, "put" | "drop">,
  now: Date,
): Promise<number> {
  const plan = (await latestPublished(db(), event.id))?.snapshot
  if (!plan) return 0
  const stored = await busesOf(event, db(), await asPublished(db(), plan))
  const ridersOn = (shuttles: readonly Shuttle[]) => byPerson(ridesIn(shuttles, stored, toMinutes(now)))
  const after = ridersOn(shuttlesOf(withSeats(stored.buses, put, drop), stored.context))
  return (await differencesToTell({ tx: db(), event, plan, now }, ridersOn(stored.buses.shuttles), after)).size
}
