import type { Writing } from "@/lib/core/contracts/change"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { endHandLines } from "@/lib/core/notices/store/hand-ends"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { differenceWords } from "@/lib/session/itineraries/queries/arrangements"
import { beginsSoon, type Difference, handFactsOf, newsIn } from "@/lib/session/itineraries/rules/arrangements"
import { fleetDetailsOf } from "../queries/fleet"
import { holdsIn } from "../queries/plan"
import { requestsOf } from "../queries/requests"
import { tripsOf } from "../queries/trips"
import { endOfDayAt, type TripContext, tripArrangements, tripNews } from "../rules/arrangements"
import { wayThrough } from "../rules/onward"
import { keyOf } from "../rules/rides"
import type { CarRequest } from "../schema/request"
import type { RideKey, Trip } from "../schema/trip"
import { lockCars } from "./lock"

const NOUN = "cars"

type Telling = {
  readonly personIds: readonly string[]
  readonly lines: (locale: Locale, personId: string) => string[]
  readonly urgentBy?: string
  /** What the lines of each person stand for. */
  readonly differences?: ReadonlyMap<string, readonly Difference[]>
  /** What a message without differences is about, and the minute from which it is not worth telling. */
  readonly whole?: ToldWords["whole"]
}

/** Puts a message about cars to each of these persons into the outbox. Returns the names of those whom no channel reaches. */
export function tellAboutCars(
  tx: Tx,
  { personIds, lines, urgentBy, differences, whole }: Telling,
  now: Date,
): Promise<string[]> {
  const words = (locale: Locale, personId: string) => ({
    title: wordsFor(locale, "cars")("mail.title", { news: differences ? newsIn(differences.get(personId)) : "other" }),
    body: "",
    ...handFactsOf(differences?.get(personId)),
    whole,
    lines: lines(locale, personId),
  })
  const topic = wordsFor(officeLocale(), "cars")("mail.sender")
  return tellPersons(tx, { noun: NOUN, topic, personIds, words, urgentBy }, now)
}

/** Nobody has to tell the driver who has set out what was said of that trip before. */
export async function noteSetOut(tx: Tx, tripId: string, at: Date, now: Date): Promise<void> {
  const driver = await tx.driver.findFirst({ where: { trips: { some: { id: tripId } } } })
  const ends = driver ? [{ about: tripId, until: toMinutes(now), personId: driver.personId }] : []
  await endHandLines(tx, { kind: NOUN, ends, knownAt: at }, now)
}

/** Nobody has to be told of a finished trip or of its rides. One that was broken off goes on. */
export async function noteFinished(tx: Tx, { id, stops }: Pick<Trip, "id" | "stops">, now: Date): Promise<void> {
  const rides = stops.filter(({ kind, brokenOff }) => kind === "DROP_OFF" && !brokenOff).map(keyOf)
  const ends = [id, ...rides].map((about) => ({ about, until: toMinutes(now) }))
  await endHandLines(tx, { kind: NOUN, ends }, now)
}

/**
 * Ends what was still to be said of these rides, which have no car and are no longer wanted. Whoever has not yet heard that their car
 * is lost hears instead that none will come, unless they are `untold`. Returns the names of those whom no channel reaches.
 */
export async function noteGivenUp(
  tx: Tx,
  request: CarRequest,
  { rides, untold }: { rides: readonly RideKey[]; untold: readonly string[] },
  now: Date,
): Promise<string[]> {
  const ends = rides.map((ride) => ({ about: keyOf(ride), until: toMinutes(now) }))
  const unaware = await endHandLines(tx, { kind: NOUN, ends }, now)
  const personIds = request.riderIds.filter((id) => unaware.includes(id) && !untold.includes(id))
  if (personIds.length === 0) return []
  const { zone } = await officeSettingsOf(tx)
  const sentence = { key: "mail.givenUp", values: { when: { dayAndTime: request.at } } }
  const lines = (locale: Locale): string[] => [differenceWords("cars", zone)({ sentence, news: "lost" }, locale)]
  const until = endOfDayAt(Math.max(request.backAt ?? request.at, toMinutes(now)), zone)
  return tellAboutCars(tx, { personIds, lines, whole: { about: request.id, until } }, now)
}

type StoredTrips = { readonly context: TripContext; readonly trips: readonly Trip[] }

/** The trips that riders and drivers have been promised, as they are stored. Those of `earlier` are read even if they are over, and so are their requests. */
async function storedTrips(tx: Tx, zone: Zone, now: Date, earlier: readonly Trip[] = []): Promise<StoredTrips> {
  const broken = await tx.tripStop.findMany({
    where: { brokenOff: true, trip: { startsAt: { gt: fromMinutes(toMinutes(now) - 2 * DAY) } } },
    select: { requestId: true },
  })
  const ofBroken = { stops: { some: { requestId: { in: broken.map(({ requestId }) => requestId) } } } }
  const again = { id: { in: earlier.map(({ id }) => id) } }
  const trips = await tripsOf(tx, { state: { not: "CANCELLED" }, OR: [{ endsAt: { gt: now } }, ofBroken, again] })
  const time = { zone, now: toMinutes(now) }
  if (trips.length + earlier.length === 0)
    return { trips, context: { ...time, requests: [], places: [], holds: [], vehicles: [], drivers: [] } }
  const stops = trips.flatMap((trip) => trip.stops)
  const asked = [...stops, ...earlier.flatMap((trip) => trip.stops)].map(({ requestId }) => requestId)
  const requests = await requestsOf(tx, { id: { in: asked } })
  const passed = wayThrough({ requests }, stops).map(({ placeId }) => placeId)
  const places = await tx.place.findMany({ where: { id: { in: passed } } })
  const failures = stops.filter(({ brokenOff }) => brokenOff).map(({ at }) => ({ from: at, to: at + 1 }))
  const holds = failures.length > 0 ? await holdsIn(tx, failures) : []
  return { trips, context: { ...(await fleetDetailsOf(tx)), ...time, requests, places, holds } }
}

/** Who is left out of the messages of the action that is under way. */
const underWay = new WeakMap<Tx, Set<string>>()

/**
 * Locks the cars and runs `work`. Each rider and driver for whom it has changed anything gets one message, and those whom none reaches
 * are added to `toCall`. Within another call it only runs `work`, and the outermost tells. `work` may add persons to `untold`.
 */
export async function withTripsTold<T extends object>(
  { tx, actor, now }: Omit<Writing, "event">,
  work: (untold: Set<string>) => Promise<Outcome<T>>,
): Promise<Outcome<T & { toCall: string[] }>> {
  await lockCars(tx)
  const outer = underWay.get(tx)
  const untold = outer ?? new Set<string>()
  const { zone } = await officeSettingsOf(tx)
  const before = outer ? null : await storedTrips(tx, zone, now)
  underWay.set(tx, untold)
  const done = await work(untold).finally(() => outer || underWay.delete(tx))
  if (!done.ok) return done
  const result = { toCall: [] as string[], ...done.value }
  if (!before) return accept(result)
  const after = await storedTrips(tx, zone, now, before.trips)
  const differences = tripNews(tripArrangements(before.context, before.trips), after.context, after.trips)
  // Whoever gets no new message must not keep the old one.
  await withdrawAbout(
    tx,
    [...untold].flatMap((personId) => differences.get(personId)?.map(({ key: about }) => ({ about, personId })) ?? []),
  )
  const personIds = [...differences.keys()].filter((id) => !untold.has(id))
  const lineOf = differenceWords("cars", zone)
  const lines = (locale: Locale, id: string): string[] =>
    (differences.get(id) ?? []).map((difference) => lineOf(difference, locale))
  const isSoon = [...differences.values()].flat().some(({ at }) => beginsSoon(at, now))
  const toCall = await tellAboutCars(
    tx,
    { personIds, lines, differences, urgentBy: isSoon ? actor.name : undefined },
    now,
  )
  return accept({ ...result, toCall: [...result.toCall, ...toCall] })
}

/** The same, with the result of `work` alone. */
export async function changingTrips<T>(
  tx: Tx,
  actor: Actor,
  work: () => Promise<Outcome<T>>,
  now: Date = clock.now(),
): Promise<Outcome<T>> {
  const done = await withTripsTold({ tx, actor, now }, async (): Promise<Outcome<{ result: T }>> => {
    const worked = await work()
    return worked.ok ? accept({ result: worked.value }) : worked
  })
  return done.ok ? accept(done.value.result) : done
}
