"use client"

import { useTranslations } from "next-intl"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useToast } from "@/components/ui/toasts"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"

/** Tells why a step was not turned. When only some rows cannot come back, it names them and offers `anyway`. */
export function useTurnRefusal(): (refusal: Refusal, anyway: () => void) => void {
  const t = useTranslations("undo")
  const rows = useTranslations("undo.rows")
  const words = useRefusalWords()
  const tell = useToast()
  return (refusal, anyway) => {
    const { code, tables } = refusal
    if (code !== "rows_cannot_return" || !Array.isArray(tables)) return tell(words(refusal), "refused")
    const named = tables.map((table) => (rows.has(table) ? messageOfData(rows, table) : t("otherRows")))
    tell(words({ code, tables: [...new Set(named)] }), "refused", { label: t("anyway"), onSelect: anyway })
  }
}
