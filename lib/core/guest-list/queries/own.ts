import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import type { Tx } from "@/lib/platform/db"
import { takesAnswers } from "../rules/form"
import type { OwnForm, OwnQuestion, PublishedOptions } from "../schema/own"
import { loadAttendees } from "./attendees"
import { loadQuestions, loadReplyForm } from "./questions"

/**
 * What an attendee is asked, and has answered. An option that stands for a session is offered once that is published. Null if the
 * event has no reply form for them.
 */
export async function loadOwnForm(
  tx: Tx,
  event: EventHead,
  participationId: string,
  published: PublishedOptions,
  now: Date,
): Promise<OwnForm | null> {
  const form = hasGuestList(event) ? await loadReplyForm(tx, event.id) : null
  const people = form?.isOpen ? await loadAttendees(tx, event.id, [participationId]) : []
  const own = people.find(({ id }) => id === participationId)
  if (!form || !own) return null
  const questions = (await loadQuestions(tx, event.id)).flatMap((question): OwnQuestion[] => {
    const options = question.options
      .filter(({ id, sessions }) => published.has(id) || sessions.length === 0)
      .map((option) => {
        const startsAt = published.get(option.id) ?? null
        return { ...option, sessions: [], startsAt, hasBegun: startsAt !== null && startsAt <= now }
      })
    const isWhole = question.kind === "YES_NO" ? options.length === 2 : question.kind === "TEXT" || options.length > 0
    return question.isAsked && isWhole ? [{ ...question, options }] : []
  })
  const days = eventDays(event).map(({ iso }) => iso)
  return {
    form,
    isOpen: takesAnswers(form, event, now),
    days,
    own,
    guests: people.filter((person) => person !== own),
    questions,
  }
}
