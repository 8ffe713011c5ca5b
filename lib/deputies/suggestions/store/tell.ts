import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { Words } from "../rules/words"
import type { Item, Signer } from "../schema/item"

/** Puts one sentence about an item into the outbox for these signers, with the address of their own page. */
export async function tellSigners(
  { tx, now }: { tx: Tx; now: Date },
  { intake, text }: Pick<Item, "intake" | "text">,
  signers: readonly Pick<Signer, "personId">[],
  sentence: (words: Words) => string,
): Promise<void> {
  const personIds = signers.map(({ personId }) => personId).filter((id) => id !== null)
  const topic = wordsFor(DEFAULT_LOCALE, "suggestions")("title")
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "suggestions")
    return { title: text.title || t("untitled"), body: "", lines: [sentence({ t, locale })] }
  }
  await tellPersons(tx, { noun: "suggestions", topic, personIds, words, eventId: intake.eventId }, now)
}
