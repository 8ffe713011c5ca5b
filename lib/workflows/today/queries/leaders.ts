import { holdsOn } from "@/lib/core/directory/queries/bodies"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { comingNumbers } from "@/lib/core/presence/rules/meeting-lists"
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

/** The members of the 主任会议; without one, the highest ranks of an event that the actor may see. */
async function leadersOf(actor: UserActor, today: string, eventId: string | undefined) {
  const select = { personId: true, person: { select: { name: true } } }
  const members = await db().bodyMember.findMany({
    where: { body: { kind: "chairpersons", archivedAt: null, ...keptBodies(actor) }, ...holdsOn(today) },
    select,
    distinct: ["personId"],
    orderBy: [{ rank: { sort: "asc", nulls: "last" } }, { id: "asc" }],
    take: MOST_LEADERS,
  })
  if (members.length > 0 || eventId === undefined) return members
  const where = { eventId, rank: { not: null } }
  return db().participation.findMany({ where, select, orderBy: [{ rank: "asc" }, { id: "asc" }], take: MOST_LEADERS })
}

type Day = {
  readonly today: string
  readonly span: Interval
  readonly entries: readonly CalendarEntry[]
  readonly persons: ReadonlyMap<string, readonly string[]>
  /** The event whose ranks name the leaders where the directory does not. */
  readonly eventId: string | undefined
}

/** 领导行程: the meetings, bookings and appointments of each leader on one day. */
export async function leaderDays(actor: UserActor, day: Day): Promise<LeaderDay[]> {
  const [leaders, appointments] = await Promise.all([
    leadersOf(actor, day.today, day.eventId),
    answersInUse(TODAY_PARTS).then((parts) =>
      Promise.all(parts.map((part) => part.appointments?.(actor, day.span) ?? [])),
    ),
  ])
  return leaders.map(({ personId, person: { name } }) => ({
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
