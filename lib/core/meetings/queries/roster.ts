import { type Assembly, assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { participantsOf } from "@/lib/core/people/queries/participants"
import type { Participant } from "@/lib/core/people/schema"
import { db, type Tx } from "@/lib/platform/db"
import { daySignUps } from "../rules/day-tickets"
import { type SignUp, signUpsIn, unitSignUps } from "../rules/sign-ups"

export type MeetingRoster = {
  groups: { name: string; shortName: string; kind?: string }[]
  participants: Participant[]
  signUps?: readonly SignUp[]
  /** People without any answer in the columns of sign-ups, such as those who were added by hand. */
  unaskedIds?: readonly string[]
  assembly?: Assembly
}

/** The people and groups that the words of a scope can name. Callers check permissions. */
export async function rosterOf(event: EventHead, tx: Tx = db()): Promise<MeetingRoster> {
  const eventId = event.id
  const [groups, participants] = await Promise.all([
    tx.group.findMany({
      where: { eventId },
      select: { name: true, shortName: true, kind: true },
      orderBy: [{ kind: "asc" }, { position: "asc" }],
    }),
    participantsOf(eventId, tx),
  ])
  const assembly = assemblyOf(event)
  if (!eventTraits(event).hasOpenSessions) return { groups, participants, assembly }
  const rows = await tx.participation.findMany({
    where: { eventId, tasksOnly: false, standsForId: null },
    select: { id: true, keptColumns: true },
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
  })
  const people = rows.map((row) => ({ id: row.id, keptColumns: keptColumns.parse(row.keptColumns) }))
  const signUps = [...signUpsIn(people), ...daySignUps(people, eventDays(event))]
  return {
    groups,
    participants,
    assembly,
    unaskedIds: people.filter((person) => person.keptColumns.length === 0).map(({ id }) => id),
    signUps: [...signUps, ...unitSignUps(participants.filter(({ standsForId }) => !standsForId))],
  }
}
