import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { daysOnBadge } from "../rules/badges"
import { findOtherDays } from "../rules/desk-day"

/** By participation id, the days on which the front desk does not expect those who have given up a day. Leave makes no such day. */
export async function loadOtherDays(tx: Tx, event: EventHead): Promise<Map<string, string[]>> {
  const missesDays = { absentDays: { isEmpty: false } }
  const where = { eventId: event.id, OR: [missesDays, { standsFor: missesDays }] }
  const rows = hasGuestList(event) ? await tx.participation.findMany({ where, select: { id: true } }) : []
  if (rows.length === 0) return new Map()
  const plan = (await latestPublished(tx, event.id))?.snapshot
  const otherDaysOf = findOtherDays(
    { plan, drafted: new Map(), questions: await loadQuestions(tx, event.id), presence: presenceOfPlain([]) },
    eventDays(event).map(({ iso }) => iso),
    wordsFor(officeLocale(), "guestList"),
  )
  const ids = rows.map(({ id }) => id)
  return new Map((await loadAttendees(tx, event.id, ids)).map((person) => [person.id, otherDaysOf(person)]))
}

/** The ids of those whose printed badge shows other days than it would now. Callers check permissions. */
export async function loadRedatedBadges(tx: Tx, event: EventHead): Promise<string[]> {
  const badges = await tx.printedBadge.findMany({
    where: { participation: { eventId: event.id }, days: { not: null } },
  })
  if (badges.length === 0) return []
  const otherDays = await loadOtherDays(tx, event)
  const all = eventDays(event).map(({ iso }) => iso)
  return badges
    .filter(({ participationId, days }) => days !== daysOnBadge(all, otherDays.get(participationId)).join(" "))
    .map(({ participationId }) => participationId)
}
