import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { officeDay } from "@/lib/core/directory/queries/today"
import { wordsFor } from "@/lib/platform/messages"
import { signerOfLink, unitOfLink } from "./access"
import { countsOf, ownHandlings } from "./own"
import { unitToDo } from "./unit-to-do"

/** The way to what a unit has been handed, or to the replies to a person's items. Nothing while there are none. */
export async function linkCards(link: OpenedLink, { locale, now }: LinkVisit): Promise<LinkCard[]> {
  const holder = (await signerOfLink(link)) ?? (await unitOfLink(link))
  const parts = holder ? await ownHandlings(holder) : []
  if (!holder || parts.length === 0) return []
  const t = wordsFor(locale, "replies")
  const page = link.personId ? "replies" : "handling"
  const toDo = link.personId === null ? await unitToDo(parts, await officeDay(now), { t, locale }) : []
  const lines = [{ text: t("link.counts", { page, ...countsOf(holder, parts) }) }]
  return [{ title: t(`link.${page}`), path: `/${page}`, lines, toDo }]
}
