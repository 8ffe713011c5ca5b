import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import type { Zone } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { type Difference, handFactsOf, heardBefore, newsIn } from "../rules/arrangements"
import { differenceWords, type FactSource } from "./arrangements"

/** What `tellPeople` and `tellPersons` need to tell each person their differences. */
export function differenceMessage(
  noun: FactSource["noun"],
  zone: Zone,
  differences: ReadonlyMap<string, readonly Difference[]>,
): { words: (locale: Locale, id: string) => ToldWords; heard: (id: string) => HeardValue[] } {
  const lineOf = differenceWords(noun, zone)
  return {
    words: (locale, id) => ({
      title: messageOfData(wordsFor(locale, noun), "mail.title", { news: newsIn(differences.get(id)) }),
      body: "",
      ...handFactsOf(differences.get(id)),
      lines: (differences.get(id) ?? []).map((difference) => lineOf(difference, locale)),
    }),
    heard: (id) => heardBefore(noun, differences.get(id)),
  }
}
