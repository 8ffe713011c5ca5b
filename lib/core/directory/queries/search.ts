import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { bodyKindKey } from "../rules/body-kinds"
import { shownBodies } from "./bodies"
import { findPersons } from "./people"

export const order = 45
const MOST = 5

/** The actor's bodies, and people of the directory. Those on the list of the open event are found there. */
export async function search({ actor, event, query, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  const t = wordsFor(locale, "directory")
  const [found, bodies] = await Promise.all([findPersons(actor, query, MOST), shownBodies(actor)])
  const listed = await db().participation.findMany({
    where: { eventId: event?.id ?? "", ...ON_LIST, personId: { in: found.map(({ personId }) => personId) } },
    select: { personId: true },
  })
  const people = found.filter(({ personId, near }) => !near && !listed.some((place) => place.personId === personId))
  return [
    ...people.map(({ personId, name, unit }) => {
      const aside = [t("title"), unit].filter(Boolean).join(" · ")
      return { kind: "contact", key: personId, text: name, aside, href: `/directory/people/${personId}` }
    }),
    ...best(bodies, ({ name }) => name).map(({ id, name, kind }) => {
      return { kind: "body", key: id, text: name, aside: t(bodyKindKey(kind)), href: `/directory/bodies/${id}` }
    }),
  ]
}
