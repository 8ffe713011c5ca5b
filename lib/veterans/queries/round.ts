import { z } from "zod"
import { type ServedRequest, servedRequests } from "@/lib/cars/cars/queries/requests"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import { LEGS, type Leg, PRIVATE_ORIGIN } from "@/lib/cars/cars/schema/request"
import { travelOf } from "@/lib/cars/dispatch/rules/travel"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { worksBy } from "@/lib/core/office/rules/working-day"
import type { Round as RoundRow } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { placeIn } from "@/lib/kernel/official/place"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { areaOf } from "../rules/address"
import { daysToPlan } from "../rules/days"
import { linesOf, type RoundFacts, type RoundLine } from "../rules/lines"
import { currentRequests } from "../rules/requests"
import { type Car, STOP_RESULTS } from "../schema/phone"
import { REPEATS, type Ride, type RideLeg, ROUND_KINDS, ROUND_SCOPES, type Round, type Team } from "../schema/round"
import type { Veteran } from "../schema/veteran"
import { veteransOf } from "./roll"
import { carsOfTeam } from "./team-cars"

/** The origin of the requests for cars that check-ups make. Their key is the id of the stop. */
export const RIDE_ORIGIN = PRIVATE_ORIGIN

const coded = z.object({ kind: z.enum(ROUND_KINDS), scope: z.enum(ROUND_SCOPES), repeat: z.enum(REPEATS) })
const resultOf = z.enum(STOP_RESULTS)

export const roundOf = ({ rollId: _, followed: __, closedAt, ...row }: RoundRow): Round => ({
  ...row,
  ...coded.parse(row),
  closed: closedAt !== null,
})

function rideOf(requests: readonly ServedRequest[], zone: string): Ride | null {
  const { main, homeward } = currentRequests(requests)
  const last = homeward ?? main
  if (!last) return null
  const served: Record<Leg, [ServedRequest, Leg]> = {
    // A request for the way home alone has no second leg, so that key finds no car.
    OUT: main ? [main, "OUT"] : [last, "BACK"],
    BACK: [last, homeward ? "OUT" : "BACK"],
  }
  const carOf = (leg: Leg) => served[leg][0].rides.find((ride) => ride.leg === served[leg][1])
  const legOf = (leg: Leg): RideLeg => {
    const car = carOf(leg)
    const trip = car && { id: car.tripId, isDone: car.state === "DONE", progress: car.progress, ticked: car.ticked }
    return { key: { requestId: served[leg][0].id, leg: served[leg][1] }, trip: trip ?? null }
  }
  const cars = LEGS.flatMap((leg): Car[] => {
    const car = carOf(leg)
    if (!car) return []
    const vehicle = vehicleTitle({ name: car.vehicleName, plate: car.plate })
    const minute = minuteOfDay(fromMinutes(car.pickUpAt), zone)
    return [{ leg, minute, vehicle, driver: car.driverName, phone: car.driverPhone }]
  })
  const state = last.served ? "served" : last.state === "WAITING" ? "approval" : "open"
  const [arrival, homeAt] = LEGS.map(carOf).map((car) => car && minuteOfDay(fromMinutes(car.dropOffAt), zone))
  return { state, cars, arrival, homeAt, legs: { OUT: legOf("OUT"), BACK: legOf("BACK") } }
}

async function teamsOf(tx: Tx, roundId: string, zone: string): Promise<Team[]> {
  const rows = await tx.roundTeam.findMany({
    where: { roundId },
    include: { leader: { select: { id: true, name: true, phone: true, death: true } } },
    orderBy: { id: "asc" },
  })
  const teams: Team[] = []
  for (const { id, name, others, printed, leader, byCar } of rows) {
    const living = leader && !leader.death ? { personId: leader.id, name: leader.name, phone: leader.phone } : null
    teams.push({ id, name, others, printed, leader: living, cars: byCar ? await carsOfTeam(tx, id, zone) : undefined })
  }
  return teams
}

/** What all rounds share. It is read once where several are read. */
export async function roundContext(tx: Tx, now: Date) {
  const { zone, ownDays, name: officeName } = await officeSettingsOf(tx)
  const veterans: readonly Veteran[] = await veteransOf(tx)
  const places = await tx.place.findMany({
    where: { unlisted: false },
    select: { id: true, name: true, otherNames: true, far: true },
  })
  const names = new Map(places.map(({ id, name }) => [id, name]))
  const ways = (await tx.placeDistance.findMany()).map(({ fromId, toId, minutes, metres }) => {
    return { from: names.get(fromId) ?? fromId, to: names.get(toId) ?? toId, minutes, metres }
  })
  const works = worksBy(ownDays)
  const ownPlace = placeIn(officeName)
  return { zone, works, ownPlace, today: dayOf(now, zone), minute: minuteOfDay(now, zone), veterans, places, ways }
}
type RoundContext = Awaited<ReturnType<typeof roundContext>>

/** A round with its roll. `days`: those on which stops can still be planned. */
export type RoundPageData = {
  readonly facts: RoundFacts
  readonly lines: readonly RoundLine[]
  readonly days: readonly string[]
  readonly zone: string
}

/** Callers check the right. */
export async function readRound(tx: Tx, row: RoundRow, context: RoundContext): Promise<RoundPageData> {
  const { zone, today, veterans, places, ways, works } = context
  const round = roundOf(row)
  const stored = await tx.roundStop.findMany({ where: { roundId: round.id } })
  const personOf = new Map(stored.map(({ id, personId }) => [id, personId]))
  const ofStops = { originKind: RIDE_ORIGIN, originKey: { in: [...personOf.keys()] } }
  const requests = round.kind === "checkUp" ? await servedRequests(tx, ofStops) : []
  const dayOfStop = new Map(stored.map(({ id, day }) => [id, day]))
  // The ride of a day on which somebody did not come says nothing of their new day.
  const current = requests.filter(
    ({ state, at, originKey }) => state !== "RETURNED" && dayOf(fromMinutes(at), zone) === dayOfStop.get(originKey),
  )
  const areas = [
    ...veterans.map(({ address, area }) => areaOf(address, area, places)),
    ...stored.filter(({ address }) => address).map(({ address }) => areaOf(address, "", places)),
  ]
  const facts: RoundFacts = {
    round,
    today,
    veterans,
    places,
    ownPlace: context.ownPlace,
    teams: await teamsOf(tx, round.id, zone),
    stops: stored.map(({ id: _, roundId: __, asked, ...stop }) => ({
      ...stop,
      ownLeg: LEGS.find((leg) => leg === stop.ownLeg),
      carAsked: asked !== "",
      result: resultOf.parse(stop.result),
    })),
    rides: new Map(
      [...groupedBy(current, ({ originKey }) => originKey)].flatMap(([stopId, own]) => {
        const ride = rideOf(own, zone)
        return ride ? [[personOf.get(stopId) ?? "", ride] as const] : []
      }),
    ),
    travel: travelOf(ways, [...new Set([...areas, areaOf("", round.destination, places)])]),
  }
  return { facts, lines: linesOf(facts), days: daysToPlan(round, context, works), zone }
}

/** Null when there is no such round. Callers check the right. */
export async function roundPageData(tx: Tx, roundId: string, now: Date): Promise<RoundPageData | null> {
  const row = await tx.round.findUnique({ where: { id: roundId } })
  return row && readRound(tx, row, await roundContext(tx, now))
}
