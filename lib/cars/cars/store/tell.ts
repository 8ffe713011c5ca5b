import type { Writing } from "@/lib/core/contracts/change"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { markKnown } from "@/lib/core/notices/store/known"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { differenceMessage } from "@/lib/session/itineraries/queries/difference-message"
import { type Arrangements, beginsSoon, type Difference } from "@/lib/session/itineraries/rules/arrangements"
import { loadPromisedTrips } from "../queries/arrangements"
import { endOfDayAt, tripArrangements, tripNews } from "../rules/arrangements"
import { keyOf } from "../rules/rides"
import { type CarRequest, LEGS } from "../schema/request"
import type { RideKey } from "../schema/trip"
import { takeFormerContacts } from "./driver-contacts"
import { lockCars } from "./lock"

const NOUN = "cars"

type Telling = {
  readonly personIds: readonly string[]
  readonly lines: (locale: Locale, personId: string) => string[]
  readonly urgentBy?: string
  /** What the message is about, and the minute from which it is not worth telling. */
  readonly whole?: ToldWords["whole"]
}
type CarWriting = Omit<Writing, "event">

const topicName = (): string => wordsFor(officeLocale(), "cars")("mail.sender")

/** Puts a stored message about cars to each of these persons into the outbox. Returns the names of those whom no channel reaches. */
export function tellAboutCars(tx: Tx, { personIds, lines, urgentBy, whole }: Telling, now: Date): Promise<string[]> {
  const words = (locale: Locale, personId: string): ToldWords => ({
    title: wordsFor(locale, "cars")("mail.title", { news: "other" }),
    body: "",
    whole,
    lines: lines(locale, personId),
  })
  return tellPersons(tx, { noun: NOUN, topic: topicName(), personIds, words, urgentBy }, now)
}

async function tellTripNews(
  { tx, actor, now }: CarWriting,
  zone: Zone,
  news: Map<string, Difference[]>,
): Promise<string[]> {
  const urgentBy = [...news.values()].flat().some(({ at }) => beginsSoon(at, now)) ? actor.name : undefined
  const message = { noun: NOUN, topic: topicName(), personIds: [...news.keys()], madeBy: [actorId(actor)], urgentBy }
  // A driver's page shows each trip at once and reports no reading, so the driver may know all that was to be told so far.
  await tx.$executeRaw`
    UPDATE "HeardFact" SET "copiedFor" = '{unsure}' WHERE part = ${NOUN} AND "toldAt" IS NULL AND "copiedFor" = '{}'
      AND "participationId" IN (SELECT place.id FROM "Participation" place JOIN "Driver" USING ("personId")
        WHERE "personId" = ANY(${message.personIds}))`
  return tellPersons(tx, { ...message, ...differenceMessage(NOUN, zone, news) }, now)
}

/** A driver who has set out knows the trip as it stood then. */
export async function noteSetOut(tx: Tx, tripId: string, at: Date): Promise<void> {
  const driver = await tx.driver.findFirst({ where: { trips: { some: { id: tripId } } } })
  if (driver) await markKnown(tx, [{ personId: driver.personId, part: NOUN, key: tripId }], at)
}

/** These persons know what has become of their rides of a request. */
export const noteRidesKnown = (tx: Tx, requestId: string, personIds: readonly string[], now: Date): Promise<void> =>
  markKnown(
    tx,
    personIds.flatMap((personId) => LEGS.map((leg) => ({ personId, part: NOUN, key: keyOf({ requestId, leg }) }))),
    now,
  )

/**
 * These rides have no car and are no longer wanted. Riders who once had one were promised another, and hear that none will come.
 * Returns the names of those whom no channel reaches.
 */
export async function noteGivenUp(
  writing: CarWriting,
  request: CarRequest,
  rides: readonly RideKey[],
): Promise<string[]> {
  const { tx, now } = writing
  const promised = await tx.$queryRaw<{ personId: string; key: string }[]>`
    SELECT place."personId", max(fact.key) AS key FROM "HeardFact" fact JOIN "Participation" place ON place.id = fact."participationId"
    WHERE place."personId" = ANY(${request.riderIds}) AND fact.part = ${NOUN} AND fact.key = ANY(${rides.map(keyOf)}) GROUP BY 1`
  const { zone } = await officeSettingsOf(tx)
  const sentence = { key: "mail.givenUp", values: { when: { dayAndTime: request.at } } }
  const until = endOfDayAt(request.backAt ?? request.at, zone)
  const news = promised.map(({ personId, key }): [string, Difference[]] => {
    const was = { key, at: request.at, until, sentence }
    return [personId, [{ ...was, was, news: "lost" }]]
  })
  return until > toMinutes(now) ? tellTripNews(writing, zone, new Map(news)) : []
}

/** A trip or a ride that was made anew as it stood is no news, but whoever had not heard of the old one must still be told. */
async function followRemade(tx: Tx, before: Arrangements, after: Arrangements): Promise<void> {
  for (const [personId, own] of before)
    for (const { key, sentence } of own) {
      const twins = (after.get(personId) ?? []).filter((other) => isSame(other.sentence, sentence))
      if (twins[0] && twins.every((twin) => twin.key !== key))
        await tx.$executeRaw`
          UPDATE "HeardFact" SET key = ${twins[0].key} WHERE part = ${NOUN} AND key = ${key}
            AND "participationId" IN (SELECT id FROM "Participation" WHERE "personId" = ${personId})`
    }
}

/** Who is left out of the messages of the action that is under way. */
const underWay = new WeakMap<Tx, Set<string>>()

/**
 * Locks the cars and runs `work`. Each rider and driver for whom it has changed anything gets one message, and those whom none reaches
 * are added to `toCall`. Within another call it only runs `work`, and the outermost tells. `work` may add persons to `untold`.
 */
export async function withTripsTold<T extends object>(
  { tx, actor, now }: CarWriting,
  work: (untold: Set<string>) => Promise<Outcome<T>>,
): Promise<Outcome<T & { toCall: string[] }>> {
  await lockCars(tx)
  const outer = underWay.get(tx)
  const untold = outer ?? new Set<string>()
  const before = outer ? null : await loadPromisedTrips(tx, now)
  const former = before && (await takeFormerContacts(tx))
  underWay.set(tx, untold)
  const done = await work(untold).finally(() => outer || underWay.delete(tx))
  if (!done.ok) return done
  const result = { toCall: [] as string[], ...done.value }
  if (!before) return accept(result)
  // This comparison also tells of the drivers whom `work` has edited.
  await takeFormerContacts(tx)
  const drivers = before.context.drivers.map((driver) => ({ ...driver, ...former?.get(driver.personId) }))
  const promised = tripArrangements({ ...before.context, drivers }, before.trips)
  const keys = [...promised.values()].flat().map(({ key }) => key)
  const { context, trips } = await loadPromisedTrips(tx, now, keys)
  await followRemade(tx, promised, tripArrangements(context, trips))
  const news = tripNews(promised, context, trips)
  const known = [...untold].flatMap((personId) =>
    (news.get(personId) ?? []).map(({ key }) => ({ personId, part: NOUN, key })),
  )
  await markKnown(tx, known, now)
  for (const personId of untold) news.delete(personId)
  const toCall = await tellTripNews({ tx, actor, now }, context.zone, news)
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
