import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { wordsFor } from "@/lib/platform/messages"
import { authorOfStandingLink, ownWaiting } from "./own"

/** A deputy's way to their motions and suggestions, with what waits there. */
export async function linkCards(link: OpenedLink, { locale, now }: LinkVisit): Promise<LinkCard[]> {
  const author = await authorOfStandingLink(link)
  if (!author) return []
  const t = wordsFor(locale, "suggestions")
  const waiting = await ownWaiting(author, now)
  const lines = (["toSign", "sentBack"] as const)
    .filter((what) => waiting[what] > 0)
    .map((what) => ({ text: t(`personLines.${what}`, { count: waiting[what] }), isWarning: true }))
  return [{ title: t("title"), path: "/suggestions", lines }]
}
