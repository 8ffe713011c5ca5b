import type { MessageKey, Namespace, Translator } from "next-intl"
import { fromMinutes } from "./interval"
import { listed } from "./listed"
import type { Locale } from "./locale"
import { textIn, type Worded } from "./worded"
import {
  dayAndTime,
  dayLabel,
  momentLabel,
  periodLabel,
  shortDay,
  storedTimeLabel,
  timeLabel,
  type Zone,
} from "./zoned"

/** A list that each language joins in its own way. */
export type ListValue = { readonly list: readonly string[] }
export type PlainValue = string | number | ListValue

/** Values under these names may be stored times. A title or a name is never read as one. */
const TIME_NAMES = new Set(["time", "from", "to", "until", "opens", "closes", "next", "file", "known"])

export const withClock = <Value>(name: string, value: Value, locale: Locale): Value | string =>
  typeof value === "string" && TIME_NAMES.has(name) ? storedTimeLabel(value, locale) : value

/** Values for a message, lists written out. */
export const plainValues = (
  values: Readonly<Record<string, PlainValue>>,
  locale: Locale,
): Record<string, string | number> =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      typeof value === "object" ? listed(value.list, locale) : withClock(name, value, locale),
    ]),
  )

/** A value in a sentence that each language formats in its own way. Instants are minutes since the epoch. */
export type SentenceValue =
  | PlainValue
  | { readonly day: number }
  | { readonly shortDay: number }
  | { readonly time: number }
  | { readonly dayAndTime: number }
  | { readonly from: number; readonly to: number }
  /** Another key of the same messages, inserted as a word. */
  | { readonly word: string }
  /** A text that is already written in every language. */
  | { readonly worded: Worded }
  /** A source of data with its age. The word between the two is the key `asOf` of the same messages. */
  | { readonly source: string; readonly asOf: number }

/** A sentence as data: a message key and its values. Rules return this instead of prose. */
export type Sentence = { readonly key: string; readonly values: Readonly<Record<string, SentenceValue>> }

type Values = Readonly<Record<string, string | number>>
/** The translator of any namespace. */
type AnyMessages = (key: never, ...values: never) => string

/**
 * The message for a key that comes from data, such as a refusal code or the sentence of a rule. The compiler cannot check such
 * keys; tests do. When the key is known in the code, call `t` directly.
 */
export const messageOfData = (t: AnyMessages, key: string, values: Values = {}): string =>
  (t as (key: string, values: Values) => string)(key, values)

/** The message for a checked key whose values come from data. Tests check the values. */
export const messageWith = <N extends Namespace>(t: Translator<N>, key: MessageKey<N>, values: Values): string =>
  messageOfData(t, key, values)

/** How a language formats the values of sentences. `word` returns the text of another key. */
type Wording = { readonly locale: Locale; readonly zone: Zone; readonly word: (key: string) => string }

/** "县政府办 · 数据截至 2027年1月12日 09:30" */
export const sourceLabel = (
  { source, asOf }: { source: string; asOf: number },
  word: string,
  zone: Zone,
  locale: Locale,
): string => `${source} · ${word} ${momentLabel(fromMinutes(asOf), zone, locale)}`

function written(value: SentenceValue, { locale, zone, word }: Wording): string | number {
  if (typeof value !== "object") return value
  if ("list" in value) return listed(value.list, locale)
  if ("word" in value) return word(value.word)
  if ("worded" in value) return textIn(value.worded, locale)
  if ("asOf" in value) return sourceLabel(value, word("asOf"), zone, locale)
  if ("day" in value) return dayLabel(fromMinutes(value.day), zone, locale)
  if ("shortDay" in value) return shortDay(fromMinutes(value.shortDay), zone, locale)
  if ("time" in value) return timeLabel(fromMinutes(value.time), zone, locale)
  if ("dayAndTime" in value) return dayAndTime(fromMinutes(value.dayAndTime), zone, locale)
  return periodLabel(fromMinutes(value.from), fromMinutes(value.to), zone, locale)
}

/** The values of a sentence as text and numbers, ready for its message. */
export const writtenValues = ({ values }: Sentence, wording: Wording): Record<string, string | number> =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, withClock(name, written(value, wording), wording.locale)]),
  )

/** The text of a sentence. `t` translates the namespace of its keys. */
export const sentenceText = (t: AnyMessages, sentence: Sentence, { locale, zone }: Omit<Wording, "word">): string =>
  messageOfData(t, sentence.key, writtenValues(sentence, { locale, zone, word: (key) => messageOfData(t, key) }))
