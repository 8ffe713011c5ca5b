import type { Translator } from "next-intl"
import { HAND_WAYS, type HandMessage } from "@/lib/core/notices/schema/by-hand"
import { groupedBy } from "@/lib/kernel/grouped"
import { clauses, listed, withRemark } from "@/lib/kernel/listed"
import { isInChina, officeLocale } from "@/lib/kernel/office-profile"
import type { Overview } from "@/lib/workflows/publishing/schema/news"
import type { HandLine, Matter, SharedText } from "../schema"
import { namerOf } from "./lines"
import { messagesOf, toldByText } from "./settle"
import { OPENING, type SharedPart, sharedPart } from "./shared"

type Say = Translator<"byHand">

/** So many people are told singly. Beyond that, a group reads the changes of single schedules after their names. */
const MOST_SINGLY = 5
/** Characters of changes by name that a group is asked to read. */
const MOST_BY_NAME = 1500
/** What more than this share of a unit is told names the others instead. */
const NEARLY_ALL = 2 / 3

const joined = (parts: readonly string[]): string => parts.filter((part) => part !== "").join("\n")

const headOf = ({ topic, title }: SharedPart["words"], t: Say): string =>
  topic ? t("text.head", { topic, title }) : title

/** The body without a signature of its own, which belongs at the end. */
const bodyOf = ({ body, signature }: SharedPart["words"]): string =>
  body
    .split("\n")
    .filter((line) => !signature.includes(line))
    .join("\n")

const askFor = ({ answerBy }: SharedPart["words"], where: "group" | "unit" | "link" | "reply", t: Say): string =>
  answerBy === null ? "" : t("text.answer", { where, dated: String(answerBy !== ""), time: answerBy })

/** What is said to one person, on the telephone or in writing. */
export const sayTo = ({ words, earlier }: HandLine, t: Say): string =>
  joined([bodyOf(words), ...words.lines.map(({ text }) => text), ...earlier.map((text) => t("text.earlier", { text }))])

/** A private message. `address`: of their own page, where the sender may know it. */
export const personText = (line: HandLine, address: string | null, t: Say): string =>
  joined([
    t("text.greeting", { name: line.name }),
    headOf(line.words, t),
    sayTo(line, t),
    askFor(line.words, address ? "link" : "reply", t),
    address
      ? t(owesName(line) ? "text.unitLink" : line.awaitsName ? "text.unitDetails" : "text.link", { address })
      : "",
    ...line.words.signature,
  ])

type Namer = (line: HandLine) => string
const namesOf = (lines: readonly HandLine[], nameOf: Namer): string => listed(lines.map(nameOf), officeLocale())

/** Each sentence once, after the names of those whom it concerns. */
function byName(readers: readonly HandLine[], textsTo: (line: HandLine) => string[], nameOf: Namer, t: Say): string[] {
  const pairs = readers.flatMap((line) => Array.from(new Set(textsTo(line)), (text) => ({ text, line })))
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

const SECOND_PERSON = /您|\byour?\b/i

/** What all or nearly all readers share, once. Then a line for each person, or for those with the same, such as a room. */
function byReader(
  readers: readonly HandLine[],
  textsTo: (line: HandLine) => string[],
  nameOf: Namer,
  t: Say,
): string[] {
  const all = readers.map((line) => ({ line, texts: [...new Set(textsTo(line))] }))
  const common = [
    ...groupedBy(
      all.flatMap(({ texts }) => texts),
      (text) => text,
    ),
  ]
    .filter(([, { length }]) =>
      length === all.length ? length > 1 : length > Math.max(MOST_SINGLY, all.length * NEARLY_ALL),
    )
    .map(([text]) => text)
  const shared = common.map((text) => {
    const others = all.flatMap(({ line, texts }) => (texts.includes(text) ? [] : line))
    return others.length > 0
      ? withRemark(text, t("text.except", { names: namesOf(others, nameOf) }), officeLocale())
      : text
  })
  const own = all.flatMap(({ line, texts }) => {
    const left = texts.filter((text) => !common.includes(text)).map((text) => text.replace(/[。.]$/, ""))
    return left.length > 0 ? { line, text: clauses(left, officeLocale()) } : []
  })
  const alike = groupedBy(own, ({ line, text }) => (SECOND_PERSON.test(text) ? line : text))
  const named = Array.from(alike.values(), (same) =>
    t("text.byName", {
      text: same[0]?.text ?? "",
      names: namesOf(
        same.map(({ line }) => line),
        nameOf,
      ),
    }),
  )
  return [...shared, ...named]
}

/** Undefined unless the text for these readers is an event's first notice. */
const overviewFor = (readers: readonly HandLine[], ids?: readonly string[]): Overview | undefined =>
  readers.find(({ news }) => news?.opening?.forGroup)?.news?.opening?.overview?.(ids)

const numberedItems = (items: readonly string[], t: Say): readonly string[] =>
  items.length > 1 ? items.map((text, at) => t("text.item", { number: at + 1, text })) : items

const owesName = ({ awaitsName, words }: HandMessage): boolean => awaitsName === true && words.answerBy !== null

/** Names those whom a group's text tells of a small meeting. `askForNames` lists the units that owe a name. */
function nameAddressees({ open }: Matter, { leftFor }: SharedPart, nameOf: Namer, t: Say): string {
  const addressees = open.filter(
    (line) =>
      line.news?.opening?.namesAddressees &&
      (line.news.opening.movesOnLeave || leftFor(line).every(({ factId }) => factId !== OPENING)),
  )
  // The text is a change if anybody has heard before, and is then no correction to those who are newly invited.
  const isChange = open.some(({ news }) => news?.opening?.forGroup && !news.opening.isFirst)
  const newcomers = addressees.filter(({ news }) => isChange && news?.opening?.isFirst)
  const others = addressees.filter((line) => !newcomers.includes(line))
  const namesIn = (lines: readonly HandLine[]): string => listed([...new Set(lines.map(nameOf))], officeLocale())
  const names = namesIn(others.filter((line) => !owesName(line)))
  return joined([
    names && t("text.addressees", { names, units: String(others.some(owesName)) }),
    newcomers.length > 0 ? t("text.newcomers", { names: namesIn(newcomers) }) : "",
  ])
}

/** What a text for a group says of the places that units fill. */
export type UnitWords = {
  /** The places that a unit has named somebody for. */
  readonly reportedIds: readonly string[]
  /** The paragraph of attendees, if the matter calls the whole meeting. */
  readonly paragraph?: string
  /** Says whom these units have yet to name. */
  readonly wordOwed?: (units: readonly string[]) => string
}

/** True if the matter is the first notice of a small meeting, for all who still wait. */
export const isFirstNotice = ({ open }: Matter): boolean =>
  open.some(({ news }) => news?.opening?.namesAddressees && news.opening.isFirst) &&
  open.every(({ news }) => !news?.opening?.forGroup || news.opening.isFirst)

/** Lists the units of a round that owe a name, unless the paragraph has them, and says how to give it. */
function askForNames({ open, rest }: Matter, { paragraph, wordOwed }: UnitWords, t: Say): string {
  const owing = [...open, ...rest].filter(owesName)
  if (owing.length === 0) return ""
  if (paragraph) return t("text.allNames")
  const units =
    wordOwed?.(owing.map(({ unit }) => unit)) ||
    listed([...new Set(owing.map(({ unit, words }) => words.wanted ?? unit))], officeLocale())
  return t("text.names", { units })
}

/** The text for a group. It has no link, and names people only for a small meeting, a change of their own schedule or a missing answer. */
export function groupText(matter: Matter, t: Say, unitWords: UnitWords = { reportedIds: [] }): SharedText | null {
  const { reportedIds, paragraph } = unitWords
  const { open } = matter
  const shared = sharedPart(matter, open, t("text.title"))
  if (!shared) return null
  const { words } = shared
  const nameOf = namerOf(matter)
  const nameable = (line: HandLine): string[] =>
    shared.leftFor(line).flatMap(({ text, isPrivate }) => (isPrivate ? [] : text))
  const concerned = open.filter((line) => nameable(line).length > 0)
  const all = concerned.length > MOST_SINGLY ? byName(concerned, nameable, nameOf, t) : []
  const named = all.join("").length <= MOST_BY_NAME ? all : []
  const leftFor: SharedText["leftFor"] = (line) =>
    shared.leftFor(line).filter(({ isPrivate }) => isPrivate || named.length === 0)
  // `askForNames` lists the units.
  const silent = open[0]?.kind === "reminder" ? open.filter((line) => !owesName(line)) : []
  const opening = silent.length > 0 ? t("text.silent", { names: namesOf(silent, nameOf) }) : bodyOf(words)
  const content = joined([...(open[0]?.news ? numberedItems(shared.sentences, t) : shared.sentences), ...named])
  if (opening === "" && content === "") return null
  const covers = open.filter((line) => leftFor(line).length === 0)
  // A single reader who needs a private message anyway gets all their news in it.
  if (covers.length === 0 && toldByText(open, leftFor).length === 1) return null
  // A unit's contact looks for the unit's name.
  const addressOf: Namer = (line) =>
    reportedIds.includes(line.participationId) && line.unit && !line.awaitsName
      ? withRemark(line.unit, line.name, officeLocale())
      : nameOf(line)
  const asksOnlyForNames =
    open.some(({ news }) => news?.opening?.keepsAnswer) &&
    open.every((line) => line.words.answerBy === null || owesName(line))
  const forNames = words.answerBy === null ? "" : askForNames(matter, unitWords, t)
  // A group is asked for one thing. The call for names lacks only the deadline.
  const deadline = words.answerBy ? t("text.deadline", { time: words.answerBy }) : ""
  const write = (): string =>
    joined([
      headOf(words, t),
      opening,
      ...(overviewFor(open)?.lines ?? []),
      content,
      paragraph ? t("text.attendees", { text: paragraph }) : nameAddressees(matter, shared, addressOf, t),
      forNames,
      asksOnlyForNames ? "" : forNames ? deadline : askFor(words, "group", t),
      ...words.signature,
    ])
  return {
    covers,
    leftFor,
    get text() {
      return write()
    },
  }
}

const unitOf = ({ groupName, unit }: HandMessage): string => groupName || unit

/** The first notices of each delegation or unit that was invited in a group, and so without rooms, buses and seats. */
export function groupInvitees(matter: Matter): Map<string, HandMessage[]> {
  const notices = messagesOf(matter).filter(
    ({ words, how, hasLapsed }) =>
      words.isFirst && !hasLapsed && (how === null || HAND_WAYS.some((way) => way === how)),
  )
  return new Map(
    [...groupedBy(notices, unitOf)].filter(([unit, own]) => unit !== "" && own.some(({ how }) => how === "group")),
  )
}

/** For the contact of each delegation or unit: all its people who do not know yet, with what is their own. */
export function unitTexts(matter: Matter, t: Say): (SharedText & { unit: string })[] {
  return [...groupedBy(matter.open, unitOf)].flatMap(([unit, readers]) => {
    const shared = unit === "" ? null : sharedPart(matter, readers, t("text.title"))
    // What a group's text has left, such as new seats, can still go through a contact.
    const followsGroup = readers.length > 1 && matter.rest.some(({ how }) => how === "group")
    if (!shared || (shared.words.body === "" && shared.sentences.length === 0 && !followsGroup)) return []
    const { words } = shared
    const covers = readers.filter((line) => shared.leftFor(line).every(({ factId }) => factId !== OPENING))
    const write = (): string => {
      const nameOf = namerOf(matter)
      const overview = overviewFor(
        covers,
        covers.map(({ participationId }) => participationId),
      )
      const textsTo = (line: HandLine): string[] => [
        ...(line.news?.opening ? (overview?.leftFor(line.participationId) ?? line.news.opening.details().lines) : []),
        ...shared.leftFor(line).map(({ text }) => text),
      ]
      return joined([
        t("text.greeting", { name: unit }),
        headOf(words, t),
        bodyOf(words),
        ...(overview?.lines ?? []),
        ...shared.sentences,
        t("text.passOn", { names: namesOf(covers, nameOf), count: covers.length }),
        ...byReader(covers, textsTo, nameOf, t),
        askFor(words, "unit", t),
        ...words.signature,
      ])
    }
    return {
      unit,
      covers,
      leftFor: () => [],
      // A page lists all units, and only the one that is copied needs its people's schedules.
      get text() {
        return write()
      },
    }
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
