import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newsOf, peopleTold, type RideChange, type TripChange } from "../rules/effects"
import { ridersOn } from "../rules/judge"
import { requestIn } from "../rules/rides"
import { placeName } from "../rules/roads"
import { vehicleTitle } from "../rules/vehicle-title"
import type { CarPlan, Draft } from "../schema/trip"

/** What begins within so many minutes is told also in quiet hours. */
const SOON = 8 * 60

type Telling = {
  readonly personIds: readonly string[]
  readonly lines: (locale: Locale, personId: string) => string[]
  readonly urgentBy?: string
}

/** Puts a message about cars to each of these persons into the outbox. Returns the names of those whom no channel reaches. */
export function tellAboutCars(tx: Tx, { personIds, lines, urgentBy }: Telling, now: Date): Promise<string[]> {
  const words = (locale: Locale, personId: string) => ({
    title: wordsFor(locale, "cars")("mail.title"),
    body: "",
    lines: lines(locale, personId),
  })
  const topic = wordsFor(DEFAULT_LOCALE, "cars")("mail.sender")
  return tellPersons(tx, { noun: "cars", topic, personIds, words, urgentBy }, now)
}

const whenOf = (plan: CarPlan, minute: number, locale: Locale): string =>
  dayAndTime(fromMinutes(minute), plan.zone, locale)

function vehicleIn(plan: CarPlan, vehicleId: string): string {
  const vehicle = plan.vehicles.find(({ id }) => id === vehicleId)
  return vehicle ? vehicleTitle(vehicle) : ""
}

/** What the riders of a ride are told. `phones`: of the drivers, by id. */
export function rideLine(
  plan: CarPlan,
  change: RideChange,
  locale: Locale,
  phones?: ReadonlyMap<string, string>,
): string {
  const t = wordsFor(locale, "cars")
  const seat = change.after ?? change.before
  if (!seat) return ""
  const way = {
    when: whenOf(plan, seat.pickUp.at, locale),
    from: placeName(plan, seat.pickUp.placeId),
    to: placeName(plan, seat.dropOff.placeId),
  }
  if (!change.after) return t("mail.rideLost", way)
  const name = plan.drivers.find(({ id }) => id === seat.driverId)?.name
  const driver = [name, phones?.get(seat.driverId ?? "")].filter(Boolean).join(" ")
  const car = { ...way, vehicle: vehicleIn(plan, seat.vehicleId), driver }
  return t(change.before ? "mail.rideChanged" : "mail.rideGiven", car)
}

function tripLines(plan: CarPlan, { before, after }: TripChange, driverId: string, locale: Locale): string[] {
  const trip = after?.driverId === driverId ? after : before?.driverId === driverId ? before : null
  if (!trip) return []
  const key = trip === before ? "tripLost" : before?.driverId === driverId ? "tripChanged" : "tripGiven"
  const places = trip.stops
    .map(({ placeId }) => placeName(plan, placeId))
    .filter((name, at, all) => name !== all[at - 1])
  const values = {
    when: whenOf(plan, trip.from, locale),
    vehicle: vehicleIn(plan, trip.vehicleId),
    who: listed(ridersOn(plan, trip), locale),
    route: places.join(" → "),
  }
  return [wordsFor(locale, "cars")(`mail.${key}`, values)]
}

/** Tells every rider and driver what a draft changes for them, in one message each. `except`: persons who hear it otherwise, or must not. */
export async function tellOfDraft(
  tx: Tx,
  byName: string,
  plan: CarPlan,
  draft: Draft,
  except: readonly string[],
): Promise<string[]> {
  const { rides, trips } = newsOf(plan, draft)
  const personIds = peopleTold(plan, draft)
    .map(({ personId }) => personId)
    .filter((personId) => !except.includes(personId))
  const drivers = await tx.driver.findMany({
    select: { id: true, personId: true, person: { select: { phone: true } } },
  })
  const phones = new Map(drivers.map(({ id, person }) => [id, person.phone]))
  const lines = (locale: Locale, personId: string): string[] => [
    ...rides
      .filter(({ requestId }) => requestIn(plan, requestId).riderIds.includes(personId))
      .map((change) => rideLine(plan, change, locale, phones)),
    ...drivers
      .filter((driver) => driver.personId === personId)
      // A short message has room for one line, so what they still drive comes first.
      .flatMap(({ id }) =>
        trips
          .toSorted((a, b) => Number(b.after?.driverId === id) - Number(a.after?.driverId === id))
          .flatMap((change) => tripLines(plan, change, id, locale)),
      ),
  ]
  const isSoon = trips.some(({ before, after }) => [before, after].some((trip) => trip && trip.from < plan.now + SOON))
  return tellAboutCars(tx, { personIds, lines, urgentBy: isSoon ? byName : undefined }, fromMinutes(plan.now))
}
