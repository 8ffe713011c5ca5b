import { POST } from "@/lib/core/names/rules/behind"
import { beginsWithSurname } from "@/lib/core/names/rules/common-surnames"
import { normaliseName } from "@/lib/core/names/rules/normalise"
import { isPendingName } from "@/lib/core/people/rules/import/placeholder-text"
import { kindOfLatin, kindOfWord } from "@/lib/core/people/rules/import/words"
import { AWAY_REASON, COMING, RECEIVED, SORRY, STAYS_AWAY } from "@/lib/session/unit-receipts/rules/chain/answer"
import { PHONE } from "@/lib/session/unit-receipts/rules/chain/entry"
import type { Range } from "../../schema/paste"
import { isSurnameAndTitle } from "../short-title"
import type { Lookup } from "./lookup"
import { hasWords } from "./marks"

/**
 * `swap`: A 换成 B. `was`: B（原为 A）. `by`: A …由 B. `for`: B 代 A. `away`: a reason such as 出差, which may or may not ask for leave. `title`: 梁局.
 * `filler`: it changes no meaning. `word`: not understood.
 */
export type TokenKind =
  | "unit"
  | "name"
  | "title"
  | "post"
  | "phone"
  | "email"
  | "time"
  | "swap"
  | "was"
  | "contact"
  | "by"
  | "for"
  | "leave"
  | "away"
  | "attends"
  | "received"
  | "pending"
  | "filler"
  | "mark"
  | "word"
export type Token = Range & { readonly kind: TokenKind; readonly text: string }

const sticky = (source: string): RegExp => new RegExp(source, "iuy")
const english = (words: string): string => `(?<![a-z])(?:${words})(?![a-z])`

const PATTERNS: readonly (readonly [TokenKind, RegExp])[] = [
  ["mark", sticky("\\[[^\\]]{1,8}\\]|\\p{Variation_Selector}")],
  ["email", sticky("[\\w.+'-]{1,64}@[\\w-]+(?:\\.[\\w-]+)+")],
  ["phone", sticky(`${PHONE.source}|\\+\\d[\\d ]{7,16}\\d|(?<!\\d)0\\d{2,4}[ -]?\\d{6,8}(?!\\d)`)],
  ["time", sticky("(?:\\d{4}[-/年]\\d\\d?[-/月]\\d\\d?日? )?\\d\\d?:\\d\\d(?::\\d\\d)?\\s*$")],
  ["post", sticky(`(?:党工?[组委]|常务|专职)?副?(?:${POST}|大?队长|乡镇长|股长)|党[组委]成员`)],
  ["swap", sticky(`(?:更?换|改|调整|变更)[成为]|改派|→|->|${english("(?:is |will be )?replaced by")}`)],
  ["contact", sticky("联系人|填[报表]人|经办人")],
  ["was", sticky("原(?:[为报定是]|来是?)")],
  ["by", sticky(`委[托派](?:出席)?|改由|安排|让|(?:代会|替会|受托)人|${english("(?:is |will be )?represented by")}`)],
  [
    "for",
    sticky(
      `代替|[代替][他她]|[代替](?:会|为?(?:${COMING}))|${english("instead of|in place of|on behalf of|replaces|stands in for")}`,
    ),
  ],
  [
    "leave",
    sticky(`${STAYS_AWAY.source}|${english("(?:sends? )?apologies|(?:cannot|can't|unable to) (?:attend|come)")}`),
  ],
  ["away", sticky(AWAY_REASON)],
  [
    "attends",
    sticky(
      `(?:[也都均]|[准按]时)?(?:${COMING})(?:会议)?(?!人员?)|[也都][去来]|${english("(?:will |is |are )?(?:attend(?:s|ing)?|com(?:es?|ing))")}`,
    ),
  ],
  ["received", sticky(`${RECEIVED}|${english("received|noted|thanks|thank you|ok")}`)],
  [
    "filler",
    sticky(
      `${SORRY}|(?:我们?|本)(?:单位|街道|公司|[局镇乡委办])|我们|增加|本人|@\\S{1,12}(?=\\s)|(?<!\\p{sc=Han})[男女](?!\\p{sc=Han})|(?:主要|分管)(?:负责同志|负责人|领导)?|同志|报名|参[会加]人员?|现(?=[改换调更变])|(?:填报)?单位(?:名称)?|盖章|联系电话|电话|手机|姓名|职务|(?<![\\w])R[0-9a-f]{6}(?!\\w)|${english("and|from|for us")}`,
    ),
  ],
]
const LONGEST_HAN = 24
const LONGEST_LATIN_WORDS = 8
/** A longer run of unknown signs is prose, and is not searched for names. */
const LONGEST_RUN = 100

/** Where a name or a unit that begins here may end, the farthest first. */
function possibleEnds(line: string, at: number): number[] {
  const rest = line.slice(at, at + 120)
  if (/^\p{sc=Han}/u.test(rest)) {
    const run = /^\p{sc=Han}\s{1,2}\p{sc=Han}(?!\p{sc=Han})|^[\p{sc=Han}·]+/u.exec(rest)?.[0] ?? ""
    return Array.from(
      { length: Math.min(LONGEST_HAN, run.length) },
      (_, short) => at + Math.min(LONGEST_HAN, run.length) - short,
    )
  }
  if (/[\p{sc=Latin}\d]/u.test(line.charAt(at - 1)) || !hasWords(line.charAt(at))) return []
  return [...rest.matchAll(/[\p{L}\d]+/gu)]
    .slice(0, LONGEST_LATIN_WORDS)
    .map((word) => at + word.index + word[0].length)
    .toReversed()
}

/** The longest thing that is known at this place. A unit that is only possible must begin a word, and be shortened: a longer form may hide a name. */
function knownAt(line: string, at: number, run: string, lookup: Lookup): { kind: TokenKind; to: number } | null {
  const found: { kind: TokenKind; to: number }[] = []
  const ends = possibleEnds(line, at).filter((to) => to - at > 1)
  const name = ends.find((to) => lookup.findPeople(line.slice(at, to)).length > 0)
  const unit =
    ends.find((to) => lookup.findUnit(line.slice(at, to))?.isSure) ??
    (run === ""
      ? ends.findLast((to) => (lookup.findUnit(line.slice(at, to))?.units[0].length ?? 0) >= to - at)
      : undefined)
  if (name) found.push({ kind: "name", to: name })
  // Behind a lone surname, 青山镇 is a part of 蒋青山镇长.
  if (unit && !(run.length === 1 && beginsWithSurname(run))) found.push({ kind: "unit", to: unit })
  for (const [kind, pattern] of PATTERNS) {
    pattern.lastIndex = at
    const length = pattern.exec(line)?.[0].length
    if (length) found.push({ kind, to: at + length })
  }
  return found.sort((a, b) => b.to - a.to)[0] ?? null
}

const PARTICLES: Readonly<Record<string, TokenKind>> = {
  和: "filler",
  及: "filler",
  与: "filler",
  的: "filler",
  派: "by",
  去: "attends",
  由: "by",
  代: "for",
  替: "for",
}

/** What a run of unknown signs is. A particle may also stand inside a name, as in 李和平. */
function readRun(line: string, { from, to }: Range, before?: Token, after?: Token): Token[] {
  const text = line.slice(from, to)
  const token = (kind: TokenKind): Token[] => [{ from, to, kind, text }]
  if (text === "") return []
  if (text.length > LONGEST_RUN) return token("word")
  const cut = (at: number): Token[] => {
    const particle: Token = {
      from: from + at,
      to: from + at + 1,
      kind: PARTICLES[text.charAt(at)] ?? "word",
      text: text.charAt(at),
    }
    return [
      ...readRun(line, { from, to: particle.from }, before, particle),
      particle,
      ...readRun(line, { from: particle.to, to }, particle, after),
    ]
  }
  const isGlued = (other: Token | undefined, ...kinds: TokenKind[]): boolean =>
    other !== undefined && kinds.includes(other.kind)
  if (isPendingName(text)) return token("pending")
  if (
    PARTICLES[text.charAt(0)] &&
    (text.length === 1 || isGlued(before, "name", "post") || kindOfWord(text) !== "name")
  )
    return cut(0)
  const last = text.length - 1
  if (PARTICLES[text.charAt(last)] && (isGlued(after, "name", "post") || /[的由代替去]$/u.test(text))) return cut(last)
  if (isSurnameAndTitle(text)) return token("title")
  // In 安监的常青 and 安监局局长, the first word only begins as a name does.
  const describes = after?.text === "的" || (/..[局委办所站科室]$/u.test(text) && isGlued(after, "post"))
  if (kindOfLatin(text) === "post") return token("post")
  if (!describes && ["name", "either"].includes(kindOfWord(normaliseName(text))) && !/..[局委办镇乡]$/u.test(text))
    return token("name")
  const inner = text.search(/[和及与的由代替派]/u)
  return inner > 0 ? cut(inner) : token("word")
}

/** 王主任 is a surname and a post, and 王明华 is not 王明 of the directory. */
function joinNeighbours(tokens: readonly Token[]): Token[] {
  const joined: Token[] = []
  for (const token of tokens) {
    const last = joined.at(-1)
    const text = `${last?.text}${token.text}`
    const isTitle = last?.kind === "word" && token.kind === "post" && isSurnameAndTitle(text)
    const isLongerName = last?.kind === "name" && token.kind === "word" && text.length === 3
    if (last && (isTitle || isLongerName))
      joined[joined.length - 1] = { ...last, to: token.to, text, kind: isTitle ? "title" : "name" }
    else joined.push(token)
  }
  return joined
}

/** A word with a rare surname is a name where one is expected: beside a post that is nobody else's, or in 安监的常青也去. Between two names, 代表 is a verb. */
function readInContext(tokens: readonly Token[]): Token[] {
  const words = tokens.filter(({ kind, text }) => kind !== "mark" || text.trim() !== "")
  const positions = new Map(words.map((token, at) => [token, at]))
  const isName = (token: Token): boolean => {
    if (token.kind !== "word" || kindOfWord(token.text) !== "perhaps") return false
    const at = positions.get(token) ?? 0
    const isFreePost = (step: number): boolean =>
      words[at + step]?.kind === "post" &&
      !["name", "title"].includes(words[at + 2 * step]?.kind ?? "") &&
      words[at - step]?.kind !== "name"
    return isFreePost(-1) || isFreePost(1) || (words[at - 1]?.text === "的" && words[at + 1]?.kind === "attends")
  }
  return tokens.map((token, at) => {
    const standsFor = token.text === "代表" && tokens[at - 1]?.kind === "name" && tokens[at + 1]?.kind === "name"
    return standsFor ? { ...token, kind: "for" } : isName(token) ? { ...token, kind: "name" } : token
  })
}

/** Cuts a reply, from `start` on, into tokens that cover all of it. */
export function tokenise(line: string, start: number, lookup: Lookup): Token[] {
  const tokens: Token[] = []
  let runFrom = start
  const endRun = (to: number, next?: Token): void => {
    const text = line.slice(runFrom, to)
    const end = runFrom + text.trimEnd().length
    tokens.push(...readRun(line, { from: runFrom, to: end }, tokens.at(-1), next))
    if (end < to) tokens.push({ from: end, to, kind: "mark", text: line.slice(end, to) })
    if (next) tokens.push(next)
    runFrom = next?.to ?? to
  }
  for (let at = start; at < line.length; at = Math.max(at + 1, runFrom)) {
    const sign = String.fromCodePoint(line.codePointAt(at) ?? 0)
    // Names in an alphabet have spaces, hyphens and apostrophes inside.
    const isInName = at > runFrom && /^\p{sc=Latin}[ '’-]\p{sc=Latin}/u.test(line.slice(at - 1, at + 2))
    // Forms pad a name of two characters: 白 杨.
    const isPadding =
      /^[ \u3000]$/u.test(sign) &&
      /^\p{sc=Han}[ \u3000]{1,3}\p{sc=Han}(?!\p{sc=Han})/u.test(line.slice(runFrom, runFrom + 6)) &&
      !/^[ \u3000]*[男女]/u.test(line.slice(at))
    const isInSign = /[\udc00-\udfff·]/.test(sign) && at > runFrom
    const isMark =
      !hasWords(sign) &&
      !isInName &&
      !isInSign &&
      !(isPadding && at > runFrom && line.slice(runFrom, at).trim().length === 1)
    const found =
      knownAt(line, at, line.slice(runFrom, at), lookup) ??
      (isMark ? { kind: "mark" as const, to: at + sign.length } : null)
    if (found) endRun(at, { ...found, from: at, text: line.slice(at, found.to) })
  }
  endRun(line.length)
  return readInContext(joinNeighbours(tokens))
}
