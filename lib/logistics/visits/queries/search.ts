import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { db } from "@/lib/platform/db"
import { mayReadVisits } from "../policy"
import { daysText } from "../rules/words"
import { SIDES } from "../schema"

export const order = 55

/** So many of the latest visits are searched. */
const SEARCHED = 500

/** The actor's visits, by their title, by who comes, or by the name of a guest. */
export async function search({ actor, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  if (!mayReadVisits(actor)) return []
  const guests = { where: { category: SIDES.guest }, select: { person: { select: { name: true } } } }
  const visits = await db().visit.findMany({
    where: { event: visibleEvents(actor) },
    select: {
      unit: true,
      event: { select: { id: true, title: true, startsOn: true, endsOn: true, participations: guests } },
    },
    orderBy: { event: { startsOn: "desc" } },
    take: SEARCHED,
  })
  const names = visits.flatMap(({ unit, event }) =>
    [event.title, unit, ...event.participations.map(({ person }) => person.name)].map((name) => ({ name, event })),
  )
  const found = new Set(best(names, ({ name }) => name).map(({ event }) => event))
  return [...found].map((event) => ({
    kind: "visit",
    key: event.id,
    text: event.title,
    aside: daysText(event, locale),
    href: `/visits/${event.id}`,
  }))
}
