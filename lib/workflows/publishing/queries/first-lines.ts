import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { areasOff } from "@/lib/core/office/queries/areas"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { isNounOff } from "@/lib/core/office/schema/areas"
import type { Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { type Arranged, differenceWords, type PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import type { Arrangements } from "@/lib/session/itineraries/rules/arrangements"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { ARRANGEMENTS } from "@/lib/workflows/nouns/answers/arrangements"
import { ownPartLines } from "../rules/first-mail"

/** So many of a noun's arrangements are named: the meals of a day, or a pick-up with the first ride and its way back. */
const FIRST = 3

/** The nouns that arrange something, without those that are switched off. */
export async function arrangedInUse(tx: Tx): Promise<Arranged[]> {
  const off = await areasOff(tx)
  return Object.entries(ARRANGEMENTS)
    .filter(([noun]) => !isNounOff(noun, off))
    .map(([, { arranged }]) => arranged)
}

type FirstLines = (participationId: string, entries: readonly ItineraryEntry[], locale: Locale) => string[]

/** What is personal in somebody's first notice: seat, chair, speeches, bed, bus and meals. Callers check permissions. */
export async function firstLinesOf(reading: PublishedReading): Promise<FirstLines> {
  const { tx, event, plan, now } = reading
  // Without a link there is no page that says the rest.
  const hasLinks = (await loadLinkAddress(tx)) !== null
  const most = hasLinks ? FIRST : Number.POSITIVE_INFINITY
  const ownPart = ownPartLines(plan, now, assemblyOf(event), hasLinks)
  const wording = perLanguage((locale) => ({
    locale,
    t: wordsFor(locale, "notices"),
    changes: wordsFor(locale, "changes"),
  }))
  const nouns: { arrangements: Arrangements; lineOf: ReturnType<typeof differenceWords> }[] = []
  for (const { noun, read } of await arrangedInUse(tx))
    nouns.push({ arrangements: await read(reading), lineOf: differenceWords(noun, event.zone) })
  const ownOf = (all: Arrangements, id: string): Arrangement[] =>
    (all.get(id) ?? []).filter(({ detailOf }) => !detailOf)
  return (id, entries, locale) => [
    ...ownPart(id, entries, wording(locale)),
    ...nouns.flatMap(({ arrangements, lineOf }) =>
      ownOf(arrangements, id)
        .slice(0, most)
        .map(({ sentence }) => lineOf({ sentence, news: "given" }, locale)),
    ),
    ...(nouns.some(({ arrangements }) => ownOf(arrangements, id).length > most)
      ? [wording(locale).t("published.further")]
      : []),
  ]
}
