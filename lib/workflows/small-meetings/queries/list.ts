import { sittingBodies } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import { pageOf } from "@/lib/core/directory/rules/paging"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import { eventFor } from "@/lib/core/events/queries/access"
import { knownEvents } from "@/lib/core/events/queries/list"
import { runByOthers } from "@/lib/core/events/queries/sharing"
import { eventsWithUnreached } from "@/lib/core/notices/queries/unreached"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadSeriesIds } from "@/lib/session/series/queries/series"
import { differsBeyondLeave } from "../rules/unsent"
import { heldBy, loadPattern, nextTitleOf } from "./numbering"
import { differsFromSent } from "./unsent"

const WITH_ROOM = { room: { select: { name: true, venue: { select: { name: true } } } } } as const

const placeOf = (room: { name: string; venue: { name: string } } | null): string =>
  room ? roomTitle({ venueName: room.venue.name, name: room.name }) : ""

export type MeetingLine = {
  id: string
  title: string
  startsAt: Date | null
  endsAt: Date | null
  place: string
  hasLink: boolean
  people: number
  state: "cancelled" | "changed" | "checking" | "sent" | "unreached" | "unsent"
  /** For the next date of a series: how many are to come. */
  dates?: number
  /** Set for a meeting that the reader cannot open: the colleagues who run it. */
  runBy?: string[]
}

/** Whether a meeting differs from its published notice in more than new apologies. */
export async function hasUnsentChange(eventId: string): Promise<boolean> {
  const [access, last] = await Promise.all([eventFor(THE_PROGRAM, eventId), latestPublished(db(), eventId)])
  if (!access || !last || last.draftRevision === access.event.draftRevision) return false
  return differsFromSent(db(), access.event, last.snapshot, await draftPlan(db(), access.event), differsBeyondLeave)
}

/** Without a `page`, all meetings are listed. `q` is a part of the title. */
type Listing = { when: "upcoming" | "past"; page?: number; q?: string; bodyId?: string; now: Date }

/** Of each series, the ids of those of these meetings that have not ended, by the id of the first. They share its line. */
async function loadFolded(found: Prisma.MeetingWhereInput, now: Date): Promise<Map<string, string[]>> {
  const where = { AND: [found, { endsAt: { gt: now }, event: { seriesDate: { isNot: null } } }] }
  const rows = await db().meeting.findMany({ where, select: { id: true, eventId: true }, orderBy: { startsAt: "asc" } })
  const seriesIds = await loadSeriesIds(
    db(),
    rows.map(({ eventId }) => eventId),
  )
  const groups = groupedBy(rows, ({ eventId }) => seriesIds.get(eventId)).values()
  return new Map(Array.from(groups, (own) => [own[0]?.id ?? "", own.map(({ id }) => id)]))
}

/** One page of the small meetings that the actor knows of: the next first, or the latest first. */
export async function meetingListPage(
  actor: UserActor,
  { when, page, q, bodyId, now }: Listing,
): Promise<{ lines: MeetingLine[]; total: number; page: number; pages: number }> {
  const event = { ...knownEvents(actor), kind: "meeting", bodyId }
  const closed = { event: { meetingStates: { some: { phase: "closed" } } } }
  const time =
    when === "past"
      ? { OR: [{ endsAt: { lte: now } }, { cancelledAt: { not: null } }, closed] }
      : { OR: [{ endsAt: { gt: now } }, { endsAt: null }], cancelledAt: null, NOT: closed }
  const found = { event, ...time, ...(q ? { title: { contains: escapeLike(q) } } : {}) }
  const series = await loadFolded(found, now)
  const where = { ...found, id: { notIn: [...series.values()].flatMap((ids) => ids.slice(1)) } }
  const { skip, take, ...paging } = pageOf(await db().meeting.count({ where }), page ?? 1)
  const rows = await db().meeting.findMany({
    where,
    include: WITH_ROOM,
    orderBy: [{ startsAt: when === "past" ? "desc" : "asc" }, { id: "asc" }],
    ...(page === undefined ? {} : { skip, take }),
  })
  const eventId = { in: rows.map((row) => row.eventId) }
  const [people, versions, unreached, running] = await Promise.all([
    db().participation.groupBy({
      by: ["eventId"],
      where: { eventId, category: { in: ["DEPUTY", "SPEAKER", "OBSERVER", "INVITED"] }, standsForId: null },
      _count: true,
    }),
    db().planVersion.findMany({ where: { eventId }, select: { eventId: true, status: true } }),
    eventsWithUnreached(eventId.in, now),
    runByOthers(actor, eventId.in),
  ])
  const changed = new Set<string>()
  for (const own of new Set(versions.map((version) => version.eventId)))
    if (when === "upcoming" && (await hasUnsentChange(own))) changed.add(own)
  const lines = rows.map(({ id, eventId: own, title, startsAt, endsAt, room, cancelledAt, ...row }): MeetingLine => {
    const has = (status: string): boolean =>
      versions.some((version) => version.eventId === own && version.status === status)
    const sent = changed.has(own) ? "changed" : unreached.has(own) ? "unreached" : "sent"
    const state = cancelledAt ? "cancelled" : has("PROPOSED") ? "checking" : has("PUBLISHED") ? sent : "unsent"
    return {
      id,
      title,
      startsAt,
      endsAt,
      place: placeOf(room),
      hasLink: canJoinOnline(row),
      people: people.find((count) => count.eventId === own)?._count ?? 0,
      state,
      runBy: running.get(own),
      dates: series.get(id)?.length,
    }
  })
  return { lines, ...paging }
}

export type Series = {
  bodyId: string
  name: string
  count: number
  latest: { id: string; title: string; startsAt: Date | null; roomId: string | null } | null
  next: { title: string; roomId: string }
}

/** The bodies that meet, with their meetings so far. A congress meets in sessions, which are events. */
export async function seriesOf(actor: UserActor): Promise<Series[]> {
  const today = await officeDay(clock.now())
  const bodies = (await sittingBodies(actor, today)).filter(({ kind }) => kind !== "congress")
  return Promise.all(
    bodies.map(async (body): Promise<Series> => {
      const { id: bodyId, settings } = body
      const name = bodies.some((other) => other !== body && other.name === body.name) ? bodyTitle(body) : body.name
      const latest = await db().meeting.findFirst({
        where: { event: { ...heldBy(bodyId), ...knownEvents(actor) } },
        orderBy: { startsAt: "desc" },
        select: { id: true, title: true, startsAt: true, roomId: true },
      })
      const pattern = latest ?? (await loadPattern(actor, body))
      const next = { title: await nextTitleOf(body, pattern.title), roomId: pattern.roomId ?? settings.roomId }
      return { bodyId, name, count: await db().event.count({ where: heldBy(bodyId) }), latest, next }
    }),
  )
}

/** What stands at the top of the page of any meeting. Null when the actor may not see it. */
export async function meetingHead(actor: UserActor, meetingId: string) {
  const row = await db().meeting.findUnique({ where: { id: meetingId }, include: WITH_ROOM })
  const access = row && (await eventFor(actor, row.eventId))
  if (!row || !access) return null
  const { title, startsAt, endsAt, chairText, cancelledAt, room } = row
  return {
    title,
    startsAt,
    endsAt,
    chairText,
    cancelled: cancelledAt !== null,
    place: placeOf(room),
    hasLink: canJoinOnline(row),
    zone: access.event.zone,
  }
}
