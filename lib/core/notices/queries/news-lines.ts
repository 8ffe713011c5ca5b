import { subDays } from "date-fns"
import { z } from "zod"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { stillToSay, withoutPast } from "../rules/by-hand"
import { handWords } from "../schema/by-hand"
import { IS_DERIVED, isNews } from "./by-hand"

/** The home has rows of their own for these. */
const SHOWN_OTHERWISE = ["notice", "reminder", "decision", "links", "task", "problem", "follow-up"]
/** SQL condition: the home says message `m`. A task that is lost has no row of its own there. */
export const IS_SAID_ON_HOME = Prisma.sql`(m.kind <> ALL(${SHOWN_OTHERWISE}) OR m.kind = 'task' AND ${IS_DERIVED})`
/** Sentences in one row. */
const MOST = 3

export const news = z.array(
  z.object({
    kind: z.string(),
    round: z.string(),
    seenAt: z.string().nullable(),
    words: handWords.nullable(),
    isNew: z.boolean(),
  }),
)

/** SQL: the recent messages by hand to `place`, as JSON. One is new until it is put away, or for a day after the home has first shown it. */
export const newsRows = (now: Date): Prisma.Sql => Prisma.sql`(
  SELECT coalesce(json_agg(json_build_object('kind', kind, 'words', CASE WHEN ${IS_SAID_ON_HOME} THEN words END,
    'round', round, 'seenAt', CASE WHEN ${IS_SAID_ON_HOME} THEN "toldAt" END,
    'isNew', "toldAt" IS NULL OR how = 'page' AND "toldAt" > ${subDays(now, 1)}) ORDER BY "createdAt", key), '[]')
  FROM "HandMessage" m WHERE "participationId" = place.id AND ${isNews(now)})`

/** The home's row for these sentences, if there are any. */
export function newsRow(title: string, sentences: readonly string[]): PersonLine[] {
  if (sentences.length === 0) return []
  const values = { title, text: sentences.slice(0, MOST).join("\n"), more: Math.max(0, sentences.length - MOST) }
  return [{ at: 0, section: "toDo", urgency: "now", isNews: true, sentence: { key: "personLines.news", values } }]
}

/** The stored messages, such as a request to swap shifts, for somebody whom nothing else has told. One row for each kind. */
export function newsLines(found: z.output<typeof news>, now: number): PersonLine[] {
  const messages = found.flatMap(({ words, ...message }) =>
    words && !words.isDerived ? { ...message, words: withoutPast(words, now) } : [],
  )
  return [...groupedBy(messages, ({ kind }) => kind).values()].flatMap((own): PersonLine[] => {
    const sentences = stillToSay(own.map(({ words }) => words))
    const left = sentences
      .flatMap((some, at) => (own[at]?.isNew ? [some] : []))
      .reverse()
      .flat()
    const title = own.findLast(({ isNew }) => isNew)?.words.title
    return title ? newsRow(title, left) : []
  })
}
