import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { createTranslator, type Namespace, type Translator } from "next-intl"
import { type Locale, localeOf } from "@/lib/kernel/locale"
import { gatherWords, type Words } from "@/lib/kernel/message-files"
import { oncePer } from "@/lib/kernel/recent"
import { inUsEnglish, usesUsEnglish } from "@/lib/kernel/us-english"
import { productRoot } from "./root"

const loaded = new Map<string, Words>()

/** All messages of a language, one namespace per file below messages/<locale>/. The developer server reads them anew each time. */
export function messagesOf(locale: Locale): Words {
  const folder = `${productRoot()}/messages/${locale}`
  const isUs = usesUsEnglish(locale)
  const name = `${folder}${isUs ? " US" : ""}`
  const known = loaded.get(name)
  if (known && process.env.NODE_ENV !== "development") return known
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".json"))
  const written = gatherWords(
    files.map((file) => [file, JSON.parse(readFileSync(join(folder, file), "utf8")) as Words]),
  )
  const messages = isUs ? inUsEnglish(written, JSON.parse(readFileSync(`${folder}-US.json`, "utf8"))) : written
  loaded.set(name, messages)
  return messages
}

/**
 * Fills in messages that only name their values, and leaves all others to the library. That looks up its formatter anew at every
 * call, which is half the time it takes to word thousands of mails.
 */
function withShortCut<T extends CallableFunction>(translator: T, words: Words | string | undefined): T {
  /** Text and names by turns; null for any other message. */
  const known = new Map<string, string[] | null>()
  return new Proxy(translator, {
    apply(whole, self, asked: [key: string, values?: Record<string, unknown>]) {
      const [key, values] = asked
      if (!known.has(key)) {
        const raw = key.split(".").reduce((level, name) => (typeof level === "object" ? level[name] : undefined), words)
        const split = typeof raw === "string" ? raw.split(/\{(\w{1,40})\}/) : null
        known.set(key, split?.every((part) => !/[{}'<]/.test(part)) ? split : null)
      }
      const parts = known.get(key)?.map((part, at) => (at % 2 === 0 ? part : values?.[part]))
      return parts?.every((part) => typeof part === "string" || typeof part === "number")
        ? parts.join("")
        : Reflect.apply(whole, self, asked)
    },
  })
}

const translatorsOf = oncePer((_messages: Words) => new Map<string, unknown>())

/**
 * The translator of one namespace, for mails, calendars, spreadsheets, the command line and pages that must be fast.
 * Cached, because a translator parses each message only once.
 */
export function wordsFor<N extends Namespace>(locale: Locale, namespace: N): Translator<N> {
  const language = localeOf(locale)
  const messages = messagesOf(language)
  const translators = translatorsOf(messages)
  const known = translators.get(namespace)
  if (known) return known as Translator<N>
  const made = withShortCut(createTranslator({ locale: language, messages, namespace }), messages[namespace])
  translators.set(namespace, made)
  return made
}

/** What all recipients of one language share, made once for each language. */
export function perLanguage<T>(make: (locale: Locale) => T): (locale: Locale) => T {
  const made = new Map<Locale, T>()
  return (locale) => {
    const known = made.get(locale) ?? make(locale)
    made.set(locale, known)
    return known
  }
}
