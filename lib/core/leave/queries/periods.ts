import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { hasEventBegun } from "@/lib/core/events/rules/under-way"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { momentWithin } from "@/lib/core/presence/rules/dated"
import { partOf, scopeOf } from "@/lib/core/presence/rules/scope"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"

/** Approved leave from the event or a span of it, which stands or has ended with a return. */
export const DATED_LEAVE = {
  decision: "APPROVED",
  meetingId: null,
  noticeId: null,
  OR: [{ endedAt: null }, { returnedAt: { not: null } }],
} satisfies Prisma.PresenceWhereInput

type ListedPeriod = {
  readonly kind: "leave" | "listing"
  readonly id: string
  readonly name: string
  /** Null: from the beginning of the event. */
  readonly from: Date | null
  /** When the person returned, or left the list. */
  readonly until: Date | null
  /** The end of the span for which leave was asked. */
  readonly plannedEnd?: Date | null
  readonly mayReturn?: boolean
}

/** The leave that has begun, and who joined or left during the event. Empty for those who do not decide on leave. */
export async function periodsFor(
  actor: Actor,
  { event, membership }: EventAccess,
  now: Date,
  participationId?: string,
): Promise<ListedPeriod[]> {
  if (!mayDecidePresence(actor, membership) || !hasEventBegun(event, now)) return []
  const people = { eventId: event.id, id: participationId }
  const person = { select: { name: true } } as const
  const [leave, places, barred] = await Promise.all([
    db().presence.findMany({
      where: { participation: people, ...DATED_LEAVE },
      include: { participation: { select: { person, listedUntil: true } } },
      orderBy: { id: "desc" },
    }),
    db().participation.findMany({
      where: { ...people, standsForId: null, OR: [{ listedFrom: { not: null } }, { listedUntil: { not: null } }] },
      include: { person },
      orderBy: { id: "desc" },
    }),
    barredAbsences({ eventIds: [event.id] }),
  ])
  const begun = leave.filter(({ id, from }) => !barred.has(id) && (from === null || from <= now))
  return [
    ...begun.map(
      (row): ListedPeriod => ({
        kind: "leave",
        id: row.id,
        name: row.participation.person.name,
        from: row.beginsAt ?? row.from,
        until: row.returnedAt,
        plannedEnd: row.to,
        mayReturn: !row.endedAt && !row.participation.listedUntil && momentWithin(scopeOf(row), event, now) !== null,
      }),
    ),
    ...places.map(
      (row): ListedPeriod => ({
        kind: "listing",
        id: row.id,
        name: row.person.name,
        from: row.listedFrom,
        until: row.listedUntil,
      }),
    ),
  ]
}

/** Approved leave of any extent that is not over. */
export const standingLeave = (now: Date): Prisma.PresenceWhereInput => ({
  decision: "APPROVED",
  noticeId: null,
  endedAt: null,
  AND: [
    { OR: [{ to: null }, { to: { gt: now } }] },
    { OR: [{ meetingId: null }, { meeting: { OR: [{ endsAt: null }, { endsAt: { gt: now } }] } }] },
  ],
})

export type Absentee = {
  /** Of the leave. */
  readonly id: string
  readonly participationId: string
  readonly name: string
  readonly group: string
  /** Null: the whole event. */
  readonly part: ReturnType<typeof partOf>
  readonly meetingTitle: string
  /** When leave for the whole event began, if the event was under way. */
  readonly beginsAt: Date | null
  readonly substituteName: string
}

/** Those who can be recorded as back, the latest first. Empty for those who do not decide on leave. */
export async function absenteesFor(actor: Actor, eventId: string, now: Date): Promise<Absentee[]> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayDecidePresence(actor, access.membership)) return []
  const name = { select: { name: true } } as const
  const rows = await db().presence.findMany({
    where: { participation: { eventId, listedUntil: null }, ...standingLeave(now) },
    include: { participation: { select: { person: name, group: name } }, meeting: { select: { title: true } } },
    orderBy: { id: "desc" },
  })
  const barred = await barredAbsences({ eventIds: [eventId] })
  return rows
    .filter(({ id }) => !barred.has(id))
    .map((row) => ({
      ...pick(row, ["id", "participationId", "substituteName", "beginsAt"]),
      name: row.participation.person.name,
      group: row.participation.group?.name ?? "",
      part: partOf(scopeOf(row)),
      meetingTitle: row.meeting?.title ?? "",
    }))
}
