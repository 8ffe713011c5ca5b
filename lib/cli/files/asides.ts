import type { FileNote } from "@/lib/kernel/file-note"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData, type PlainValue, plainValues } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"

/** A message chosen by data. */
type Told = {
  namespace: "import" | "importer" | "exchange"
  key: string
  values: Readonly<Record<string, PlainValue>>
  /** The line or row it is about; without one it is about the whole file. */
  line?: number
  /** The cell (C5), where a row has many entries. */
  cell?: string
  /** Its file or sheet, when there are several. */
  where?: string
}
/** An entry of a file that could not be read, with its reason. */
export type LeftOut = Told & { line: number }

/**
 * What a command says about its files beside its answer: what was assumed, and what was left out. With something left out
 * no command may report that all is well.
 */
export type Asides = { notes: Told[]; left: LeftOut[] }
export const noAsides = (): Asides => ({ notes: [], left: [] })

export const noteOf = ({ code, data = {} }: FileNote): Told => ({
  namespace: "import",
  key: `notes.${code}`,
  values: data,
})

export type Said = { notes: string[]; left: { line: number; cell?: string; where?: string; reason: string }[] }

/** Prints the asides to the standard error, each once, and returns their words. */
export function sayAsides({ notes, left }: Asides, locale: Locale): Said {
  const t = wordsFor(locale, "exchange")
  const words = ({ namespace, key, values }: Told): string =>
    messageOfData(wordsFor(locale, namespace), key, plainValues(values, locale))
  const noteLines = notes.map((note) => {
    const { line, cell, where = "" } = note
    if (line === undefined) return words(note)
    return where + (cell ? t("atCell", { cell, words: words(note) }) : t("atLine", { line, words: words(note) }))
  })
  const reasons = left.map(({ line, where, cell, ...reason }) => ({
    line,
    ...(cell ? { cell } : {}),
    ...(where ? { where } : {}),
    reason: words(reason),
  }))
  const lines = reasons.map(
    ({ line, cell, where = "", reason }) =>
      where + (cell ? t("leftOutCell", { cell, words: reason }) : t("leftOut", { line, words: reason })),
  )
  for (const line of new Set([...noteLines, ...lines])) console.error(line)
  return { notes: [...new Set(noteLines)], left: reasons }
}
