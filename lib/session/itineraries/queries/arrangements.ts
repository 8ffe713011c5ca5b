import type { Namespace } from "next-intl"
import { routedPeople } from "@/lib/core/channels/queries"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { EventState, Told } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData, type Sentence, sentenceText } from "@/lib/kernel/sentence"
import { inEveryLanguage } from "@/lib/kernel/worded"
import type { Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import {
  type Arrangements,
  type Difference,
  differencesOf,
  type HeardArrangements,
  newsIn,
} from "../rules/arrangements"
import type { GroupNews, GroupSentences } from "../rules/group-news"
import type { Summary } from "../rules/summary"
import type { PlanSnapshot } from "../schema"

/** An event as its people know it: by the published `plan`, if it has one, whatever the draft says. */
export type ScheduleReading = {
  readonly tx: Tx
  readonly event: EventHead
  readonly plan?: PlanSnapshot
  readonly now: Date
  /** The people and their leave, if the caller has read or supposes them. */
  readonly state?: EventState
  /** Participation ids. The work must not grow with the event, and what is returned for others may be incomplete. */
  readonly only?: readonly string[]
}
export type PublishedReading = ScheduleReading & { readonly plan: PlanSnapshot }

type Read = (reading: ScheduleReading, keys?: ReadonlySet<string>) => Promise<Arrangements>

type Source =
  | {
      /** What each person has now, by participation id. With `keys`, other arrangements may be left out. */
      readonly read: Read
    }
  | {
      /** How that differs from what they heard, for a noun whose news depends on why something is gone. */
      readonly compare: (reading: ScheduleReading, heard: HeardArrangements) => Promise<Map<string, Difference[]>>
      /** What the pages of the people in `only` show. */
      readonly read?: Read
    }

/** What a noun adds to people's schedules. Its messages have the sentences and `mail.title`. */
export type SchedulePart = Source & {
  readonly noun: Namespace
  /**
   * For a part that personal pages show: a SELECT whose rows change whenever the part of the participation `place` in the event `e`
   * may have. Without a row, the part is not read. It runs at every request, so select few rows, by an index.
   */
  readonly stamp?: (now: Date) => Prisma.Sql
  /** What pages show of a part that belongs to the person, whatever the event. They need be on no list. */
  readonly readOfPerson?: (tx: Tx, personId: string, now: Date) => Promise<readonly Arrangement[]>
  /** Its arrangements have a `calendarEntry`. */
  readonly isInCalendar?: boolean
  /** The kind of its messages, if that is not the noun. */
  readonly messageKind?: string
  /** A first notice names it, so only the people of the published plan are told of a change. */
  readonly isInFirstNotice?: boolean
  /** It goes by the meetings that a person attends: it moves with them, and leave ends it without saying. */
  readonly followsMeetings?: boolean
  /** It goes by a person's entry on the published list, so each version compares it. */
  readonly followsList?: boolean
  /** Words a change with its former value, if that is worth naming. */
  readonly comparison?: (was: Sentence, is: Sentence) => Sentence | undefined
  /** Rewords one person's differences. A sentence that several of them get is said once. */
  readonly summarize?: (differences: Difference[], present: readonly Arrangement[]) => Difference[]
  readonly forGroup?: (news: GroupNews) => GroupSentences
  /** Its part of a first notice for several people. */
  readonly overview?: (present: Arrangements, plan: PlanSnapshot) => Summary
}
export type ReadablePart = Extract<SchedulePart, { readonly read: unknown }>

/** Adds to each change the sentence that names its former value, if the noun has one. */
export function withComparisons(
  { comparison }: SchedulePart,
  all: Map<string, Difference[]>,
): Map<string, Difference[]> {
  if (!comparison) return all
  const compared = (found: Difference): Difference =>
    found.news === "changed" && found.was
      ? { ...found, comparison: comparison(found.was.sentence, found.sentence) }
      : found
  return new Map(Array.from(all, ([id, own]) => [id, own.map(compared)]))
}

/** The title of a message that has only these differences of a noun. */
export const wordTitle = (noun: Namespace, differences: readonly Difference[] | undefined, locale: Locale): string =>
  messageOfData(wordsFor(locale, noun), differences?.[0]?.titleKey ?? "mail.title", { news: newsIn(differences) })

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
 * Who is told of a change, and what. Where there is a published plan, somebody whom it does not list hears everything with their first notice.
 * Callers check permissions.
 */
export async function differencesToTell(
  { tx, event, plan }: ScheduleReading,
  before: Arrangements,
  after: Arrangements,
): Promise<Map<string, Difference[]>> {
  const differences = differencesOf(before, after)
  const ids = plan?.people.map(({ id }) => id).filter((id) => differences.has(id)) ?? [...differences.keys()]
  const people = ids.length > 0 ? (await routedPeople(tx, event.id, ids)).people : []
  return new Map(people.map(({ id }) => [id, differences.get(id) ?? []]))
}
