import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { wordsFor } from "@/lib/platform/messages"
import { holderOfLink, ownCount } from "./own"

/** The way to the holder's follow-up items, once they have had one. */
export async function linkCards(link: OpenedLink, { locale }: LinkVisit): Promise<LinkCard[]> {
  const count = await ownCount(await holderOfLink(link))
  if (count === null) return []
  return [{ title: wordsFor(locale, "followUp")("personLines.followUp", { count }), path: "/follow-up" }]
}
