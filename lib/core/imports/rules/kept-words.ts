import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"

type KeptWords = Readonly<Record<"phoneNote" | "phoneEnding" | "furtherPhones" | "extension", string>>

const WORDS: Readonly<Record<Locale, KeptWords>> = {
  "zh-CN": { phoneNote: "电话附注", phoneEnding: "尾号", furtherPhones: "其他电话", extension: "转" },
  en: { phoneNote: "Phone note", phoneEnding: "ending ", furtherPhones: "Other phones", extension: " ext. " },
}

/** The words that an import stores with the data, in the office's language. */
export const keptWords = (): KeptWords => WORDS[officeLocale()]
