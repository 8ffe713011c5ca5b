"use client"

import { useLocale, useTranslations } from "next-intl"
import { stepText, stepTime } from "@/lib/core/undo-steps/rules/words"
import type { StepHead } from "@/lib/core/undo-steps/schema"
import type { Zone } from "@/lib/kernel/zoned"

/** Words for changes that can be taken back: what was done, and what a press would undo or redo. */
export function useStepWords(zone: Zone) {
  const t = useTranslations("undo")
  const fields = useTranslations("people.fields")
  const locale = useLocale()
  const what = (step: StepHead): string => stepText(step, { t, fields, locale, zone })
  return {
    t,
    what,
    /** "撤销：将“第一次全体会议”移至大礼堂（14:05）". */
    label: (step: StepHead | undefined, redo: boolean): string =>
      step
        ? t(redo ? "redoWhat" : "undoWhat", { what: what(step), time: stepTime(step, new Date(), zone, locale) })
        : t(redo ? "nothingToRedo" : "nothingToUndo"),
  }
}
