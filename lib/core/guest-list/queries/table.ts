import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { takesMeals } from "@/lib/core/meetings/rules/remote"
import { type Roster, rosterFor } from "@/lib/core/people/queries/roster"
import type { RosterView } from "@/lib/core/people/schema/roster-view"
import { mayReadPresence } from "@/lib/core/presence/policy"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { isServed, namesSessions } from "../rules/answers"
import {
  cameColumn,
  daysColumn,
  isExpected,
  mealColumn,
  partyColumns,
  questionColumn,
  replyColumn,
} from "../rules/columns"
import {
  countReplies,
  type ReplyCount,
  type Total,
  totalOfArrivals,
  totalOfDays,
  totalOfMeal,
  totalOfPlaces,
  totalOfQuestion,
} from "../rules/totals"
import type { Attendee, Question } from "../schema"
import { loadArrivals } from "./arrivals"
import { loadAttendees, loadDemand } from "./attendees"
import { loadQuestions, loadReplyForm } from "./questions"
import { loadSeatColumns } from "./seats"

/** `replies`: how many have each, if anybody has replied. */
export type GuestList = Roster & {
  readonly totals: readonly Total[]
  readonly replies: readonly ReplyCount[]
}

/**
 * The list of people with their replies, days, answers and seats. Answers that name no session are personal data. Null when the
 * actor may not see the event.
 */
export async function guestListFor(
  actor: Actor,
  eventId: string,
  view: Pick<RosterView, "columns">,
  locale: Locale,
): Promise<GuestList | null> {
  const roster = await rosterFor(actor, eventId)
  if (!roster) return null
  const { event, maySeePersonal, rows } = roster
  const words = { t: wordsFor(locale, "guestList"), locale }
  const isOrdinary = hasGuestList(event)
  const people = await loadAttendees(db(), eventId)
  const questions = (isOrdinary ? await loadQuestions(db(), eventId) : []).filter(
    (question) => maySeePersonal || namesSessions(question),
  )
  const demands = questions.length > 0 ? await loadDemand(db(), eventId) : new Map()
  const allDays = eventDays(event).map(({ iso }) => iso)
  const days = isOrdinary ? allDays : []
  const listed = new Set(people.map(({ id }) => id))
  const showsArrivals = isOrdinary && mayReadPresence(actor)
  const arrivals = showsArrivals ? (await loadArrivals(db(), event)).filter(({ id }) => listed.has(id)) : []
  const unfedIds = new Set(rows.filter((row) => !takesMeals(row)).map(({ id }) => id))
  const dinesAt = (meal: Question) => (person: Attendee) =>
    isExpected(person.reply) && !unfedIds.has(person.id) && isServed(person, meal, questions)
  const columns = [
    ...(mayReadPresence(actor) ? [replyColumn(people, isOrdinary, words)] : []),
    ...(days.length > 1 || people.some(({ absentDays }) => absentDays.length > 0)
      ? [daysColumn(people, allDays, words)]
      : []),
    ...(showsArrivals ? [cameColumn(arrivals, words)] : []),
    ...questions.map((question) => {
      const column = questionColumn(question, demands, words)
      return question.kind === "MEAL" ? mealColumn(column, dinesAt(question), words) : column
    }),
    ...(isOrdinary ? partyColumns(people, words) : []),
    ...(await loadSeatColumns(eventId, view.columns === "" ? null : view.columns.split(","), words)),
  ]
  const attendees = new Map(people.map((person) => [person.id, person]))
  for (const row of rows) {
    const attendee = attendees.get(row.id)
    if (!attendee) continue
    row.cells = Object.fromEntries(
      columns.flatMap(({ id, cell }) => [cell(attendee)].flatMap((own) => (own ? [[id, own]] : []))),
    )
    if (attendee.guestOfId) row.guestOfId = attendee.guestOfId
  }
  const places = isOrdinary ? (await loadReplyForm(db(), eventId)).places : null
  const isShown = (id: string): boolean => columns.some((column) => column.id === id && column.isInUse)
  const counted = questions.filter(
    (question) => question.kind !== "TEXT" && (question.isAsked || namesSessions(question)),
  )
  return {
    ...roster,
    added: columns.map(({ cell: _, ...column }) => column),
    totals: [
      ...(places !== null && isShown("reply") ? [totalOfPlaces(people, places, words)] : []),
      ...(isShown("days") && days.length > 1 ? [totalOfDays(people, days, words)] : []),
      ...(isShown("came") ? [totalOfArrivals(arrivals, days, words)] : []),
      ...counted.map((question) =>
        question.kind === "MEAL"
          ? totalOfMeal(question, people.filter(dinesAt(question)), demands, words)
          : totalOfQuestion(question, demands, words),
      ),
    ],
    replies: isShown("reply") ? countReplies(people) : [],
  }
}

/** The totals of the list's replies, for other pages. Null for an event without a guest list, or if the actor may not read replies. */
export async function replyCountsFor(actor: Actor, eventId: string): Promise<ReplyCount[] | null> {
  const access = mayReadPresence(actor) ? await eventFor(actor, eventId) : null
  return access && hasGuestList(access.event) ? countReplies(await loadAttendees(db(), eventId)) : null
}
