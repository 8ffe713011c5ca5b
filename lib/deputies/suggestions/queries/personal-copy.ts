import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { keptTexts } from "@/lib/core/imports/rules/kept"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { numberWords, signerWords, titleWords } from "../rules/words"
import { AT_DESK } from "./filters"
import { keptOfItems, readItems } from "./items"

export const personalCopy: PersonalCopy = {
  // Staff make the copy, so it leaves out drafts, which only their authors read.
  async SuggestionSigner({ personId, locale, joined }) {
    const words = { t: wordsFor(locale, "suggestions"), locale }
    const items = await readItems(db(), { signers: { some: { personId } }, ...AT_DESK })
    const kept = await keptOfItems(db(), { signers: { some: { personId, position: 0 } } })
    return items.flatMap((item) =>
      item.signers
        .filter((signer) => signer.personId === personId)
        .map((signer): CopyLine => {
          const contact = signer.position === 0 ? item.contact : ""
          const further = keptTexts(kept.get(item.id) ?? [])
          const value = joined(
            item.intake.title,
            numberWords(item, words),
            signerWords(signer, words),
            contact,
            ...further,
          )
          return [words.t("title"), titleWords(item, words), value]
        }),
    )
  },
}
