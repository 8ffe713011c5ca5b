import { type Code, OF_THE_ROOM, splitPhrases } from "./codes"
import { JOIN_LIMITS } from "./details"
import { classifyLink, findLinks } from "./links"

/** A word that is no year, and no part of a time, a date or a phone number. */
const word = (shape: string): string => String.raw`(?<![\w:./-]|\d )(?!20\d\d\b)(?:${shape})(?![\w:/]|[ .-]\d)`

/** What the services generate: six digits, or six to twelve letters and digits. */
const GENERATED = word(String.raw`\d{6}|(?=\d{0,11}[a-z])(?=[a-z]{0,11}\d)[a-z\d]{6,12}`)
/** Four or five digits may as well be a room or an extension. They count only alone, after a meeting number, or when called a code. */
const SHORT = String.raw`(?:^[(（]?|\d ?[/,] |(?:code|pin|码)(?: is|[是为])?\W{0,3})${word(String.raw`(?=[a-z]{0,9}\d)[a-z\d]{4,10}`)}[)）.]?$`
const CODE = new RegExp(`${GENERATED}|${SHORT}`, "i")
const BARE_CODE = new RegExp(`^(?:${GENERATED}|${word(String.raw`\d{4,5}`)})$`, "i")

/**
 * People jot a passcode beside its link in any words. So without a labelled one among `codes`, a code on the line of the link is taken
 * with its words, or else a code that stands alone on the next line.
 */
export function findJottedPasscode(lines: readonly string[], codes: readonly Code[]): Code[] {
  if (codes.some(({ kind }) => kind === "passcode")) return []
  const linkLine = lines.findIndex((text) => findLinks(text).some((link) => classifyLink(link) === "join"))
  const findIn = (line: number, pattern: RegExp): Code[] =>
    splitPhrases(lines[line] ?? "")
      .filter((phrase) => phrase.length <= JOIN_LIMITS.joinPasscode && pattern.test(phrase))
      .filter((phrase) => codes.every((code) => code.phrase !== phrase))
      .map((phrase) => ({ kind: "passcode", value: phrase.replace(/^[(（](.*)[)）]$/, "$1"), phrase, line }))
  return [...findIn(linkLine, CODE), ...findIn(linkLine + 1, BARE_CODE)].slice(0, 1)
}

/** Six digits that are no amount. */
const SIX_DIGITS = new RegExp(String.raw`(?<![\p{Sc}=#])${word(String.raw`\d{6}`)}(?! ?[元万人%])`, "iu")
const OF_THE_CALL = "the|new|host|waiting room|meeting|call|entry|access|join(?:ing)?|for|to|is|now"
/** A clause that only gives a code: "New code 6622", "The PIN for the call is Ab12cd", 主持人密钥 8821. */
const ONLY_A_CODE = new RegExp(
  String.raw`^(?:(?:(?:${OF_THE_CALL}) )*(?:key|code|pin)\b(?: (?:${OF_THE_CALL})\b)*|(?:新|主持人|入会|会议)*(?:密钥|验证码|入会码|码)[是为]?)[ :：]*(${word(String.raw`(?=[a-z]{0,9}\d)[a-z\d]{4,10}`)})$`,
  "iu",
)
const OF_THE_HOST = /\bhost|主持人/iu
const CLAUSE_END = /(?<=[，。；]|[.,;!] )/u

/** `passcode`: the code, if its clause calls it one. `isHosts`: it makes somebody the host, and is no passcode. */
export type StrayCode = { readonly clause: string; readonly passcode?: string; readonly isHosts: boolean }

function readStrayCode(text: string): StrayCode | null {
  const clause = text.trim().replace(/[，；。,;.!]$/u, "")
  if (clause.length > JOIN_LIMITS.joinPasscode || OF_THE_ROOM.test(clause) || findLinks(clause).length > 0) return null
  const [, passcode] = ONLY_A_CODE.exec(clause) ?? []
  return passcode || SIX_DIGITS.test(clause) ? { clause, passcode, isHosts: OF_THE_HOST.test(clause) } : null
}

/** Takes out of an online meeting's remarks every clause that still has a code in it. */
export function takeStrayCodes(text: string): { strays: StrayCode[]; rest: string } {
  const strays: StrayCode[] = []
  const lines = text.split("\n").flatMap((line) => {
    const clauses = line.split(CLAUSE_END).map((clause) => ({ clause, stray: readStrayCode(clause) }))
    if (clauses.every(({ stray }) => !stray)) return [line]
    strays.push(...clauses.flatMap(({ stray }) => stray ?? []))
    const left = clauses.flatMap(({ clause, stray }) => (stray ? [] : clause)).join("")
    return left.trim().replace(/[，；,;]$/u, "") || []
  })
  return { strays, rest: lines.join("\n") }
}
