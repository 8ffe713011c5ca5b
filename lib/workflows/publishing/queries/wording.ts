import type { Translator } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"

type NoticeWording = {
  readonly locale: Locale
  readonly t: Translator<"notices">
  readonly changes: Translator<"changes">
}

/** The translators with which a notice is worded. */
export const noticeWording = (locale: Locale): NoticeWording => ({
  locale,
  t: wordsFor(locale, "notices"),
  changes: wordsFor(locale, "changes"),
})
