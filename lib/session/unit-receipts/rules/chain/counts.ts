import type { Preview } from "@/lib/core/imports/schema/preview"

type ChainCounts = Record<"attend" | "leave" | "substitute" | "knows" | "waiting" | "error", number>

/** How many writers of a chain give each answer, whether or not it is already recorded, and how many entries are not read yet. */
export function chainCounts({ tables, counts }: Pick<Preview, "tables" | "counts">): ChainCounts {
  const answers = tables
    .flatMap(({ rows }) => rows)
    .filter(({ status }) => status === "create" || status === "update" || status === "unchanged")
    .map(({ further }) => further?.answer?.[0])
  const countOf = (value: string): number =>
    answers.filter((shown) => typeof shown === "object" && "word" in shown && shown.word.endsWith(`.${value}`)).length
  return {
    attend: countOf("ATTEND") + countOf("online") + countOf("inPerson"),
    leave: countOf("LEAVE"),
    substitute: countOf("SUBSTITUTE"),
    knows: countOf("knows"),
    waiting: counts.waiting,
    error: counts.error,
  }
}
