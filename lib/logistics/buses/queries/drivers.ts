import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { asPublished } from "@/lib/session/itineraries/queries/as-held"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Arrangements, byPerson, differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { ridesOf, shuttlesOf } from "../rules/shuttles"
import type { Bus, BusRun } from "../schema"

/** `personId` is null for a hired driver who has had no message yet. */
export type BusDriver = { readonly name: string; readonly phone: string; readonly personId: string | null }
export type DrivenBus = { readonly bus: Bus; readonly runs: readonly BusRun[]; readonly driver: BusDriver }

/** Their person's id, or else what tells hired drivers apart. */
export const driverKey = ({ personId, name, phone }: BusDriver): string => personId ?? `${name} ${phone}`

const HAS_DRIVER = { driverName: { not: "" }, runs: { some: {} } }

/** A driver of the fleet, or somebody on the office's list, with this name and number. Without a number, a namesake's address is not used. */
async function findDriver(tx: Tx, { name, phone }: Omit<BusDriver, "personId">): Promise<string | null> {
  const [person] = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Person" person WHERE name = ${name} AND phone = ${phone} AND (phone <> '' OR email = '')
      AND (EXISTS (SELECT FROM "Driver" WHERE "personId" = person.id)
        OR EXISTS (SELECT FROM "Participation" WHERE "personId" = person.id AND "eventId" = ${OFFICE_ID}))
    ORDER BY id LIMIT 1`
  return person?.id ?? null
}

/** The buses of an event that have runs and name a driver. Callers check permissions. */
export async function loadDrivenBuses(tx: Tx, eventId: string): Promise<DrivenBus[]> {
  const rows = await tx.bus.findMany({
    where: { eventId, ...HAS_DRIVER },
    include: {
      runs: true,
      vehicle: { select: { driver: { select: { person: { select: { id: true, name: true } } } } } },
    },
    orderBy: { id: "asc" },
  })
  const driven: DrivenBus[] = []
  for (const { runs, vehicle, ...bus } of rows) {
    const named = cleanValues({ name: bus.driverName })
    if (!named.ok) continue
    const numbered = cleanValues({ phone: bus.driverPhone })
    const contact = { name: named.value.name, phone: numbered.ok ? numbered.value.phone : bus.driverPhone }
    const usual = vehicle?.driver?.person
    const personId = usual?.name === contact.name ? usual.id : await findDriver(tx, contact)
    driven.push({ bus, runs, driver: { ...contact, personId } })
  }
  return driven
}

/** The trips to come of these buses' drivers under the published plan, by `driverKey`. */
export async function loadTrips(
  { tx, event, plan, now }: PublishedReading,
  driven: readonly DrivenBus[],
): Promise<Arrangements> {
  if (driven.length === 0) return new Map()
  // A trip does not depend on who rides.
  const drafted = { meetings: await meetingPlansOf(event.id, tx), participants: [], presence: new Map() }
  const context = { ...(await asPublished(tx, plan, drafted)), rooms: plan.rooms, hotels: new Map<string, string>() }
  const buses = { buses: driven.map(({ bus }) => bus), runs: driven.flatMap(({ runs }) => runs), seats: [] }
  const driverIds = new Map(driven.map(({ bus, driver }) => [bus.id, driverKey(driver)]))
  return byPerson(
    ridesOf(shuttlesOf(buses, context))
      .filter(({ to }) => to > toMinutes(now))
      .map(({ from, to, start, end, leg, meeting, run: { bus } }): [Arrangement, string[]] => {
        const values = { time: { dayAndTime: from }, bus: vehicleTitle(bus), start, end, event: event.shortTitle }
        const trip = { key: `trip ${bus.id} ${meeting.id} ${leg}`, at: from, until: to, titleKey: "mail.driverTitle" }
        const driverId = driverIds.get(bus.id)
        return [{ ...trip, sentence: { key: "mail.trip", values }, minorValues: ["event"] }, driverId ? [driverId] : []]
      }),
  )
}

/** The number of drivers whose trips differ from those under the `last` plan, if there is one. Callers check permissions. */
export async function countDriversToTell(reading: PublishedReading, last: PlanSnapshot | null): Promise<number> {
  const driven = await loadDrivenBuses(reading.tx, reading.event.id)
  const before: Arrangements = last ? await loadTrips({ ...reading, plan: last }, driven) : new Map()
  return differencesOf(before, await loadTrips(reading, driven)).size
}

/** The drivers' trips at all events, by their places on the office's list. Callers check permissions. */
export async function loadOfficeTrips(tx: Tx, now: Date): Promise<Arrangements> {
  const running = { archivedAt: null, endsOn: { gte: dayAfter(dayOf(now, "UTC"), -1) } }
  const eventIds = await tx.bus.groupBy({ by: ["eventId"], where: { ...HAS_DRIVER, event: running } })
  const trips: [string, readonly Arrangement[]][] = []
  for (const { eventId } of eventIds) {
    const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event
    const plan = (await latestPublished(tx, eventId))?.snapshot
    if (event && plan) trips.push(...(await loadTrips({ tx, event, plan, now }, await loadDrivenBuses(tx, eventId))))
  }
  const places = await tx.participation.findMany({
    where: { eventId: OFFICE_ID, personId: { in: trips.map(([personId]) => personId) } },
    select: { id: true, personId: true },
  })
  return new Map(
    places.map(({ id, personId }) => [
      id,
      trips.filter(([driverId]) => driverId === personId).flatMap(([, own]) => own),
    ]),
  )
}
