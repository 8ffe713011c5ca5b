"use client"

import { useLocale, useTranslations } from "next-intl"
import { messageOfData, plainValues } from "@/lib/kernel/sentence"
import type { CellProblem } from "@/lib/kernel/sheets/import"

/** The sentence of a problem: messages `import.problems.<code>` with its data. */
export function useProblemWords(): (problem: CellProblem) => string {
  const t = useTranslations("import.problems")
  const locale = useLocale()
  return ({ code, data = {} }) => (t.has(code) ? messageOfData(t, code, plainValues(data, locale)) : code)
}
