import { DEFAULT_LOCALE, LOCALES, type Locale, languageOf } from "@/lib/kernel/locale"
import { UsageError } from "./options"

/** Rewrites `--language en` as `--lang en`, which the commands parse. A region is ignored, so en-GB and zh work too. */
export function normaliseLanguage(argv: readonly string[]): string[] {
  const words = argv.flatMap((word) => (word.startsWith("--language=") ? word.split("=") : word))
  const at = words.indexOf("--language")
  if (at < 0) return words
  const locale = LOCALES.find((known) => languageOf(known) === words[at + 1]?.split("-")[0])
  const choices = LOCALES.join(" / ")
  if (!locale) throw new UsageError(`--language 应为 ${choices}。`, `--language must be one of ${choices}.`)
  return [...words.toSpliced(at, 2), "--lang", locale]
}

/** Reads `--lang` before all other options, so that errors in them are reported in the right language. */
export const localeOf = (argv: readonly string[]): Locale =>
  LOCALES.find((locale) => argv.includes(`--lang=${locale}`) || argv[argv.indexOf("--lang") + 1] === locale) ??
  DEFAULT_LOCALE
