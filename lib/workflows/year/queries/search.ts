import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadYear } from "../policy"
import { YEAR_LIMITS } from "../schema"

export const order = 65

/** The latest lines of the plans by title. */
export async function search({ actor, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  if (!mayReadYear(actor)) return []
  const lines = await db().yearLine.findMany({
    where: { source: { notIn: ["rhythm", "calendar"] } },
    select: { id: true, title: true, year: true, span: true, day: true },
    orderBy: { day: "desc" },
    take: YEAR_LIMITS.lines,
  })
  return best(lines, ({ title }) => title).map(({ id, title, year, span, day }) => ({
    kind: "yearLine",
    key: id,
    text: title,
    aside: wordsFor(locale, "year")("planOf", { year: String(year) }),
    href: `/year?span=${span === "day" ? "month" : span}&day=${day}`,
  }))
}
