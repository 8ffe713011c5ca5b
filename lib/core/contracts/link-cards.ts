import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import type { Locale } from "@/lib/kernel/locale"

/** `isWarning`: the holder has to act on it, or to beware of it. */
type LinkCardLine = { readonly text: string; readonly isWarning?: boolean }

/** Something on the page of a standing link, in the reader's language. */
export type LinkCard = {
  readonly title: string
  /** What follows the address of the link: "/cars". A card without it only informs. */
  readonly path?: string
  readonly lines?: readonly LinkCardLine[]
}

export type LinkVisit = { readonly locale: Locale; readonly now: Date }

/** A noun decides itself what a link may open, and gives no card for anything else. */
export type LinkCards = { readonly linkCards: (link: OpenedLink, visit: LinkVisit) => Promise<readonly LinkCard[]> }
