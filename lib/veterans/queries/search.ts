import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { daysWords } from "../rules/day-words"
import { keptRoll } from "./roll"

export const order = 44
/** So many of the latest rounds are searched. */
const ROUNDS = 200

/** Veterans by name, and rounds by title. Nothing else that is known of a veteran is searched. */
export async function search({ actor, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  const t = wordsFor(locale, "veterans")
  const roll = keptRoll(actor)
  const people = await db().person.findMany({
    where: { memberships: { some: { body: { roll } } } },
    select: { id: true, name: true, death: { select: { day: true } } },
  })
  const rounds = await db().round.findMany({
    where: { roll },
    select: { id: true, title: true, fromDay: true, untilDay: true },
    orderBy: { fromDay: "desc" },
    take: ROUNDS,
  })
  return [
    ...best(people, ({ name }) => name).map(({ id, name, death }) => {
      const aside = [t("title"), death && t("roll.diedOn", death)].filter(Boolean).join(" · ")
      return { kind: "veteran", key: id, text: name, aside, href: `/veterans/people/${id}` }
    }),
    ...best(rounds, ({ title }) => title).map((round) => {
      return {
        kind: "round",
        key: round.id,
        text: round.title,
        aside: daysWords(round),
        href: `/veterans/rounds/${round.id}`,
      }
    }),
  ]
}
