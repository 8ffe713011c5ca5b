import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { loadDemand, loadWaitingParties } from "@/lib/core/guest-list/queries/attendees"
import { loadOwnForm } from "@/lib/core/guest-list/queries/own"
import {
  findReplyFault,
  joiningGuests,
  type ReplyFault,
  wantedBy,
  wantedForPartners,
  withoutListedGuests,
} from "@/lib/core/guest-list/rules/own"
import type { OwnReply, Wanted, WantedGuest } from "@/lib/core/guest-list/schema"
import type { OwnForm, ShownForm } from "@/lib/core/guest-list/schema/own"
import { countFreePlaces, countPlacesFor } from "@/lib/core/guest-list/store/event-limit"
import { writeNeeds } from "@/lib/core/guest-list/store/needs"
import { inQueuedTransaction } from "@/lib/core/guest-list/store/queue"
import { type WriteRefusal, writeAnswers } from "@/lib/core/guest-list/store/write"
import { lockPresence } from "@/lib/core/presence/store/say"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { loadPublishedOptions } from "@/lib/session/itineraries/queries/published-options"

/** The holder's questions and answers. Null if the event has no reply form. */
export async function loadHoldersForm(
  { eventId, participationId }: DelegateActor,
  now: Date,
  tx: Tx = db(),
): Promise<(OwnForm & { event: EventHead }) | null> {
  const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event ?? null
  if (!event || !hasGuestList(event)) return null
  const published = await loadPublishedOptions(eventId, tx)
  const form = await loadOwnForm(tx, event, participationId, published, now)
  return form && { ...form, event }
}

export type ReplyPage = ShownForm & {
  /** A yes would put them on the waiting list. */
  readonly isFull: boolean
  /** Their number on the event's waiting list; 0 if they are not on it. */
  readonly position: number
}

/** The holder's own reply form. Null if the event has none. */
export async function replyPageFor(delegate: DelegateActor, now: Date): Promise<ReplyPage | null> {
  const form = await loadHoldersForm(delegate, now)
  if (!form) return null
  const answeredFor = form.partners.filter(({ isAnsweredFor }) => isAnsweredFor)
  const ids = [form.own, ...form.guests, ...answeredFor].map(({ id }) => id)
  const needs = await db().participation.findMany({
    where: { id: { in: ids } },
    select: { id: true, diet: true, accessNeeds: true },
  })
  const { id, guestOfId, reply } = form.own
  const waiting = reply === "WAITING" ? await loadWaitingParties(db(), delegate.eventId) : []
  return {
    ...form,
    isFull: reply !== "COMING" && (await countPlacesFor(db(), delegate.eventId, id)) <= 0,
    position: waiting.findIndex((party) => party.id === id || party.id === guestOfId) + 1,
    demands: await loadDemand(db(), delegate.eventId, true),
    needs: new Map(needs.map(({ id, ...own }) => [id, own])),
  }
}

type Replied = Outcome<
  { changed: number },
  WriteRefusal | ReplyFault | { readonly code: "reply_form_closed" | "no_place_for_guest" }
>

/** Stores an attendee's answers. They count at once, and write no version. */
export const answerReplyForm = (delegate: DelegateActor, typed: OwnReply, now: Date): Promise<Replied> =>
  inQueuedTransaction(delegate.eventId, async (tx): Promise<Replied> => {
    const person = await lockPresence(tx, delegate.eventId, delegate.participationId)
    const form = person && (await loadHoldersForm(delegate, now, tx))
    if (!form?.isOpen) return refuse({ code: "reply_form_closed" })
    const reply = withoutListedGuests(typed, form)
    const isComing = reply.reply === "COMING"
    const fault = findReplyFault(reply, form)
    if (fault) return refuse(fault)
    await raiseDraft(tx, delegate.eventId)
    const writing = { tx, actor: delegate, event: form.event, now }
    if (isComing) await writeNeeds(writing, form.own, reply)
    const partners = wantedForPartners(reply, form)
    for (const partner of form.partners) {
      const needs = partners.find(({ id }) => id === partner.id)
      if (needs) await writeNeeds(writing, partner, needs)
    }
    const joining = partners.filter(({ joins }) => joins)
    const wanted = wantedBy(reply, form)
    const newGuests = joiningGuests(wanted.guests ?? [], form)
    const needsPlace = isComing || joining.length > 0 || newGuests.some((guest) => guest.reply === "COMING")
    const free = needsPlace ? await countPlacesFor(tx, delegate.eventId, form.own.id) : Infinity
    const waits = isComing && form.own.reply !== "COMING" && newGuests.length + joining.length >= free
    const waiting = wanted.guests?.map(
      (guest): WantedGuest => (newGuests.includes(guest) ? { ...guest, reply: "SAME" } : guest),
    )
    const written = await writeAnswers(writing, [
      waits ? { ...wanted, reply: "WAITING", guests: waiting } : wanted,
      ...partners.map((partner): Wanted => (waits && partner.joins ? { ...partner, reply: "WAITING" } : partner)),
    ])
    // A yes to the dinner brings back a guest who comes only to that.
    const left = written.ok && free !== Infinity ? await countFreePlaces(tx, delegate.eventId) : Infinity
    return left < Math.min(0, free) ? refuse({ code: "no_place_for_guest" }) : written
  })
