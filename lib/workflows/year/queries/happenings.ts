import { visibleEvents } from "@/lib/core/events/queries/list"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { latestTermId } from "@/lib/core/events/rules/terms"
import { mayChangeState } from "@/lib/core/meeting-state/policy"
import { isSitting, phaseAt } from "@/lib/core/meeting-state/rules"
import { MEETING_PHASES } from "@/lib/core/meeting-state/schema"
import { meetingsWithArrivals } from "@/lib/day/attendance/queries/log"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { keptRoll } from "@/lib/veterans/queries/roll"
import type { EventFact, Happenings } from "../rules/standing"
import type { Line } from "../schema"

/**
 * Meetings and sessions, oldest first. One has been held when all its meetings are over and one of them was begun, closed or had an
 * arrival, and a session only if it was published.
 */
export async function eventFacts(
  tx: Tx,
  actor: Actor,
  filter: Prisma.EventWhereInput,
  now: Date,
): Promise<EventFact[]> {
  const where = { AND: [filter, { kind: { in: ["event", "meeting"] } }] }
  const [rows, visible] = await Promise.all([
    tx.event.findMany({
      where,
      select: {
        id: true,
        title: true,
        kind: true,
        bodyId: true,
        body: { select: { kind: true } },
        archivedAt: true,
        members: { where: { userId: actor.kind === "user" ? actor.id : "" }, select: { areas: true } },
        startsOn: true,
        endsOn: true,
        meetings: {
          select: { id: true, startsAt: true, endsAt: true, cancelledAt: true, agenda: { select: { title: true } } },
          orderBy: { endsAt: "asc" },
        },
        meetingStates: { select: { meetingId: true, phase: true } },
        versions: { where: { status: "PUBLISHED" }, select: { id: true }, take: 1 },
      },
      orderBy: [{ startsOn: "asc" }, { id: "asc" }],
    }),
    tx.event.findMany({ where: { AND: [where, visibleEvents(actor)] }, select: { id: true } }),
  ])
  const terms = await loadTerms(tx)
  const attended = await meetingsWithArrivals(
    rows.flatMap(({ meetings }) => meetings.map(({ id }) => id)),
    tx,
  )
  return rows.map(({ id, title, kind, bodyId, startsOn, endsOn, meetings, meetingStates, versions, ...row }) => {
    const isSession = kind === "event"
    const announced = versions.length > 0
    const live = meetings.filter(({ cancelledAt }) => cancelledAt === null)
    const timed = live.flatMap(({ id: own, startsAt, endsAt }) => {
      const recorded = meetingStates.find(({ meetingId }) => meetingId === own)?.phase
      const phase = MEETING_PHASES.find((known) => known === recorded) ?? "notBegun"
      const time = startsAt && endsAt && { from: toMinutes(startsAt), to: toMinutes(endsAt) }
      const isShown = phase === "closed" || isSitting(phase) || attended.has(own)
      return time ? { id: own, isShown, isOver: phaseAt({ phase }, time, now.getTime()).phase === "closed" } : []
    })
    const isOver = timed.every((meeting) => meeting.isOver) && (announced || !isSession)
    const wasHeld = isOver && timed.some(({ isShown }) => isShown)
    const mayClose = row.archivedAt === null && mayChangeState(actor, row.members[0] ?? null)
    const isSeen = visible.some((event) => event.id === id)
    const href = isSession ? `/events/${id}` : `/meetings/${meetings[0]?.id}`
    return {
      id,
      what: "event",
      name: title,
      title: isSeen ? title : "",
      href: isSeen ? href : "",
      day: startsOn,
      lastDay: endsOn,
      state: live.length === 0 && (meetings.length > 0 || !isSession) ? "calledOff" : wasHeld ? "done" : "arranged",
      announced,
      toClose: isOver && !wasHeld && mayClose ? timed.at(-1)?.id : undefined,
      isSession,
      bodyId: latestTermId(terms, bodyId ?? ""),
      bodyKind: row.body?.kind ?? "",
      agenda: live.flatMap(({ agenda }) => agenda.map((item) => item.title)),
    }
  })
}

export const inYears = (first: number, last = first) => ({ gte: `${first}-01-01`, lte: `${last}-12-31` })

/** Everything that may tick off the lines of a year. */
export async function happeningsOf(
  tx: Tx,
  actor: Actor,
  year: number,
  lines: readonly Line[],
  now: Date,
): Promise<Omit<Happenings, "today">> {
  const titles = lines.map(({ title }) => title)
  const onAgenda = lines
    .filter(({ kind, bodyId }) => kind === "topic" && bodyId === "")
    .map(({ title }) => ({ meetings: { some: { agenda: { some: { title: { contains: escapeLike(title) } } } } } }))
  const mayFit = {
    startsOn: inYears(year),
    OR: [{ kind: "event" }, { bodyId: { not: null } }, { title: { in: titles } }, ...onAgenda],
  }
  const [events, rounds, keeps, items] = await Promise.all([
    eventFacts(tx, actor, { OR: [mayFit, { id: { in: lines.map(({ madeEventId }) => madeEventId) } }] }, now),
    tx.round.findMany({
      where: {
        OR: [
          { fromDay: inYears(year), title: { in: titles } },
          { id: { in: lines.map(({ madeRoundId }) => madeRoundId) } },
        ],
      },
      select: { id: true, title: true, fromDay: true, closedAt: true },
    }),
    tx.veteranRoll.count({ where: keptRoll(actor) }),
    tx.followUpItem.findMany({
      where: { sourceKind: "plan", sourceId: { in: lines.map(({ id }) => id) } },
      select: { id: true, sourceId: true, title: true, due: true, state: true },
      orderBy: { createdAt: "asc" },
    }),
  ])
  return {
    events,
    rounds: rounds.map(({ id, title, fromDay: day, closedAt }) => ({
      id,
      what: "round",
      name: title,
      title: keeps > 0 ? title : "",
      href: keeps > 0 ? `/veterans/rounds/${id}` : "",
      day,
      state: closedAt ? "done" : "arranged",
    })),
    items: items.map(({ id, sourceId: lineId, title, due: day, state }) => ({
      id,
      what: "item",
      lineId,
      title,
      href: itemPath(id),
      day,
      state: state === "closed" ? "done" : state === "withdrawn" ? "calledOff" : "arranged",
    })),
  }
}
