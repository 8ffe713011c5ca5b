import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import type { DelegateActor } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { takesAnswers } from "../rules/form"
import { guestsOf } from "../rules/guests"
import type { Attendee } from "../schema"
import type { BlankForm, OwnForm, OwnQuestion, PartyMember, PublishedOptions } from "../schema/own"
import { loadAttendees } from "./attendees"
import { loadParty } from "./party"
import { loadQuestions, loadReplyForm } from "./questions"

/** What the reply form asks. An option that stands for a session is offered once that is published. Callers check permissions. */
export async function loadBlankForm(
  tx: Tx,
  event: EventHead,
  published: PublishedOptions,
  now: Date,
): Promise<BlankForm> {
  const form = await loadReplyForm(tx, event.id)
  const questions = (await loadQuestions(tx, event.id)).flatMap((question): OwnQuestion[] => {
    const options = question.options
      .filter(({ id, sessions }) => published.has(id) || sessions.length === 0)
      .map((option) => {
        const startsAt = published.get(option.id) ?? null
        return {
          ...option,
          sessions: [],
          startsAt,
          day: startsAt && dayOf(startsAt, event.zone),
          hasBegun: startsAt !== null && startsAt <= now,
        }
      })
    const isWhole = question.kind === "YES_NO" ? options.length === 2 : question.kind === "TEXT" || options.length > 0
    return question.isAsked && isWhole ? [{ ...question, options }] : []
  })
  const days = eventDays(event).map(({ iso }) => iso)
  return { form, isOpen: takesAnswers(form, event, now), days, questions }
}

/** What an attendee is asked, and has answered. Null if the event has no reply form for them. */
export async function loadOwnForm(
  tx: Tx,
  event: EventHead,
  participationId: string,
  published: PublishedOptions,
  now: Date,
): Promise<OwnForm | null> {
  const blank = hasGuestList(event) ? await loadBlankForm(tx, event, published, now) : null
  if (!blank?.form.isOpen) return null
  const party = (await loadParty(tx, participationId)).filter(({ isGuest }) => !isGuest)
  const people = await loadAttendees(tx, event.id, [participationId, ...party.map(({ id }) => id)])
  const own = people.find(({ id }) => id === participationId)
  const guests = guestsOf(participationId, people)
  const partners = party.flatMap(({ id, isAnsweredFor }) =>
    people.filter((person) => person.id === id).map((person) => ({ ...person, isAnsweredFor })),
  )
  return own ? { ...blank, own, guests, partners } : null
}

/** The partners and guests of the holder of a link. */
export const loadOwnParty = ({ participationId }: DelegateActor): Promise<PartyMember[]> =>
  loadParty(db(), participationId)

/** The guests of the holder of a link. */
export const loadOwnGuests = async ({ eventId, participationId }: DelegateActor, tx: Tx = db()): Promise<Attendee[]> =>
  guestsOf(participationId, await loadAttendees(tx, eventId, [participationId]))

/** Whether the holder of a link can answer on the reply form now. */
export const mayAnswerForm = async (
  { eventId }: DelegateActor,
  event: Pick<EventHead, "endsOn" | "zone">,
  now: Date,
): Promise<boolean> => takesAnswers(await loadReplyForm(db(), eventId), event, now)
