// The one rule for who is told: whoever's own page would differ.

import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import type { Sentence } from "@/lib/kernel/sentence"

/** Something that has been arranged for a person and is not over: a ride, a bed, a meal. */
export type Arrangement = {
  /** Tells it from the person's others, and stays the same when it changes. */
  readonly key: string
  /** When it begins, in minutes since the epoch. */
  readonly at: number
  /** When it is over, if news of it is worth nothing afterwards. */
  readonly until?: number
  /** All that the person has to know of it. Its message also gets `news`: given, changed or lost. */
  readonly sentence: Sentence
}

/** Whether news of what begins at this minute is urgent, and so is told also in quiet hours. */
export const beginsSoon = (at: number, now: Date): boolean => at < toMinutes(now) + 8 * 60

/** By person. */
export type Arrangements = ReadonlyMap<string, readonly Arrangement[]>

/** What holds now, or else what is lost. `at`: the earlier of the old and the new time. */
export type Difference = Arrangement & { readonly news: "given" | "changed" | "lost" }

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

const missingFrom = (others: readonly Arrangement[], own: readonly Arrangement[]): Arrangement[] =>
  own.filter(({ at, sentence }) => !others.some((other) => other.at === at && isSame(other.sentence, sentence)))

function between(before: readonly Arrangement[], after: readonly Arrangement[]): Difference[] {
  const gone = missingFrom(after, before)
  const fresh = missingFrom(before, after).map((arrangement): Difference => {
    const old = gone.find(({ key }) => key === arrangement.key)
    return { ...arrangement, at: Math.min(arrangement.at, old?.at ?? Infinity), news: old ? "changed" : "given" }
  })
  const lost = gone
    .filter(({ key }) => !fresh.some((other) => other.key === key))
    .map((arrangement): Difference => ({ ...arrangement, news: "lost" }))
  // A short message has room for few lines, so what holds comes before what is lost.
  return [fresh, lost].flatMap((some) => some.sort((a, b) => a.at - b.at))
}

/** The people for whom anything differs, each with their differences. */
export function differencesOf(before: Arrangements, after: Arrangements): Map<string, Difference[]> {
  const ids = [...new Set([...after.keys(), ...before.keys()])]
  const all = ids.map((id) => [id, between(before.get(id) ?? [], after.get(id) ?? [])] as const)
  return new Map(all.filter(([, differences]) => differences.length > 0))
}

/** What the title of a message says of somebody's differences. */
export const newsIn = (differences: readonly Difference[] = []): Difference["news"] =>
  (["given", "lost"] as const).find((kind) => differences.every(({ news }) => news === kind)) ?? "changed"

/** What the list 待通知 needs of somebody's differences: what each is about, when it is over, and when the first begins. */
export const handFactsOf = (
  differences: readonly Difference[] = [],
): { about: string[]; until: (number | undefined)[]; due?: Date } => ({
  about: differences.map(({ key }) => key),
  until: differences.map(({ until }) => until),
  due: differences.length > 0 ? fromMinutes(Math.min(...differences.map(({ at }) => at))) : undefined,
})
