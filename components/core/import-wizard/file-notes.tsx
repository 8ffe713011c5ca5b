"use client"

import { useLocale, useTranslations } from "next-intl"
import { Callout } from "@/components/ui/panel"
import type { FileNote } from "@/lib/kernel/file-note"
import { messageOfData, plainValues } from "@/lib/kernel/sentence"

/** What was assumed about the file, or left out of it. */
export function FileNotes({ notes }: { notes: readonly FileNote[] }) {
  const t = useTranslations("import.notes")
  const locale = useLocale()
  if (notes.length === 0) return null
  return (
    <Callout tone="amber" title={t("title", { count: notes.length })}>
      <ul className="m-0 list-none p-0">
        {notes.map(({ code, data = {} }) => (
          <li key={`${code} ${JSON.stringify(data)}`}>{messageOfData(t, code, plainValues(data, locale))}</li>
        ))}
      </ul>
    </Callout>
  )
}
