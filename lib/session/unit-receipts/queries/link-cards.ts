import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import { eventsOfLink, type OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { isCalledOff } from "@/lib/core/events/queries/closed"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { owedFor } from "./to-do"
import { membersOfLink } from "./units"

/** The way to a unit's receipt in each coming event, and which of them have been called off. */
export async function linkCards(link: OpenedLink, { locale, now }: LinkVisit): Promise<LinkCard[]> {
  if (link.personId !== null) return []
  const t = wordsFor(locale, "unitReceipts")
  const cards: LinkCard[] = []
  for (const event of await eventsOfLink(link)) {
    const { id, title, endsOn, zone } = event
    if (endsOn < dayOf(now, zone)) continue
    const members = await membersOfLink(link, event)
    const path = `/${id}`
    const toDo = (await owedFor(id, members, now)).map(({ what, count }) => ({
      text: `${title} · ${t(`personLines.${what}`, { count })}`,
      path,
    }))
    if (await isCalledOff(id)) cards.push({ title, lines: [{ text: t("calledOff"), isWarning: true }] })
    else if (members.length > 0) cards.push({ title, path, toDo })
  }
  return cards
}
