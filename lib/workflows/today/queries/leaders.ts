import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { comingNumbers } from "@/lib/core/presence/rules/meeting-lists"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import type { UserActor } from "@/lib/kernel/actor"
import type { Interval } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { TODAY_PARTS } from "@/lib/workflows/nouns/answers/today"
import type { CalendarEntry, LeaderDay } from "../schema"

const MOST_LEADERS = 8

/** The persons who come to each of these entries, by its id. The entries are those that the reader may see. */
export async function personsAt(entries: readonly CalendarEntry[]): Promise<Map<string, readonly string[]>> {
  const persons = new Map(entries.map(({ id, personIds }) => [id, personIds]))
  const eventIds = new Set(entries.flatMap(({ eventId }) => eventId ?? []))
  await Promise.all(
    [...eventIds].map(async (eventId) => {
      const ids = entries.filter((entry) => entry.eventId === eventId).map(({ id }) => id)
      const [meetings, participants, presence] = await Promise.all([
        meetingPlansOf(eventId, db(), ids),
        participantsOf(eventId),
        presenceOf(eventId),
      ])
      const roster = indexRoster(participants)
      for (const meeting of meetings) {
        const numbers = [...comingNumbers(resolveNumbers(meeting.scopes, roster), meeting, roster, presence)]
        persons.set(
          meeting.id,
          numbers.flatMap((number) => roster.people[number]?.personId ?? []),
        )
      }
    }),
  )
  return persons
}

type Day = {
  readonly now: Date
  readonly span: Interval
  readonly entries: readonly CalendarEntry[]
  readonly persons: ReadonlyMap<string, readonly string[]>
}

/** 领导行程: the meetings, bookings and appointments of each leader on one day. */
export async function leaderDays(actor: UserActor, day: Day): Promise<LeaderDay[]> {
  const [order, appointments] = await Promise.all([
    leaderOrderFor(actor, day.now),
    answersInUse(TODAY_PARTS).then((parts) =>
      Promise.all(parts.map((part) => part.appointments?.(actor, day.span) ?? [])),
    ),
  ])
  return (order?.leaders ?? []).slice(0, MOST_LEADERS).map(({ personId, name }) => ({
    personId,
    name,
    blocks: [
      ...day.entries.filter(({ id }) => day.persons.get(id)?.includes(personId)),
      ...appointments.flat().filter((appointment) => appointment.personId === personId),
    ]
      .map(({ id, title, from, to }) => ({ id, title, from, to }))
      .sort((a, b) => a.from - b.from),
  }))
}
