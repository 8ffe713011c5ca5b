import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import { eventsOfLink, type OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { wordsFor } from "@/lib/platform/messages"

/** The way to the holder's page in the office, which has their shifts. */
export async function linkCards(link: OpenedLink, { locale }: LinkVisit): Promise<LinkCard[]> {
  const [office] = await eventsOfLink(link, OFFICE_ID)
  return office ? [{ title: wordsFor(locale, "duty")("mine"), path: `/${office.id}` }] : []
}
