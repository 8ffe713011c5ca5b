import { eventFor } from "@/lib/core/events/queries/access"
import { type LeaveRefusal, writeLeave } from "@/lib/core/leave/store/request"
import type { AnswerFields, LeaveFields } from "@/lib/core/presence/schema"
import { lockPresence } from "@/lib/core/presence/store/say"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { loadOwnGuests } from "../queries/own"
import { loadParty } from "../queries/party"
import { isAskedAbout, nameGiven } from "../rules/guests"
import type { WantedGuest } from "../schema"
import { countFreePlaces } from "./event-limit"
import { type WriteRefusal, writeAnswers } from "./write"

/** `stayingIds`: the guests who still come. Undefined: the form has not asked. */
type Apologies = LeaveFields &
  Partial<AnswerFields> & { readonly partnerIds: readonly string[]; readonly stayingIds?: readonly string[] }
type Refusal = LeaveRefusal | WriteRefusal | { readonly code: "no_place_for_guest" }
type Sent = Outcome<{ eventId: string }, Refusal>

/** Gives these guests a yes of their own, and lets the others follow their host's no. */
async function keepGuests(
  tx: Tx,
  actor: DelegateActor,
  stayingIds: readonly string[],
  now: Date,
): Promise<Outcome<unknown, Refusal>> {
  const event = (await eventFor(THE_PROGRAM, actor.eventId, tx))?.event
  const party = await loadOwnGuests(actor, tx)
  if (!event || stayingIds.some((id) => party.every((guest) => guest.id !== id)))
    return refuse({ code: "no_such_person" })
  const guests = party.map((guest): WantedGuest => {
    const reply = stayingIds.includes(guest.id) ? "COMING" : "SAME"
    return { id: guest.id, name: nameGiven(guest), reply: isAskedAbout(guest) ? reply : undefined }
  })
  return writeAnswers({ tx, actor, event, now }, [{ id: actor.participationId, guests }])
}

/** An attendee's apologies, which also hold for the chosen partners. Refuses anybody whom they do not answer for as not found. */
export const sendApologies = (
  delegate: DelegateActor,
  { partnerIds, stayingIds, ...fields }: Apologies,
  version: number | null,
  now: Date,
): Promise<Sent> =>
  inTransaction(async (tx): Promise<Sent> => {
    await lockPresence(tx, delegate.eventId, delegate.participationId)
    if (stayingIds && fields.scope.part === "event" && fields.answer !== "SUBSTITUTE") {
      const free = await countFreePlaces(tx, delegate.eventId)
      const kept = await keepGuests(tx, delegate, stayingIds, now)
      if (!kept.ok) return kept
      if ((await countFreePlaces(tx, delegate.eventId)) < Math.min(0, free))
        return refuse({ code: "no_place_for_guest" })
    }
    const sent = await writeLeave(tx, delegate, delegate.participationId, fields, version, now)
    if (!sent.ok) return sent
    const party = await loadParty(tx, delegate.participationId)
    for (const id of new Set(partnerIds)) {
      if (!party.some((member) => member.id === id && member.isAnsweredFor && !member.isGuest))
        return refuse({ code: "no_such_person" })
      const written = await writeLeave(tx, delegate, id, { scope: fields.scope, reason: fields.reason }, version, now)
      if (!written.ok) return written
    }
    return sent
  })
