import type { Assembly } from "@/lib/core/events/rules/assembly"
import type { Membership } from "@/lib/core/events/schema"
import type { AreasOff } from "@/lib/core/office/schema/areas"
import type { UserActor } from "@/lib/kernel/actor"
import {
  EVENT_PAGES,
  type EventPage,
  entryOfPage,
  eventPagesOf,
  type MenuEntry,
  OFFICE_PAGES,
  type OfficePage,
  officePagesOf,
} from "./pages"

/** A page of the menu that is shown. */
export type MenuPage = { key: EventPage | OfficePage; entry: MenuEntry; href: string }

export const officeMenuOf = (actor: UserActor, off?: AreasOff): MenuPage[] =>
  officePagesOf(actor, off).map((key) => ({ key, entry: OFFICE_PAGES[key].entry, href: OFFICE_PAGES[key].path }))

export const eventMenuOf = (
  actor: UserActor,
  eventId: string,
  membership: Membership,
  off?: AreasOff,
  assembly?: Assembly,
): MenuPage[] =>
  eventPagesOf(actor, membership, off, assembly).map((key) => ({
    key,
    entry: entryOfPage(key, assembly) ?? "overview",
    href: `/events/${eventId}${EVENT_PAGES[key].path}`,
  }))

/** The page that an address belongs to: of those that it begins with, the longest. The overview has no pages below it. */
export const pageAt = (pages: readonly MenuPage[], path: string): MenuPage | undefined =>
  pages
    .filter(({ key, href }) => path === href || (key !== "overview" && path.startsWith(`${href}/`)))
    .sort((a, b) => b.href.length - a.href.length)[0]
