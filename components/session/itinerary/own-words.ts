import type { Translator } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"

/** The translations of a delegate's page, loaded once by the page and passed to its parts. */
export type OwnWords = {
  readonly locale: Locale
  readonly t: Translator<"delegate">
  readonly changes: Translator<"changes">
  readonly notices: Translator<"notices">
  readonly venues: Translator<"venues">
  readonly refusals: Translator<"refusals">
}
