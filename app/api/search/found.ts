import {
  EVENT_ACTIONS,
  EVENT_PAGES,
  eventActionsOf,
  eventPagesOf,
  OFFICE_PAGES,
  officePagesOf,
} from "@/components/shell/pages"
import type { FoundLink } from "@/components/shell/search-dialog"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { areasOff } from "@/lib/core/office/queries/areas"
import { findListed } from "@/lib/core/people/queries/search"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { searchFor } from "@/lib/workflows/search/queries/search"
import { best } from "@/lib/workflows/search/rules/best"
import { happenedIn } from "@/lib/workflows/search/rules/happened"
import type { SearchInput } from "@/lib/workflows/search/schema"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"

const PAGES = 6

/** All search results. Pages and actions come last, because names are searched most. */
export async function foundLinks(
  actor: UserActor,
  { q, event: eventId, only }: SearchInput,
  locale: Locale,
): Promise<FoundLink[]> {
  const access = eventId === null ? null : await eventFor(actor, eventId)
  const t = wordsFor(locale, "shell")
  const off = await areasOff()
  const base = access ? `/events/${access.event.id}` : ""
  if (only === "people")
    return (access ? await findListed(access.event, q) : []).map(({ id, name, unit = "", near }) => {
      // A link for the search, and a candidate for a picker.
      return { key: id, text: name, aside: unit, href: `${base}/people/${id}`, id, name, unit, near }
    })
  const page = (key: string, name: string, kind: "page" | "action", href: string) => ({
    key: `${kind} ${key}`,
    text: name,
    aside: t(`find.kinds.${kind}`),
    href,
    searchKey: knownSearchKey(name),
  })
  const pages = [
    ...(access
      ? [
          ...eventPagesOf(actor, access.membership, off, assemblyOf(access.event)).map((key) =>
            page(key, t(`nav.${key}`), "page", `${base}${EVENT_PAGES[key].path}`),
          ),
          ...eventActionsOf(actor, access.membership).map((key) =>
            page(key, t(`actions.${key}`), "action", `${base}${EVENT_ACTIONS[key].path}`),
          ),
        ]
      : []),
    ...officePagesOf(actor, off).map((key) => page(key, t(`nav.${key}`), "page", OFFICE_PAGES[key].path)),
    ...(mayHoldMeetings(actor)
      ? [page("quickChart", wordsFor(locale, "smallMeetings")("quick.title"), "action", "/meetings/chart")]
      : []),
  ]
  const happened = access && mayRunEvent(actor, access.membership) ? happenedIn(q) : null
  if (access && happened) {
    const { name, what } = happened
    const desk = wordsFor(locale, "lateChange")
    return (await searchFor(actor, eventId, name, locale))
      .filter((hit) => hit.kind === "person")
      .map(({ key, text, aside }) => ({
        key,
        text: desk("record.title", { name: text, what: desk(`whats.${what}`) }),
        aside,
        href: `${base}/change?${new URLSearchParams({ what, who: key })}`,
      }))
  }
  const hits = await searchFor(actor, eventId, q, locale)
  const found = [...hits, ...best(pages, q, PAGES)]
  return found.map(({ key, text, aside, href }) => ({ key, text, aside, href }))
}
