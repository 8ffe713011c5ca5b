import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { openDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import type { ParticipantPatch } from "@/lib/core/people/schema"
import { patchPeople } from "@/lib/core/people/store/edit"
import { removeParticipants } from "@/lib/core/people/store/remove"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { type EventOffer, openOffers } from "../queries/offers"
import { placeInEvent } from "../rules/offers"
import type { settleOffersInput } from "../schema/inputs"
import { enlistPersons, groupsFor } from "./enlist"

const participationIds = async (tx: Tx, eventId: string, offers: readonly EventOffer[]): Promise<string[]> => {
  const personId = { in: offers.map(({ member }) => member.personId) }
  return (await tx.participation.findMany({ where: { eventId, personId }, select: { id: true } })).map(({ id }) => id)
}

/** Changes on the event's list only what has changed in the body, so that what was set for this event alone stays. */
async function takeChange(tx: Tx, actor: Actor, eventId: string, offer: EventOffer): Promise<Outcome<unknown>> {
  const after = placeInEvent(offer.member, offer.taking)
  const before = placeInEvent({ ...offer.member, ...offer.before }, offer.taking)
  const regrouped = before.delegation !== after.delegation || before.category !== after.category
  const patch: ParticipantPatch = {
    ...(before.role === after.role ? {} : { duty: after.role }),
    ...(before.rank === after.rank ? {} : { rank: after.rank }),
    ...(before.category === after.category ? {} : { category: after.category }),
    ...(regrouped ? { groupId: (await groupsFor(tx, eventId, [after]))(after) ?? "" } : {}),
  }
  return patchPeople(
    tx,
    actor,
    eventId,
    await groupedPeople(eventId, tx, await participationIds(tx, eventId, [offer])),
    patch,
  )
}

async function takeOffers(
  tx: Tx,
  actor: Actor,
  eventId: string,
  offers: readonly EventOffer[],
): Promise<Outcome<unknown>> {
  const ofKind = (wanted: EventOffer["kind"]): EventOffer[] => offers.filter(({ kind }) => kind === wanted)
  const ids = await participationIds(tx, eventId, ofKind("leave"))
  const removed = ids.length > 0 ? await removeParticipants(tx, actor, { eventId, ids }) : accept(null)
  if (!removed.ok) return removed
  for (const offer of ofKind("change")) {
    const changed = await takeChange(tx, actor, eventId, offer)
    if (!changed.ok) return changed
  }
  return enlistPersons(tx, actor, {
    eventId,
    people: ofKind("join").map(({ member, taking }) => placeInEvent(member, taking)),
  })
}

/**
 * Takes the accepted changes of membership into an event's draft, and declines the others that were shown. Neither is offered again.
 * Refuses `offers_changed` when one that was shown is no longer open.
 */
export const settleOffers = (actor: Actor, { eventId, shown, accepted }: z.output<typeof settleOffersInput>) =>
  ledgerTransaction(async (tx): Promise<Outcome<{ taken: number }>> => {
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const { event } = opened.value
    const shownKeys = new Set(shown)
    const acceptedKeys = new Set(accepted)
    const offers = (await openOffers(tx, actor, event)).filter(({ key }) => shownKeys.has(key))
    if (offers.length !== shownKeys.size) return refuse({ code: "offers_changed" })
    for (const { kind, eventBodyId, member } of offers) {
      const { personId, role, rank, category, delegation } = member
      await tx.takenMember.deleteMany({ where: { eventBodyId, personId } })
      if (kind !== "leave")
        await tx.takenMember.create({ data: { eventBodyId, personId, role, rank, category, delegation } })
    }
    const taken = offers.filter(({ key }) => acceptedKeys.has(key))
    const written = await takeOffers(tx, actor, eventId, taken)
    if (!written.ok) return written
    await writeAudit(tx, actor, {
      eventId,
      action: "directory.offers",
      subject: { kind: "event", id: eventId, title: event.title },
      after: { changed: taken.length, unchanged: offers.length - taken.length },
    })
    return accept({ taken: taken.length })
  })
