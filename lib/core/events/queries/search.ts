import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { wordsFor } from "@/lib/platform/messages"
import { isVisit } from "../schema"
import { eventTitles } from "./list"

export const order = 50

/** The actor's events, other than the one that is open. */
export async function search({ actor, event, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  const others = (await eventTitles(actor)).filter((other) => other.id !== event?.id && !isVisit(other))
  const aside = wordsFor(locale, "events")("found")
  return best(others, ({ title }) => title).map(({ id, title }) => ({
    kind: "event",
    key: id,
    text: title,
    aside,
    href: `/events/${id}`,
  }))
}
