import type { CurrentEvent } from "@/lib/core/contracts/waiting"
import type { UserActor } from "@/lib/kernel/actor"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { closedIn } from "./closed"
import { visibleEvents } from "./list"

/** For so many days after its end, things can still wait in an event that was not archived. */
const DAYS_AFTER_END = 60

/** The actor's events that are to come, under way or lately over, soonest first. */
export async function currentEvents(actor: UserActor, now: Date): Promise<CurrentEvent[]> {
  const rows = await db().event.findMany({
    where: { archivedAt: null, endsOn: { gte: dayAfter(dayOf(now, "UTC"), -DAYS_AFTER_END) }, ...visibleEvents(actor) },
    select: {
      id: true,
      shortTitle: true,
      startsOn: true,
      endsOn: true,
      zone: true,
      members: { where: { userId: actor.id }, select: { areas: true } },
    },
    orderBy: [{ startsOn: "asc" }, { id: "asc" }],
  })
  const closedOf = await closedIn(rows.map(({ id }) => id))
  return rows.map(({ members, ...event }) => {
    const today = dayOf(now, event.zone)
    const lastDay = event.startsOn > today ? dayAfter(event.startsOn, -1) : today
    const due = instantOf(lastDay, "23:59", event.zone) ?? now
    return { ...event, ...closedOf(event.id), membership: members[0] ?? null, due }
  })
}

/** The ids of the events that `may` allows. */
export const idsWhere = (events: ReadonlyMap<string, CurrentEvent>, may: (event: CurrentEvent) => boolean): string[] =>
  [...events.values()].filter(may).map(({ id }) => id)

/** Whether an event is still to come or under way. */
export const goesOn = ({ endsOn, zone, isAdjourned }: CurrentEvent, now: Date): boolean =>
  !isAdjourned && endsOn >= dayOf(now, zone)

/** The event of a row that was selected by the ids of these events. */
export function eventIn(events: ReadonlyMap<string, CurrentEvent>, eventId: string): CurrentEvent {
  const event = events.get(eventId)
  if (!event) throw new Error(`event ${eventId} was not asked for`)
  return event
}
