import type { Reporting } from "@/lib/core/contracts/change"
import type { Erasure } from "@/lib/core/contracts/erasure"
import { forgetRecords } from "@/lib/core/undo-steps/store/erase"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { planOf } from "../queries/plan"
import { PRIVATE_REQUESTS } from "../queries/reader"
import { requestsOf } from "../queries/requests"
import { tripsOf } from "../queries/trips"
import { takeOff } from "../rules/moves"
import { pickUpsOf } from "../rules/rides"
import { OPEN_PLACES } from "../schema/fleet"
import { LIVE_STATES, PRIVATE_ORIGIN } from "../schema/request"
import { renamePlacesInMessages } from "./erase-places"
import { lockCars } from "./lock"
import { withoutRider } from "./own"
import { writeDraft } from "./write"

/** A filter for the requests in which only this person rides. */
const aloneIn = (personId: string): Prisma.CarRequestWhereInput => ({
  groupCount: 0,
  riders: { some: { personId }, every: { personId } },
})

/** Homes and unlisted places that are named after the person, or to which they went, while nobody else did. */
function ownPlaces(tx: Tx, { personId, name }: { personId: string; name: string }) {
  const own = aloneIn(personId)
  return tx.place.findMany({
    where: {
      NOT: OPEN_PLACES,
      baseOf: { none: {} },
      starts: { every: own },
      ends: { every: own },
      OR: [{ starts: { some: own } }, { ends: { some: own } }, { home: true, name: { startsWith: escapeLike(name) } }],
    },
    orderBy: { id: "asc" },
  })
}

/** The contact of a veteran's ride is their phone, followed by their address of that time. */
const addressIn = (contact: string): string => contact.replace(/^[\d\s+-]+/, "")

/** The person leaves their coming rides, and those whom they were to drive wait for another car. What is driven refuses, and stays. */
async function callOff({ tx, actor, now }: Reporting, personId: string): Promise<void> {
  const coming = {
    state: { in: LIVE_STATES },
    riders: { some: { personId } },
    OR: [{ at: { gt: now } }, { backAt: { gt: now } }],
  }
  const driving: Prisma.TripWhereInput = { state: "PLANNED", startsAt: { gt: now }, driver: { personId } }
  if ((await tx.carRequest.count({ where: coming })) + (await tx.trip.count({ where: driving })) === 0) return
  await lockCars(tx)
  const untold = [personId]
  for (const request of await requestsOf(tx, coming)) await withoutRider(tx, actor, request, { personId, untold }, now)
  const trips = await tripsOf(tx, driving)
  if (trips.length === 0) return
  const plan = await planOf(tx, trips, now)
  const rides = trips.flatMap((trip) => pickUpsOf(trip))
  await writeDraft(tx, actor, plan, takeOff(plan, rides), untold)
}

/** Past rides stay for the register and the accounts. They lose whom to call and a private purpose, and their private places lose name and address, in messages too. */
export const erasure: Erasure = {
  callOff,
  homes: async (tx, person) => {
    const places = await ownPlaces(tx, person)
    const rides = await tx.carRequest.findMany({ where: { ...aloneIn(person.personId), originKind: PRIVATE_ORIGIN } })
    const others = await tx.place.findMany({ where: { OR: [OPEN_PLACES, { home: true, address: { not: "" } }] } })
    return {
      own: [
        ...places.map(({ address }) => address),
        // A name with a house number is an address in any text. Other names are private only in the messages about cars.
        ...places.map(({ name }) => name).filter((name) => /\d/.test(name)),
        ...rides.map(({ contact }) => addressIn(contact)),
      ],
      others: others
        .filter(({ id }) => !places.some((place) => place.id === id))
        .flatMap(({ home, name, address }) => (home ? [address] : [name, address])),
    }
  },
  erasing: async (tx, _, person) => {
    const { personId, pseudonym, others } = person
    const rides = await tx.carRider.findMany({ where: { personId } })
    if (rides.length > 0) await lockCars(tx)
    const places = (await ownPlaces(tx, person)).filter(({ name }) => !others.some((other) => other.includes(name)))
    await forgetRecords(tx, [...rides.map(({ requestId }) => requestId), ...places.map(({ id }) => id)])
    const renamed = new Map<string, string>()
    for (const [index, { id, name, otherNames }] of places.entries()) {
      const data = { name: `${pseudonym}（${index + 1}）`, otherNames: [], address: "" }
      await person.forgetSubject("place", name)
      await tx.place.update({ where: { id }, data })
      for (const old of [name, ...otherNames]) renamed.set(old, data.name)
    }
    await renamePlacesInMessages(tx, renamed)
    const ownPlace = { in: places.map(({ id }) => id) }
    await tx.carRequest.updateMany({
      where: { ...aloneIn(personId), OR: [PRIVATE_REQUESTS, { fromId: ownPlace }, { toId: ownPlace }] },
      data: { purpose: "", returnReason: "" },
    })
    await tx.carRequest.updateMany({
      where: aloneIn(personId),
      data: {
        contact: "",
        wheelchair: false,
        escort: false,
        doorMinutes: 0,
        groupName: pseudonym,
        groupCount: 1,
        revision: { increment: 1 },
      },
    })
  },
}
