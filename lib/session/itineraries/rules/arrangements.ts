import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import type { Sentence } from "@/lib/kernel/sentence"

/** Whether news of what begins at this minute is urgent, and so is told also in quiet hours. */
export const beginsSoon = (at: number, now: Date): boolean => at < toMinutes(now) + 8 * 60

/** By person. */
export type Arrangements = ReadonlyMap<string, readonly Arrangement[]>

/** What somebody heard of an arrangement. `isUncertain`: they may have heard another value instead. */
export type HeardArrangement = Arrangement & { readonly isUncertain?: boolean }

/** What holds now, or else what is lost. `at`: the earlier of the old and the new time. */
export type Difference = Arrangement & {
  readonly news: "given" | "changed" | "lost"
  readonly was?: HeardArrangement
  /** The person's own lists do not show this change, so their home has to say it. */
  readonly isUnlisted?: boolean
  /** Replaces the sentence for somebody who has certainly heard `was`. */
  readonly comparison?: Sentence
  /** A sentence that tells it in a group without naming anybody, and is true for all who read it there. */
  readonly forGroup?: Sentence
  /** What is left to say if a group is told of the same arrangement. */
  readonly besideGroup?: Sentence
  /** What somebody believes who has read only that group's text. */
  readonly heardInGroup?: Arrangement
}

/** What people heard last of the arrangements that have changed since, by person and key. Null: nothing. */
export type HeardArrangements = ReadonlyMap<string, ReadonlyMap<string, HeardArrangement | null>>

/** Gives each arrangement to its people. */
export function byPerson(shared: Iterable<readonly [Arrangement, Iterable<string>]>): Arrangements {
  const found = new Map<string, Arrangement[]>()
  for (const [arrangement, ids] of shared)
    for (const id of new Set(ids)) {
      const own = found.get(id)
      if (own) own.push(arrangement)
      else found.set(id, [arrangement])
    }
  return found
}

function saysSame(
  { sentence, minorValues = [] }: Arrangement,
  { sentence: other, minorValues: otherMinor = [] }: Arrangement,
): boolean {
  const agrees = (name: string): boolean =>
    minorValues.includes(name) || otherMinor.includes(name) || isSame(sentence.values[name], other.values[name])
  return (
    sentence.key === other.key && Object.keys(sentence.values).every(agrees) && Object.keys(other.values).every(agrees)
  )
}

const isTold = ({ isSilent }: Arrangement): boolean => !isSilent

export const withoutSilent = (all: Arrangements): Arrangements =>
  new Map(Array.from(all, ([id, own]) => [id, own.filter(isTold)]))

/** Differences are stored, so they have only what a message needs. */
const asTold = ({ line: _line, calendarEntry: _entry, isSilent: _isSilent, ...rest }: Arrangement): Arrangement => rest

function missingFrom(others: readonly Arrangement[], own: readonly Arrangement[]): Arrangement[] {
  const tells = (item: Arrangement, other: Arrangement): boolean =>
    isTold(other) && (other.key === item.key || other.at === item.at) && saysSame(item, other)
  return own.filter((item) => isTold(item) && !others.some((other) => tells(item, other))).map(asTold)
}

const appliesAmong = (all: readonly Arrangement[] | undefined, { detailOf }: Arrangement): boolean =>
  !detailOf || (all ?? []).some(({ key }) => key === detailOf)

function between(before: readonly Arrangement[], after: readonly Arrangement[]): Difference[] {
  const gone = missingFrom(after, before)
  const fresh = missingFrom(before, after).map((arrangement): Difference => {
    const old = gone.find(({ key }) => key === arrangement.key)
    return {
      ...arrangement,
      at: Math.min(arrangement.at, old?.at ?? Infinity),
      was: old,
      news: old ? "changed" : "given",
    }
  })
  const lost = gone
    .filter(({ key }) => !fresh.some((other) => other.key === key))
    .map((arrangement): Difference => ({ ...arrangement, was: arrangement, news: "lost" }))
  // A short message has room for few lines, so what holds comes before what is lost.
  return [fresh, lost].flatMap((some) => some.sort((a, b) => a.at - b.at))
}

/** The people for whom anything differs, each with their differences. */
export function differencesOf(
  before: Arrangements,
  after: Arrangements,
  withDetails = false,
): Map<string, Difference[]> {
  const ids = [...new Set([...after.keys(), ...before.keys()])]
  const all = ids.map((id) => {
    const was = before.get(id) ?? []
    const is = after.get(id) ?? []
    const counts = (item: Arrangement): boolean =>
      withDetails ? appliesAmong(was, item) && appliesAmong(is, item) : !item.detailOf
    return [id, between(was.filter(counts), is.filter(counts))] as const
  })
  return new Map(all.filter(([, differences]) => differences.length > 0))
}

/** How the present arrangements differ from what people heard. One that has ended is not reported as lost. */
export function differencesFromHeard(
  heard: HeardArrangements,
  present: Arrangements,
  now: Date,
): Map<string, Difference[]> {
  const isOver = ({ news, at, until = at }: Difference): boolean => news === "lost" && until <= toMinutes(now)
  return new Map(
    Array.from(heard, ([id, values]) => {
      const before = [...values.values()].filter((value) => value !== null)
      const after = (present.get(id) ?? []).filter(({ key }) => values.has(key))
      return [
        id,
        between(before, after).filter((difference) => !isOver(difference) && appliesAmong(present.get(id), difference)),
      ]
    }),
  )
}

/** What somebody had heard before these differences, as it is stored. */
export const heardBefore = (part: string, differences: readonly Difference[] = []): HeardValue[] =>
  differences.map(({ key, was }) => ({ part, key, value: was ?? null }))

/** What the title of a message says of somebody's differences. */
export const newsIn = (differences: readonly Difference[] = []): Difference["news"] =>
  (["given", "lost"] as const).find((kind) => differences.every(({ news }) => news === kind)) ?? "changed"

/** What the list 待通知 needs of somebody's differences: what each is about, when it is over, and when the first begins. */
export const handFactsOf = (
  differences: readonly Difference[] = [],
): { about: string[]; until: (number | undefined)[]; due?: Date } => ({
  about: differences.map(({ key }) => key),
  // What has moved to an earlier time is news for as long as somebody may still come at the later one.
  until: differences.map(({ until, was }) => until && Math.max(until, was?.until ?? until)),
  due: differences.length > 0 ? fromMinutes(Math.min(...differences.map(({ at }) => at))) : undefined,
})
