import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { eventFor } from "@/lib/core/events/queries/access"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { SEARCHES } from "@/lib/workflows/nouns/answers/search"
import { best } from "../rules/best"

const MOST = 5

/** What all nouns find of that which the actor may see. Ignores an event the actor may not see. */
export async function searchFor(
  actor: UserActor,
  eventId: string | null,
  query: string,
  locale: Locale = officeLocale(),
): Promise<SearchHit[]> {
  if (query === "") return []
  const access = eventId === null ? null : await eventFor(actor, eventId)
  const question: SearchQuestion = {
    actor,
    event: access?.event ?? null,
    query,
    locale,
    best: (items, nameOf, most = MOST) => {
      const keyed = items.map((item) => ({ item, searchKey: knownSearchKey(nameOf(item)) }))
      return best(keyed, query, most).map(({ item }) => item)
    },
  }
  const searches = (await answersInUse(SEARCHES)).sort((a, b) => a.order - b.order)
  return (await Promise.all(searches.map(({ search }) => search(question)))).flat()
}
