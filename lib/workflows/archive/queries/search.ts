import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { db } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { archiveNumber } from "../rules/numbers"
import { RETENTIONS } from "../schema"
import { eventsRunBy } from "./list"
import { archiveRulesOf } from "./stored"

export const order = 70
const MOST = 5

/** Items of the catalogues by their title or their document number. */
export async function search({ actor, query }: SearchQuestion): Promise<SearchHit[]> {
  if (query.length < 2) return []
  const items = await db().archiveItem.findMany({
    where: {
      archive: { event: eventsRunBy(actor) },
      OR: [{ title: { contains: escapeLike(query) } }, { number: { contains: escapeLike(query) } }],
    },
    omit: { bytes: true },
    orderBy: [{ year: "desc" }, { serial: "asc" }],
    take: MOST,
  })
  if (items.length === 0) return []
  const rules = await archiveRulesOf()
  return items.map((item) => ({
    kind: "archiveItem",
    key: item.id,
    text: item.title,
    aside: archiveNumber(rules, { ...item, period: RETENTIONS.find((known) => known === item.period) ?? "permanent" }),
    href: `/events/${item.eventId}/archive`,
  }))
}
