import type { Translator } from "next-intl"
import type { HandMessage, HandWords } from "@/lib/core/notices/schema/by-hand"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { isInChina, officeLocale } from "@/lib/kernel/office-profile"
import type { HandLine, Matter, SharedText } from "../schema"
import { isOutset, namerOf } from "./lines"

type Say = Translator<"byHand">

/** What others may read too. A bed, a trip, a decision on leave or a suggestion is told to its person alone. */
const FOR_SEVERAL = ["notice", "reminder", "delay", "buses", "meals"]
/** Characters of changes by name that a group is asked to read. */
const MOST_BY_NAME = 1500
const ANNOUNCES_LINES = /[：:]$/

const joined = (parts: readonly string[]): string => parts.filter((part) => part !== "").join("\n")
const textsOf = ({ lines }: HandWords): string[] => lines.map(({ text }) => text)

const headOf = ({ topic, title }: HandWords, t: Say): string => (topic ? t("text.head", { topic, title }) : title)

/** The body without a signature of its own, which belongs at the end. */
const bodyOf = ({ body, signature }: HandWords): string =>
  body
    .split("\n")
    .filter((line) => !signature.includes(line))
    .join("\n")

const askFor = ({ answerBy }: HandWords, where: "group" | "unit" | "link" | "reply", t: Say): string =>
  answerBy === null ? "" : t("text.answer", { where, dated: String(answerBy !== ""), time: answerBy })

/** "原定…改在…" would name a time that the reader never heard. `isChange`: they know of the meeting, or some of them do. */
function restated(words: HandWords, isChange: boolean, t: Say): HandWords {
  const { afresh } = words
  if (!afresh) return words
  const lines = afresh.lines.map((text) => ({ text }))
  const body = isChange && !afresh.isCorrection ? joined([t("text.restated"), afresh.body]) : afresh.body
  return { ...words, title: isChange ? words.title : afresh.title, body, lines, isFirst: true }
}

const ownWords = ({ words, missed }: HandLine, t: Say): HandWords =>
  missed === "nothing" || !words.afresh ? { ...words, ...words.personal } : restated(words, missed === "change", t)

/** What is said to one person, on the telephone or in writing. With `common`, only what a group's text with these lines leaves out. */
export function sayTo(line: HandLine, t: Say, common?: readonly string[]): string {
  const words = ownWords(line, t)
  const all = [...textsOf(words), ...line.earlier].filter((text) => !common?.includes(text))
  const endOf = (text: string): number => line.ends.get(text) ?? 0
  // Sentences of several messages go by their times, where each has one.
  if (line.earlier.length > 0 && all.every(endOf)) all.sort((a, b) => endOf(a) - endOf(b))
  return joined([
    common ? "" : bodyOf(words),
    ...all.map((text) => (line.earlier.includes(text) ? t("text.earlier", { text }) : text)),
  ])
}

/** A private message. `address`: of their own page, where the sender may know it. */
export const personText = (line: HandLine, address: string | null, t: Say): string =>
  joined([
    t("text.greeting", { name: line.name }),
    headOf(ownWords(line, t), t),
    sayTo(line, t),
    askFor(line.words, address ? "link" : "reply", t),
    address ? t(line.awaitsName ? "text.unitLink" : "text.link", { address }) : "",
    ...line.words.signature,
  ])

type Shared = {
  readonly words: HandWords
  readonly common: string[]
  readonly readers: HandLine[]
  /** What is left to say to one of them. */
  readonly ownOf: (line: HandLine) => HandWords["lines"]
}

/** What all readers of a round are told. Null where it is not for several to read. */
function sharedPart({ open, rest }: Matter, t: Say): Shared | null {
  const worded = [...open, ...rest].filter(({ kind, words }) => words.topic !== "" && FOR_SEVERAL.includes(kind))
  // Newcomers have a text of their own. The text that most are still to be told is the one that is shared.
  const waiting = new Set<HandMessage>(open)
  const waitingIn = (some: readonly HandMessage[]): number => some.filter((message) => waiting.has(message)).length
  const [alike = []] = [...groupedBy(worded, ({ words }) => words.title + words.body).values()].sort(
    (a, b) => waitingIn(b) - waitingIn(a) || b.length - a.length,
  )
  const sharing = new Set(alike)
  const readers = open.filter((line) => sharing.has(line))
  const asked = readers.filter(({ words }) => words.answerBy !== null)
  const first = asked.find(({ words }) => words.answerBy !== "") ?? asked[0] ?? readers[0]
  if (!first || alike.length < 2) return null
  const isRestated = readers.some(({ missed }) => missed !== "nothing") && readers.every(({ words }) => words.afresh)
  const wordsOf = ({ words }: HandMessage): HandWords => (isRestated ? restated(words, true, t) : words)
  const words = wordsOf(first)
  const common = textsOf(words).filter((text) => alike.every((other) => textsOf(wordsOf(other)).includes(text)))
  return { words, common, readers, ownOf: (line) => wordsOf(line).lines.filter(({ text }) => !common.includes(text)) }
}

type Namer = (line: HandLine) => string
const namesOf = (lines: readonly HandLine[], nameOf: Namer): string => listed(lines.map(nameOf), officeLocale())

/** Each sentence once, after the names of those whom it concerns. */
function byName(readers: readonly HandLine[], textsTo: (line: HandLine) => string[], nameOf: Namer, t: Say): string[] {
  const pairs = readers.flatMap((line) => textsTo(line).map((text) => ({ text, line })))
  return [...groupedBy(pairs, ({ text }) => text)].map(([text, own]) =>
    t("text.byName", {
      text,
      names: namesOf(
        own.map(({ line }) => line),
        nameOf,
      ),
    }),
  )
}

/** The sentences that need no names, each once, and first those that concern most people. */
function forAll(lines: HandWords["lines"]): string[] {
  const alike = groupedBy(
    lines.filter(({ audience }) => audience === "all"),
    ({ text }) => text,
  )
  return [...alike].sort(([, a], [, b]) => b.length - a.length).map(([text]) => text)
}

/** Lists the units of a round that owe a name, and says how to give it. */
function askForNames({ open, rest }: Matter, t: Say): string {
  const owing = [...open, ...rest].filter(({ awaitsName, words }) => awaitsName && words.answerBy !== null)
  const units = [...new Set(owing.map(({ unit, words }) => words.wanted ?? unit))]
  return units.length > 0 ? t("text.names", { units: listed(units, officeLocale()) }) : ""
}

/** The text for a group. It has no link, and names people only for a change of their own schedule or a missing answer. */
export function groupText(matter: Matter, t: Say): SharedText | null {
  const shared = sharedPart(matter, t)
  if (!shared) return null
  const { words, readers, ownOf } = shared
  const nameOf = namerOf(matter)
  const newsOf: typeof ownOf = (line) => (words.isFirst ? [] : ownOf(line))
  const common = [
    ...new Set([...shared.common, ...forAll(readers.flatMap(newsOf)), ...forAll(readers.flatMap(({ owed }) => owed))]),
  ]
  const leftOf: typeof ownOf = (line) => [...line.owed, ...newsOf(line)].filter(({ text }) => !common.includes(text))
  const nameable = (line: HandLine): string[] =>
    leftOf(line).flatMap(({ text, about, audience }) => (about && audience !== "own" ? text : []))
  const named = byName(readers, nameable, nameOf, t)
  const changes = named.join("").length <= MOST_BY_NAME ? named : []
  const covers = readers.filter((line) => leftOf(line).length === (changes.length > 0 ? nameable(line).length : 0))
  const opening =
    readers[0]?.kind === "reminder" ? t("text.silent", { names: namesOf(readers, nameOf) }) : bodyOf(words)
  const outset = forAll(readers.flatMap(({ owed }) => owed.filter(isOutset)))
  const news = [...common.filter((text) => !outset.includes(text)), ...changes]
  if (news.length === 0 && ANNOUNCES_LINES.test(opening)) return null
  const text = joined([
    headOf(words, t),
    ...outset,
    opening,
    ...news,
    covers.length < readers.length ? t("text.oneByOne") : "",
    askFor(words, "group", t),
    askForNames(matter, t),
    ...words.signature,
  ])
  return { text, covers, common }
}

/** For the contact of each delegation or unit: all its people who do not know yet, with what is their own. */
export function unitTexts(matter: Matter, t: Say): (SharedText & { unit: string })[] {
  const shared = sharedPart(matter, t)
  if (!shared) return []
  const { words, readers, ownOf } = shared
  const nameOf = namerOf(matter)
  const units = [...groupedBy(readers, ({ groupName, unit }) => groupName || unit)].filter(([unit]) => unit !== "")
  return units.map(([unit, covers]) => {
    const common = [...new Set([...shared.common, ...forAll(covers.flatMap((line) => [...ownOf(line), ...line.owed]))])]
    const textsTo = (line: HandLine): string[] =>
      [...line.earlier, ...ownOf(line).map(({ text }) => text)].filter((text) => !common.includes(text))
    const text = joined([
      t("text.greeting", { name: unit }),
      headOf(words, t),
      bodyOf(words),
      ...common,
      t("text.passOn", { names: namesOf(covers, nameOf), count: covers.length }),
      ...byName(covers, textsTo, nameOf, t),
      askFor(words, "unit", t),
      ...words.signature,
    ])
    return { unit, text, covers, common }
  })
}

/** Outside China, numbers are written with spaces and brackets. */
const numberPattern = (): RegExp => (isInChina() ? /\d[\d-]{5,18}\d/g : /[+(]?\d[\d ().-]{5,20}\d/g)
const digitsOf = (text: string): string => text.replace(/\D/g, "")

/** What could be telephone numbers in a text, as digits. */
export const numbersIn = (text: string): string[] => (text.match(numberPattern()) ?? []).map(digitsOf)

/** The text without these numbers, which are given as digits. */
export const withoutNumbers = (text: string, numbers: readonly string[]): string =>
  text
    .replace(numberPattern(), (found) => (numbers.includes(digitsOf(found)) ? "" : found))
    .replace(/ (?=$|[，。；）])/gm, "")
