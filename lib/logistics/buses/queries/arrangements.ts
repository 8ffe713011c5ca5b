import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { type EventHead, OFFICE_ID } from "@/lib/core/events/schema"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import { differencesToTell, type ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { asPublished } from "@/lib/session/itineraries/queries/as-held"
import { narrowReading } from "@/lib/session/itineraries/queries/narrow-reading"
import { rowVersions } from "@/lib/session/itineraries/queries/own-state"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { leadersArrangements } from "../rules/leader-news"
import { ridesForGroup, summarizeRides } from "../rules/news"
import type { RidersProposal } from "../rules/propose"
import { ridesOf, shuttlesOf, withSeats } from "../rules/shuttles"
import { ridesOverview } from "../rules/summary"
import type { Shuttle } from "../schema"
import { type Arrival, PICK_UP_ORIGIN } from "../schema/arrival"
import { busesOf, type EventBuses } from "./buses"
import { loadOfficeTrips } from "./drivers"
import { pickUpRequests } from "./page-data"

type Shared = [Arrangement, readonly string[]]

/** The leader of a bus is asked to call the roll so many minutes before it leaves. */
const ROLL_CALL = 120
/** A pick-up is shown for so many minutes after the arrival. */
const STILL_FETCHED = 90

const ridesIn = (shuttles: readonly Shuttle[], { context }: EventBuses, now: number): Shared[] =>
  ridesOf(shuttles)
    .filter(({ to }) => to > now)
    .map(({ from, to, start, end, leg, meeting, riders, run: { bus } }) => {
      const leader = (leg === "out" && bus.leaderId && listedAs(context.participants, bus.leaderId)?.name) || ""
      const way = { time: { dayAndTime: from }, start, end }
      const values = { ...way, bus: vehicleTitle(bus), leader, led: String(leader !== "") }
      const ride = { key: `ride ${meeting.id} ${leg}`, at: from, until: to, meetingId: meeting.id }
      const shown = { ...values, stop: leg === "out" ? start : end }
      const line: PersonLine = {
        at: from,
        section: "day",
        urgency: "planned",
        sentence: { key: `personLines.${leg}`, values: shown },
        ...(leg === "out" ? { meetingId: meeting.id } : { brief: { key: "personLines.briefBack", values: shown } }),
      }
      return [{ ...ride, sentence: { key: "mail.ride", values }, minorValues: ["leader", "led"], line }, riders]
    })

function pickUpOf({ participationId, at, station }: Arrival, request: ServedRequest | undefined, now: number): Shared {
  const [ride] = request?.rides ?? []
  const car = {
    car: ride?.plate || (ride?.vehicleName ?? ""),
    driver: `${ride?.driverName ?? ""} ${ride?.driverPhone ?? ""}`.trim(),
  }
  const values = { time: { dayAndTime: at }, station, ...car, served: String(ride !== undefined) }
  const sentence = { key: ride ? "personLines.fetched" : "personLines.fetchAsked", values }
  const shown = { line: { at, section: "next", urgency: "planned", sentence }, isSilent: at <= now } as const
  return [{ key: "pickUp", at, until: at, sentence: { key: "mail.pickUp", values }, ...shown }, [participationId]]
}

/** A leader's link to the roll call, which becomes a to-do before their `next` ride. */
function withRollCall(leads: Arrangement, next: Arrangement | undefined, now: number): Arrangement {
  const section = next && next.at <= now + ROLL_CALL ? "toDo" : "own"
  const sentence = { ...leads.sentence, key: "personLines.leads" }
  return { ...leads, line: { at: next?.at ?? null, section, urgency: "planned", sentence, path: "/bus" } }
}

/** SQL: who has a seat on which bus, usually or for one meeting. */
const SEATS = Prisma.sql`(SELECT "participationId", "busId" FROM "BusRider" UNION ALL SELECT "participationId", "busId" FROM "RideChoice")`

/** Those whom the arrangements of these people name: the leaders of their buses, and the riders whom they lead. */
async function loadNamedIds(tx: Tx, ids: readonly string[]): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT "leaderId" AS id FROM ${SEATS} seat JOIN "Bus" ON id = "busId" WHERE "participationId" = ANY(${[...ids]}) AND "leaderId" IS NOT NULL
    UNION SELECT "participationId" FROM ${SEATS} seat JOIN "Bus" ON id = "busId" WHERE "leaderId" = ANY(${[...ids]})`
  return rows.map(({ id }) => id)
}

const stamp = (): Prisma.Sql => Prisma.sql`
  SELECT concat_ws(' ', bus.xmin, ${rowVersions("BusRun", '"busId" = bus.id')},
    ${rowVersions("BusRider", '"participationId" = place.id')}, ${rowVersions("RideChoice", '"participationId" = place.id')},
    ${rowVersions("Person", 'id = (SELECT "personId" FROM "Participation" WHERE id = bus."leaderId")')})
  FROM "Bus" bus WHERE bus.id = ANY(ARRAY(SELECT "busId" FROM ${SEATS} seat WHERE "participationId" = place.id)) OR bus."leaderId" = place.id
  UNION ALL SELECT concat_ws(' ', arrival.xmin, trip.xmin, car.xmin, who.xmin) FROM "Arrival" arrival
    LEFT JOIN "CarRequest" asked ON asked."originKind" = ${PICK_UP_ORIGIN} AND asked."originKey" = arrival."pickUpKey"
    LEFT JOIN "TripStop" halt ON halt."requestId" = asked.id LEFT JOIN "Trip" trip ON trip.id = halt."tripId"
    LEFT JOIN "Vehicle" car ON car.id = trip."vehicleId"
    LEFT JOIN "Driver" drives ON drives.id = trip."driverId" LEFT JOIN "Person" who ON who.id = drives."personId"
  WHERE arrival."participationId" = place.id ORDER BY 1`

/** Each person's rides, the bus that they lead, and their pick-up. Drivers have their trips on the office's list. Nothing is told before the first version. */
export const schedulePart: ReadablePart = {
  noun: "buses",
  isInFirstNotice: true,
  followsMeetings: true,
  overview: ridesOverview,
  forGroup: ridesForGroup,
  summarize: summarizeRides,
  stamp,
  async read(whole) {
    const { tx, event, now } = whole
    if (event.id === OFFICE_ID) return loadOfficeTrips(tx, now)
    if (!whole.plan && !whole.only) return new Map()
    const own = { where: { eventId: event.id }, select: { id: true } }
    const arriving = { where: { participation: own.where }, select: { participationId: true } }
    if (!(await tx.bus.findFirst(own)) && !(await tx.arrival.findFirst(arriving))) return new Map()
    const { plan, state, only } = await narrowReading(whole, whole.only && (await loadNamedIds(tx, whole.only)))
    const stored = await busesOf(event, tx, plan ? await asPublished(tx, plan, state) : state, only)
    const minute = toMinutes(now)
    const fetched = stored.buses.arrivals.filter(({ pickUpKey, at }) => pickUpKey !== "" && at + STILL_FETCHED > minute)
    const keys = fetched.map(({ pickUpKey }) => pickUpKey)
    const requests = keys.length > 0 ? await pickUpRequests(event.id, tx, keys) : null
    const rides = ridesIn(stored.buses.shuttles, stored, minute)
    const ridesByRider = byPerson(rides)
    const all: Shared[] = [
      ...leadersArrangements(stored.buses, stored.buses.shuttles, stored.context, event, minute).map(
        ([item, ids]): Shared => [
          item.detailOf ? item : withRollCall(item, ridesByRider.get(ids[0] ?? "")?.[0], minute),
          ids,
        ],
      ),
      ...fetched.map((arrival) => pickUpOf(arrival, requests?.get(arrival.pickUpKey), minute)),
      ...rides,
    ]
    return byPerson(plan ? all : all.map(([item, ids]): Shared => [{ ...item, isSilent: true }, ids]))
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
