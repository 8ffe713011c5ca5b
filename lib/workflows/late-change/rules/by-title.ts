import { groupedBy } from "@/lib/kernel/grouped"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { textIn, type Worded } from "@/lib/kernel/worded"
import type { AnswerPart } from "../schema/lines"

/** The answers that have lines, under their headings. */
export const byTitle = (answers: readonly AnswerPart[]): { title: Worded; parts: AnswerPart[]; count: number }[] =>
  [
    ...groupedBy(
      answers.filter(({ lines }) => lines.length > 0),
      ({ title }) => textIn(title, DEFAULT_LOCALE),
    ).values(),
  ].map((parts) => ({
    title: parts[0]?.title ?? {},
    parts,
    count: parts.flatMap(({ lines }) => lines).filter(({ ticked }) => ticked !== false).length,
  }))
