"use client"

import { useLocale, useTranslations } from "next-intl"
import { useMemo } from "react"
import type { Locale } from "@/lib/kernel/locale"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import type { Alternative } from "@/lib/schedule/conflicts/rules/alternatives"
import { type Prepared, prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { alternativeSentence, findingSentence } from "@/lib/schedule/conflicts/rules/words"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"

export type ConflictWords = {
  prepared: Prepared
  finding: (finding: Finding) => string
  alternative: (alternative: Alternative) => string
}

/** Formats findings and alternatives in the user's language. */
export function useConflictWords(plan: ConflictPlan): ConflictWords {
  const t = useTranslations("conflicts")
  const locale = useLocale() as Locale
  return useMemo(() => {
    const prepared = prepare(plan)
    // Cached, because a finding is shown in several places.
    const sentences = new WeakMap<Finding, string>()
    const say = (sentence: Sentence): string => sentenceText(t, sentence, { locale, zone: plan.zone })
    const tell = (finding: Finding): string => {
      const sentence = say(findingSentence(finding, prepared))
      sentences.set(finding, sentence)
      return sentence
    }
    return {
      prepared,
      finding: (finding) => sentences.get(finding) ?? tell(finding),
      alternative: (alternative) => say(alternativeSentence(alternative, prepared)),
    }
  }, [plan, locale, t])
}
