import type { Namespace } from "next-intl"
import { routedPeople } from "@/lib/core/channels/queries"
import type { Told } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import { inEveryLanguage } from "@/lib/kernel/worded"
import type { Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { type Arrangements, type Difference, differencesOf, type HeardArrangements } from "../rules/arrangements"
import type { PlanSnapshot } from "../schema"

/** An event as its people know it: by the published `plan`, whatever the draft says. */
export type PublishedReading = {
  readonly tx: Tx
  readonly event: EventHead
  readonly plan: PlanSnapshot
  readonly now: Date
}

/** What a noun arranges for the people of an event, by participation id. Its messages have the sentences and `mail.title`. */
export type Arranged = {
  readonly noun: Namespace
  readonly read: (reading: PublishedReading) => Promise<Arrangements>
  /** Finds the sentence for a group, if a difference can be told there. */
  readonly forGroup?: (present: Arrangements) => (difference: Difference) => Sentence | undefined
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
): (difference: Pick<Difference, "sentence" | "news">, locale: Locale) => string {
  const known = new Map<Sentence, Record<string, string>>()
  return ({ sentence, news }, locale) => {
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
