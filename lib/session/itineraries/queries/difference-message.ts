import type { Namespace } from "next-intl"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import type { Locale } from "@/lib/kernel/locale"
import type { Zone } from "@/lib/kernel/zoned"
import { type Difference, handFactsOf, heardBefore } from "../rules/arrangements"
import { differenceWords, wordTitle } from "./arrangements"

/** What `tellPeople` and `tellPersons` need to tell each person their differences. */
export function differenceMessage(
  noun: Namespace,
  zone: Zone,
  differences: ReadonlyMap<string, readonly Difference[]>,
): { words: (locale: Locale, id: string) => ToldWords; heard: (id: string) => HeardValue[] } {
  const lineOf = differenceWords(noun, zone)
  return {
    words: (locale, id) => ({
      title: wordTitle(noun, differences.get(id), locale),
      body: "",
      ...handFactsOf(differences.get(id)),
      lines: (differences.get(id) ?? []).map((difference) => lineOf(difference, locale)),
    }),
    heard: (id) => heardBefore(noun, differences.get(id)),
  }
}
