"use client"

import { useTranslations } from "next-intl"
import type { CarWarning } from "@/lib/cars/cars/rules/effects"
import { messageOfData } from "@/lib/kernel/sentence"

/** Words the warnings of a draft, each once. */
export function useWarningTexts(): (warnings: readonly CarWarning[]) => string[] {
  const t = useTranslations("cars")
  return (warnings) => [...new Set(warnings.map(({ key, values }) => messageOfData(t, key, values)))]
}
