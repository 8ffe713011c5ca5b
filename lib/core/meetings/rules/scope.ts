import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import { saysAway, usualOrder } from "@/lib/core/names/rules/behind"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { ScopeItem, ScopeRole } from "../schema"
import { isSameOrganisation, looksLikePerson, namesMeant, organisationIn, personIn } from "./person-name"
import { plainWord, sameItem, wordMeanings } from "./scope-words"
import { type SignUp, signUpItem, signUpNamed } from "./sign-ups"

/** The people and groups that the words of a scope can name. */
export type ScopeRoster = {
  groups: readonly { name: string; shortName: string; kind?: string }[]
  participants: readonly {
    id: string
    name: string
    unit?: string
    post?: string
    groupName?: string
    category?: string
    entryKind?: Participant["entryKind"]
  }[]
  /** Only in events that have open sessions. */
  signUps?: readonly SignUp[]
  assembly?: Assembly
}

export type ParsedScope = {
  items: ScopeItem[]
  /** Words that match nobody. They are also kept as TEXT items. */
  unknown: string[]
  /** Names that several people have. They are also kept as TEXT items, to be resolved by hand. */
  ambiguous: { name: string; candidates: string[] }[]
  /** People who are marked as away: 张伟（请假）. They are not expected and not among the items. */
  away: string[]
}

const OUTSIDE_BRACKETS = "(?!(?<=[(（][^()（）]{0,100})[^()（）]{0,100}[)）])"
/** Separators, strongest first, because the name of a group may contain a weaker one (解放军和武警代表团). */
const SEPARATORS = ["[;；\\n\\r]", "[,，、/]"].map((marks) => new RegExp(marks + OUTSIDE_BRACKETS))
const LATIN_JOINT = /(?:^|\s)(?:and|&|\+)\s/i
const JOINTS = new RegExp(`(?:以及|[和及与＆]|(?<![a-z\\s])&|${LATIN_JOINT.source})${OUTSIDE_BRACKETS}`, "gi")

/** 张伟 李娜: names parted by spaces only, of which 李 娜 may have one inside. */
const SPACED_NAMES = /^(?:\p{Script=Han}{2,4}(?:[（(][^()（）\s]*[)）])?(?:\s+|$)){2,}$/u
const INNER_SPACE = /(^|\s)(\p{Script=Han})\s+(\p{Script=Han})(?!\S)/gu

/** 列席：李娜, 请假：王芳. */
const LABELLED = /^\s*([^:：\s]{2,6})\s*[:：]\s*([^;；\n]+)$/u
const TAKES_PART = /^(?:参加|参会|出席|列席|主持|陪同|与会)(?:人员|领导|单位|人)?$/

/** A remark behind a name: 张伟（主持）. */
const REMARK_BEHIND = /^([^()]+)\(([^()]*)\)$/

/** A name without the remark behind it. */
const bareName = (name: string): string => plainWord(name).replace(REMARK_BEHIND, "$1")

const HONORIFICS = /^(?:(?:dr|prof|professor|mr|mrs|ms|miss|mx|sir|dame|rev|cllr)\.?\s+){1,3}/i

/** What the spellings of a Latin name share: Dr Seán O’Brien and Sean O'Brien. */
export const latinKey = (name: string): string =>
  bareName(name.trim().replace(HONORIFICS, ""))
    .normalize("NFD")
    .replace(/[\p{M}'’.-]/gu, "")
    .toLowerCase()

export const latinNames = oncePer((participants: ScopeRoster["participants"]) =>
  groupedBy(participants, ({ name }) => latinKey(name)),
)

/** The roster's spelling of a Latin name, if it has only one. */
function listedSpelling(written: string, { participants }: ScopeRoster): string {
  if (!/[a-z]/i.test(written)) return written
  const [first, ...others] = latinNames(participants).get(latinKey(written)) ?? []
  return first && others.every(({ name }) => name === first.name) ? first.name : written
}

/** People by normalised name, built once per roster because a schedule looks up many names. */
const nameIndex = oncePer((participants: ScopeRoster["participants"]) =>
  groupedBy(participants, ({ name }) => plainWord(name)),
)

/** The namesake whose organisation the mention gives in brackets, if exactly one fits. */
function chooseNamesake(namesakes: ScopeRoster["participants"], mention: string): string | undefined {
  const organisation = organisationIn(mention)
  if (organisation === "") return undefined
  const exact = namesakes.filter(({ unit = "" }) => unit.toLowerCase() === organisation)
  const [only, other] =
    exact.length > 0 ? exact : namesakes.filter(({ unit = "" }) => isSameOrganisation(unit, organisation))
  return other ? undefined : only?.id
}

function groupNamed(word: string, roster: ScopeRoster): string | null {
  const bare = word.replace(/^全体/, "").replace(/(?:全体)?(?:代表|成员|人员)$/, "")
  for (const { name, shortName } of roster.groups) {
    const plain = plainWord(name)
    const short = plainWord(shortName)
    if (word === plain || bare === plain) return name
    if (short !== "" && (bare === short || bare === `${short}代表团` || bare === `${short}团` || bare === `${short}组`))
      return name
    if (plain.endsWith("代表团") && bare === plain.replace(/代表团$/, "团")) return name
  }
  return null
}

/** The general meanings of a word that apply to this roster. */
function meaningsIn(word: string, roster: ScopeRoster): ReturnType<typeof wordMeanings> {
  // A team may be called Media or Members.
  if (/^[a-z]/i.test(word) && groupNamed(word, roster) !== null) return []
  const meanings = wordMeanings(word)
  // A congress has no category of speakers, and importing its schedule again must not add one.
  if (
    meanings.length < 2 ||
    !traitsOf(roster.assembly).followsCongressRules ||
    roster.participants.some(({ category }) => category === "SPEAKER")
  )
    return meanings
  return meanings.filter(({ ref }) => ref !== "SPEAKER")
}

/**
 * Reads 参加范围 or 主持 in the office's words ("全体代表；列席人员", "城关镇代表团", "执行主席第一组", names) into
 * scope items. Nothing is dropped: unknown words stay as TEXT items and are reported.
 */
export function parseScope(text: string, roster: ScopeRoster, role: ScopeRole = "ATTEND"): ParsedScope {
  const parsed: ParsedScope = { items: [], unknown: [], ambiguous: [], away: [] }
  const names = nameIndex(roster.participants)
  const add = (item: ScopeItem): void => {
    if (!parsed.items.some((known) => sameItem(known, item))) parsed.items.push(item)
  }
  const addSignedUp = (word: string): boolean => {
    const signUp = role === "ATTEND" ? signUpNamed(word, roster.signUps) : undefined
    if (!signUp) return false
    if (!parsed.items.some(({ ref }) => ref === signUp.label)) parsed.items.push(signUpItem(signUp))
    return true
  }
  const known = (word: string, mention = ""): boolean => {
    const meanings = meaningsIn(word, roster)
    const group = meanings.length > 0 ? null : groupNamed(word, roster)
    if (meanings.length > 0) for (const meant of meanings) add({ role, ...meant, participationId: null })
    else if (group !== null) add({ role, kind: "GROUP", ref: group, participationId: null })
    else {
      const people = names.get(word) ?? []
      const [only] = people
      if (only === undefined) return false
      const participationId = people.length > 1 ? chooseNamesake(people, mention) : only.id
      if (participationId === undefined) {
        const name = isAlphabetic(word) ? only.name : word
        parsed.ambiguous.push({ name, candidates: people.map(({ id }) => id) })
        add({ role, kind: "TEXT", ref: name, participationId: null })
      } else add({ role, kind: "PERSON", ref: "", participationId })
    }
    return true
  }
  const meansSomething = (word: string): boolean =>
    wordMeanings(word).length > 0 || groupNamed(word, roster) !== null || names.has(word)
  const isKnown = (written: string): boolean => meansSomething(plainWord(listedSpelling(written, roster)))
  const listedIn = (mention: string): string | undefined =>
    [mention, ...namesMeant(mention)]
      .map((name) => plainWord(listedSpelling(name, roster)))
      .find((name) => names.has(name))
  const keep = (piece: string): void => {
    parsed.unknown.push(piece)
    add({ role, kind: "TEXT", ref: piece, participationId: null })
  }
  // "和" separates only when at least one side has a meaning of its own.
  const readJoined = (piece: string): void => {
    if (plainWord(piece) === "" || known(plainWord(piece))) return
    const [, name = "", remark = ""] = REMARK_BEHIND.exec(plainWord(piece)) ?? []
    if (saysAway(remark)) {
      parsed.away.push(name)
      return
    }
    const sides = piece.split(JOINTS).filter((side) => side.trim() !== "")
    if (piece.search(JOINTS) >= 0 && (sides.length > 1 || LATIN_JOINT.test(piece)) && sides.every(looksLikePerson)) {
      for (const side of sides) readJoined(side)
      return
    }
    // In 全体代表和县长张伟, what stands before the joint is no part of the post.
    const isJoined = sides.slice(0, -1).some((side) => isKnown(side) || listedIn(side) !== undefined)
    const mentions = piece.trim().split(/\s+/)
    if (mentions.length > 1 && mentions.every(looksLikePerson)) {
      for (const mention of mentions) readJoined(mention)
      return
    }
    const bare = isJoined ? undefined : listedIn(piece)
    const spaced = piece.trim().replace(INNER_SPACE, "$1$2$3")
    const isRowOfNames = SPACED_NAMES.test(spaced)
    if (bare !== undefined && !(isRowOfNames && spaced.split(/\s+/).length > 2) && known(bare, piece)) return
    if (isRowOfNames) {
      for (const name of spaced.split(/\s+/)) readJoined(name)
      return
    }
    const cuts = Array.from(piece.matchAll(JOINTS), ({ index, 0: joint }) => [
      piece.slice(0, index),
      piece.slice(index + joint.length),
    ])
    const says = (cut: readonly string[]): number =>
      cut.filter((side) => isKnown(side) || listedIn(side) !== undefined || side.split(LATIN_JOINT).some(isKnown))
        .length
    const [best] = cuts.sort((x, y) => says(y) - says(x))
    if (best && says(best) > 0) for (const side of best) readJoined(side)
    else keep(piece.trim())
  }
  const read = (written: string, level: number): void => {
    if (roster.signUps && !isKnown(written) && addSignedUp(written)) return
    const [, label = "", names = ""] = LABELLED.exec(written) ?? []
    if (saysAway(label.replace(/人员$/, ""))) {
      parsed.away.push(...names.split(/[,，、\s]+/).filter((name) => name !== ""))
      return
    }
    const list = TAKES_PART.test(label) ? names : written
    // "Clarke, Zoë" is one person, but "Guests, Staff" is a list.
    const turned = usualOrder(list)
    const piece =
      turned !== list &&
      !isKnown(turned) &&
      list.split(",").some((part) => isKnown(part) || signUpNamed(part, roster.signUps))
        ? list
        : turned
    const word = plainWord(piece)
    if (word === "" || known(word)) return
    const separator = SEPARATORS[level]
    if (separator) for (const part of piece.split(separator)) read(part, level + 1)
    else readJoined(piece)
  }
  read(text, 0)
  return parsed
}

const NOBODY: ScopeRoster = { groups: [], participants: [] }

/** The single mentions of a text, as written, without words for groups. */
export const mentionsIn = (text: string): string[] => parseScope(text, NOBODY).unknown

/** The names in a text about people. A mention in which no name is found stays whole. */
export function namesIn(text: string): string[] {
  const mentions = mentionsIn(text)
  return mentions.length > 0 ? mentions.map((mention) => personIn(mention) ?? mention) : [text]
}
