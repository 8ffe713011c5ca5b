import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { wordsFor } from "@/lib/platform/messages"
import { carsInUse } from "./own"

/** The way to a person's rides, in an office that has cars. */
export async function linkCards({ personId }: OpenedLink, { locale }: LinkVisit): Promise<LinkCard[]> {
  const mayAsk = personId !== null && (await carsInUse())
  return mayAsk ? [{ title: wordsFor(locale, "cars")("own.title"), path: "/cars" }] : []
}
