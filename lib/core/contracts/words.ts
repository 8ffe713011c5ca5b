import type { Namespace, Translator } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import { inEveryLanguage, type Worded } from "@/lib/kernel/worded"
import { wordsFor } from "@/lib/platform/messages"

/** Writes texts from one file of messages in every language: `const say = wordsOf("duty")`, then `say((t) => t("title"))`. */
export const wordsOf =
  <N extends Namespace>(namespace: N) =>
  (text: (t: Translator<N>, locale: Locale) => string): Worded =>
    inEveryLanguage((locale) => text(wordsFor(locale, namespace), locale))
