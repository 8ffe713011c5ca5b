import { runAside } from "@/lib/platform/aside"
import { isShortText } from "@/lib/platform/short-text"
import type { ReplyRow } from "../rules/paste/draft"
import { lookupIn } from "../rules/paste/lookup"
import { compareWithParagraph, type PasteKind, type PasteReading, readPaste } from "../rules/paste/read-paste"
import type { OfficeKnowledge, ParagraphDifferences } from "../schema/paste"

/** @public The worker process imports it by name. */
export const readPasteHere = async (
  text: string,
  table: Parameters<typeof readPaste>[1],
  known: OfficeKnowledge,
  kind?: PasteKind,
): Promise<PasteReading> => readPaste(text, table, lookupIn(known), kind)

/**
 * `throughout`: those of `all` rows that a paragraph has to name.
 * @public The worker process imports it by name.
 */
export async function compareParagraphHere(
  text: string,
  { all, throughout }: Readonly<Record<"all" | "throughout", readonly ReplyRow[]>>,
  known: OfficeKnowledge,
): Promise<ParagraphDifferences> {
  const lookup = lookupIn(known)
  return {
    onlyInTable: compareWithParagraph(text, throughout, lookup).onlyInTable,
    onlyInText: compareWithParagraph(text, all, lookup).onlyInText,
  }
}

export const readPasteAside = runAside(
  "lib/workflows/placeholders/queries/read-text",
  { readPasteHere },
  { unless: isShortText },
)
export const compareParagraphAside = runAside(
  "lib/workflows/placeholders/queries/read-text",
  { compareParagraphHere },
  { unless: isShortText },
)
