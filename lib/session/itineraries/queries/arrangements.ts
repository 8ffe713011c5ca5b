import type { Namespace } from "next-intl"
import { routedPeople } from "@/lib/core/channels/queries"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { EventState, Told } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import { inEveryLanguage } from "@/lib/kernel/worded"
import type { Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { type Arrangements, type Difference, differencesOf, type HeardArrangements } from "../rules/arrangements"
import type { GroupNews, GroupSentences } from "../rules/group-news"
import type { Summary } from "../rules/summary"
import type { PlanSnapshot } from "../schema"

/** An event as its people know it: by the published `plan`, whatever the draft says. */
export type PublishedReading = {
  readonly tx: Tx
  readonly event: EventHead
  readonly plan: PlanSnapshot
  readonly now: Date
  /** The people and their leave, if the caller has read or supposes them. */
  readonly state?: EventState
}

/** What a noun arranges for the people of an event, by participation id. Its messages have the sentences and `mail.title`. */
export type Arranged = {
  readonly noun: Namespace
  readonly read: (reading: PublishedReading) => Promise<Arrangements>
  /** It goes by the meetings that a person attends: it moves with them, and leave ends it without saying. */
  readonly followsMeetings?: boolean
  /** Words a change with its former value. */
  readonly comparison?: (was: Sentence, is: Sentence) => Sentence
  /** Gives several of one person's differences the same sentence, which is then said once. */
  readonly summarize?: (differences: Difference[], present: readonly Arrangement[]) => Difference[]
  readonly forGroup?: (news: GroupNews) => GroupSentences
  /** Its part of a first notice for several people. */
  readonly overview?: (present: Arrangements, plan: PlanSnapshot) => Summary
}

/** Adds to each change the sentence that names its former value, if the noun has one. */
export function withComparisons({ comparison }: Arranged, all: Map<string, Difference[]>): Map<string, Difference[]> {
  if (!comparison) return all
  const compared = (found: Difference): Difference =>
    found.news === "changed" && found.was
      ? { ...found, comparison: comparison(found.was.sentence, found.sentence) }
      : found
  return new Map(Array.from(all, ([id, own]) => [id, own.map(compared)]))
}

/** A noun whose facts need no published plan, such as cars. Its messages have the sentences and `mail.title`. */
export type FactSource = {
  readonly noun: Namespace
  /** How the present facts differ from what people heard, by participation id. */
  readonly compare: (
    reading: Omit<PublishedReading, "plan">,
    heard: HeardArrangements,
  ) => Promise<Map<string, Difference[]>>
}

/** Words the differences of a noun. Thousands are told the same, so each sentence is worded once. */
export function differenceWords(
  noun: Namespace,
  zone: Zone,
): (difference: Pick<Difference, "sentence" | "news" | "comparison">, locale: Locale) => string {
  const known = new Map<Sentence, Record<string, string>>()
  return (difference, locale) => {
    const { news } = difference
    const sentence = difference.comparison ?? difference.sentence
    const texts = known.get(sentence) ?? {}
    known.set(sentence, texts)
    const values = { ...sentence.values, news }
    const text =
      texts[locale + news] ?? sentenceText(wordsFor(locale, noun), { key: sentence.key, values }, { locale, zone })
    texts[locale + news] = text
    return text
  }
}

/** The differences of a noun as lines that wait for a version, with what each person had heard. */
export function linesOfDifferences(
  noun: Namespace,
  zone: Zone,
  differences: ReadonlyMap<string, readonly Difference[]>,
): Told[] {
  const lineOf = differenceWords(noun, zone)
  return [...differences].flatMap(([id, own]) =>
    own.map((difference) => ({
      id,
      about: difference.key,
      part: noun,
      heard: difference.was,
      words: inEveryLanguage((locale) => lineOf(difference, locale)),
    })),
  )
}

/**
 * Who is told of a change, and what. Somebody whom the published plan does not list hears everything with their first notice.
 * Callers check permissions.
 */
export async function differencesToTell(
  { tx, event, plan }: PublishedReading,
  before: Arrangements,
  after: Arrangements,
): Promise<Map<string, Difference[]>> {
  const differences = differencesOf(before, after)
  const ids = plan.people.map(({ id }) => id).filter((id) => differences.has(id))
  const people = ids.length > 0 ? (await routedPeople(tx, event.id, ids)).people : []
  return new Map(people.map(({ id }) => [id, differences.get(id) ?? []]))
}
