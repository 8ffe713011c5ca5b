import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { visibleEvents } from "@/lib/core/events/queries/list"
import type { UserActor } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { follows } from "../rules/series"
import { lessonsOf, type Moment } from "./lessons"
import { IN_SERIES, uncarriedLessons } from "./uncarried"
import { waivedFindings } from "./waived"

/** So many coming events are offered. */
const OFFERED = 30

/** The page of an event's lessons, for those who run it. `targets`: coming events, the next of its series first. `earlier`: what it can take over. */
export async function lessonPageData(actor: UserActor, eventId: string, when: Moment) {
  const access = await eventFor(actor, eventId)
  if (!access || access.event.kind === "office" || !mayRunEvent(actor, access.membership)) return null
  const { event } = access
  const today = dayOf(when.now, event.zone)
  const coming = { id: { not: eventId }, archivedAt: null, endsOn: { gte: today }, startsOn: { gte: event.startsOn } }
  const [lessons, own, later, uncarried] = await Promise.all([
    lessonsOf(event, when, await waivedFindings(event, when.locale)),
    db().event.findUniqueOrThrow({ where: { id: eventId }, select: IN_SERIES }),
    db().event.findMany({
      where: {
        ...coming,
        ...visibleEvents(actor),
        OR: [{ kind: "event" }, { meetings: { some: { cancelledAt: null } } }],
      },
      select: IN_SERIES,
      orderBy: { startsOn: "asc" },
    }),
    uncarriedLessons(actor),
  ])
  const next = later.filter((other) => follows(other, own))
  const targets = [...next, ...later.filter((other) => !next.includes(other))].slice(0, OFFERED)
  return {
    event,
    lessons,
    targets: targets.map(({ id, title }) => ({ id, name: title })),
    nextId: next[0]?.id ?? "",
    earlier: event.endsOn < today ? [] : uncarried.filter((other) => follows(own, other)),
  }
}
