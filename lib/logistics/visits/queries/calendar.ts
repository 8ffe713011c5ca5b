import type { OfficeCalendar, OfficeEntry } from "@/lib/core/contracts/calendar"
import { maySeeEvent } from "@/lib/core/events/policy"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { mayReadVisits } from "../policy"

/** The programmes of visits. Like a small meeting they are known to the whole office; only members read who takes part. */
export const calendar: OfficeCalendar = async (actor, { from, to }) => {
  if (!mayReadVisits(actor)) return []
  const stops = await db().visitStop.findMany({
    where: {
      startsAt: { lt: fromMinutes(to) },
      endsAt: { gt: fromMinutes(from) },
      event: { visit: { cancelledAt: null } },
    },
    include: {
      attendees: {
        select: { participation: { select: { personId: true, person: { select: { name: true } } } } },
        orderBy: { participation: { listNumber: "asc" } },
      },
      event: {
        select: {
          shortTitle: true,
          visit: { select: { handlerName: true } },
          visitApproval: { select: { state: true } },
          members: { where: { userId: actor.id }, select: { areas: true } },
        },
      },
    },
    orderBy: [{ startsAt: "asc" }, { id: "asc" }],
  })
  return stops.map(({ id, eventId, title, place, startsAt, endsAt, sittingId, attendees, event }): OfficeEntry => {
    const mayOpen = maySeeEvent(actor, event.members[0] ?? null)
    const people = attendees.map(({ participation: { personId, person } }) => ({ personId, name: person.name }))
    return {
      id,
      title: `${event.shortTitle} · ${title}`,
      place,
      from: toMinutes(startsAt),
      to: toMinutes(endsAt),
      people: mayOpen ? people : [],
      leaderName: event.visit?.handlerName ?? "",
      requested: event.visitApproval?.state !== "approved",
      isMeal: sittingId !== null,
      href: mayOpen ? `/visits/${eventId}` : "/rooms/week-list",
    }
  })
}
