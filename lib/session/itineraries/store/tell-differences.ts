import type { Writing } from "@/lib/core/contracts/change"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { type Arranged, differencesToTell, differenceWords } from "../queries/arrangements"
import { latestPublished } from "../queries/versions"
import { handFactsOf, heardBefore, newsIn } from "../rules/arrangements"

/** `result`: that of the work. `ids`: the participations that were told. `toCall`: the names of those whom no message reaches. */
export type DifferencesTold<T> = { readonly result: T; readonly ids: string[]; readonly toCall: string[] }

/**
 * Runs `work`, and gives one message to each person for whom it has changed what the noun arranges. Nobody is told before the first
 * version. The event is locked.
 */
export async function withDifferencesTold<T>(
  { tx, event, now }: Omit<Writing, "actor">,
  { noun, read }: Arranged,
  work: () => Promise<Outcome<T>>,
): Promise<Outcome<DifferencesTold<T>>> {
  const plan = (await latestPublished(tx, event.id))?.snapshot
  const reading = plan && { tx, event, plan, now }
  const before = reading && (await read(reading))
  const done = await work()
  if (!done.ok) return done
  const differences = reading && before ? await differencesToTell(reading, before, await read(reading)) : null
  if (!differences?.size) return accept({ result: done.value, ids: [], toCall: [] })
  const lineOf = differenceWords(noun, event.zone)
  const words = (locale: Locale, id: string): ToldWords => ({
    title: messageOfData(wordsFor(locale, noun), "mail.title", { news: newsIn(differences.get(id)) }),
    body: "",
    ...handFactsOf(differences.get(id)),
    lines: (differences.get(id) ?? []).map((difference) => lineOf(difference, locale)),
  })
  const heard = (id: string): HeardValue[] => heardBefore(noun, differences.get(id))
  const ids = [...differences.keys()]
  const { toCall } = await tellPeople(tx, event, { key: `${noun}:${newId()}`, to: ids, words, heard }, now)
  return accept({ result: done.value, ids, toCall })
}
