import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { type Offer, offersOf, type Taking } from "../rules/offers"
import { holdsOn } from "./bodies"

/** `key` changes with what is offered, so that nothing else is accepted than what was shown. */
export type EventOffer = Offer & { key: string; eventBodyId: string; bodyName: string; taking: Taking }

/** The changes of membership that an event has neither taken nor declined, in the bodies that the actor keeps. Callers check the right. */
export async function openOffers(tx: Tx, actor: Actor, event: { id: string; startsOn: string }): Promise<EventOffer[]> {
  const eventId = event.id
  const taken = await tx.eventBody.findMany({
    where: { eventId, body: keptBodies(actor) },
    include: { known: true, body: { select: { name: true } }, event: { select: { bodyId: true, kind: true } } },
    orderBy: { id: "asc" },
  })
  if (taken.length === 0) return []
  const members = await tx.bodyMember.findMany({
    where: { body: { takenBy: { some: { eventId } } }, ...holdsOn(event.startsOn) },
    orderBy: { id: "asc" },
  })
  const places = await tx.participation.findMany({
    where: { eventId, ...ON_LIST },
    select: { personId: true, category: true },
  })
  return taken.flatMap(({ id: eventBodyId, bodyId, category, known, body, event: { bodyId: ownId, kind } }) => {
    const taking = { category, ownBody: bodyId === ownId }
    const elsewhere = new Set(members.filter((member) => member.bodyId !== bodyId).map(({ personId }) => personId))
    const own = members.filter((member) => member.bodyId === bodyId)
    const wanted = new Map(own.map((member) => [member.personId, category ?? member.category]))
    // Whoever is taken off a small meeting may stay on its list in these categories, and takes no part.
    const isAside = (place: (typeof places)[number]): boolean =>
      isSmallMeeting({ kind }) &&
      ["AUDITOR", "STAFF"].includes(place.category) &&
      (wanted.get(place.personId) ?? place.category) !== place.category
    const listed = new Set(places.filter((place) => !isAside(place)).map(({ personId }) => personId))
    return offersOf(own, known, { listed, elsewhere, taking }).map((offer) => {
      const { personId, role, rank, category: ownCategory, delegation } = offer.member
      const key = `${personId} ${fingerprint(JSON.stringify([bodyId, offer.kind, role, rank, ownCategory, delegation]))}`
      return { ...offer, key, eventBodyId, bodyName: body.name, taking }
    })
  })
}

export type NamedOffer = EventOffer & { name: string; unit: string }

/** The open offers of an event that is still to come, with names. None unless the actor edits its people. */
export async function offersFor(actor: Actor, eventId: string, now: Date): Promise<NamedOffer[]> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "people")) return []
  if (access.event.startsOn < dayOf(now, access.event.zone)) return []
  if ((await closedOf(eventId)).isAdjourned) return []
  const offers = await openOffers(db(), actor, access.event)
  if (offers.length === 0) return []
  const people = await db().person.findMany({
    where: { id: { in: offers.map(({ member }) => member.personId) } },
    select: { id: true, name: true, unit: true },
  })
  const byId = new Map(people.map(({ id, ...person }) => [id, person]))
  return offers.flatMap((offer) => {
    const person = byId.get(offer.member.personId)
    return person ? [{ ...offer, ...person }] : []
  })
}
