"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ImporterWords, importerWords } from "@/lib/core/imports/rules/wording"
import { messageOfData } from "@/lib/kernel/sentence"

/** The words for a preview. `fields`: each field's label is the message `<fields>.<field>`. */
export function useImporterWords(fields: string): ImporterWords {
  const all = useTranslations()
  return importerWords((key, values) => messageOfData(all, key, values), useLocale(), fields)
}
