import type { Finding } from "@/lib/core/findings/schema"
import type { Locale } from "@/lib/kernel/locale"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import type { Zone } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { CHECKS } from "../rules/registry"

const NAMESPACES = new Map(CHECKS.flatMap(({ checks, words }) => Object.keys(checks).map((code) => [code, words])))

export type FindingWords = {
  readonly finding: (finding: Finding) => string
  /** A finding, and how many `others` share its cause. */
  readonly line: (line: { readonly finding: Finding; readonly others: readonly Finding[] }) => string
  /** The sentence of a cure. */
  readonly cure: (finding: Finding, sentence: Sentence) => string
}

/** Formats findings of every noun in one language. On the server, only this function does so. */
export function findingWords(locale: Locale, zone: Zone): FindingWords {
  const sentenceOf = (code: string, sentence: Sentence): string => {
    const t = wordsFor(locale, NAMESPACES.get(code) ?? "findings")
    return sentenceText(t, sentence, { locale, zone })
  }
  const findings = wordsFor(locale, "findings")
  const textOf = ({ code, about, sentence }: Finding): string => {
    const text = sentenceOf(code, sentence)
    return about ? findings("about", { about, text }) : text
  }
  return {
    finding: textOf,
    line: ({ finding, others: { length: count } }) =>
      count > 0 ? findings("withAlike", { text: textOf(finding), count }) : textOf(finding),
    cure: ({ code }, sentence) => sentenceOf(code, sentence),
  }
}
