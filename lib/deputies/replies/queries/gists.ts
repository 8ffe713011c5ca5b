import { suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import type { SimilarLine } from "@/lib/deputies/suggestions/queries/similar"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { classText } from "../rules/words"
import { repliesToItems } from "./own"

/** Characters of a reply that a list shows. */
const SHOWN = 120

/** By item, the class and the beginning of each unit's latest reply. The caller has checked that the reader may read the items. */
export async function replyGists(itemIds: readonly string[], locale: Locale): Promise<Map<string, string[]>> {
  const words = { t: wordsFor(locale, "replies"), locale, classes: (await suggestionSettingsOf()).classes }
  const gists = new Map<string, string[]>()
  for (const [itemId, handlings] of await repliesToItems(itemIds)) {
    const lines = handlings
      .flatMap(({ replies }) => replies.slice(-1))
      .map(({ unitName, replyClass, text }) => {
        const characters = [...text]
        const beginning = characters.slice(0, SHOWN).join("") + (characters.length > SHOWN ? "…" : "")
        const parts = [
          words.t("link.replyOf", { unit: unitName }),
          replyClass && classText(replyClass, words),
          beginning,
        ]
        return parts.filter(Boolean).join(" · ")
      })
    gists.set(itemId, lines)
  }
  return gists
}

/** The desk's list of similar items, with their replies among the notes. */
export async function withReplyGists(lines: readonly SimilarLine[], locale: Locale): Promise<SimilarLine[]> {
  const gists = await replyGists(
    lines.map(({ id }) => id),
    locale,
  )
  return lines.map((line) => ({ ...line, notes: [...line.notes, ...(gists.get(line.id) ?? [])] }))
}
