import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { wordsFor } from "@/lib/platform/messages"
import { isDeputy } from "./deputies"

/** A deputy's way to their own record. */
export async function linkCards({ personId }: OpenedLink, { locale }: LinkVisit): Promise<LinkCard[]> {
  const hasRecord = personId !== null && (await isDeputy({ id: personId }))
  return hasRecord ? [{ title: wordsFor(locale, "deputyRecord")("own.title"), path: "/record" }] : []
}
