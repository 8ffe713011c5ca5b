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

/** Six digits that are no amount, or any code-like word that its clause calls a key or a code. */
const STRAY = new RegExp(
  String.raw`(?<![\p{Sc}=#])${word(String.raw`\d{6}`)}(?! ?[元万人%])|(?:\b(?:key|(?<!(?:post|zip|dress|course|cost|budget) )code|pin)\b|(?<!号|编|代)[码钥])[^\d]{0,12}?${word(String.raw`(?=[a-z]{0,9}\d)[a-z\d]{4,10}`)}`,
  "iu",
)
const CLAUSE_END = /(?<=[，。；]|[.,;!] )/u

/** Takes out of an online meeting's remarks every clause that still has a code in it, whatever its words. */
export function takeStrayCodes(text: string): { clauses: string[]; rest: string } {
  const isStray = (clause: string): boolean =>
    clause.length <= JOIN_LIMITS.joinPasscode &&
    STRAY.test(clause) &&
    !OF_THE_ROOM.test(clause) &&
    findLinks(clause).length === 0
  const trimmed = (clause: string): string => clause.trim().replace(/[，；,;]$/u, "")
  const clauses: string[] = []
  const lines = text.split("\n").flatMap((line) => {
    const all = line.split(CLAUSE_END)
    const strays = all.filter(isStray)
    if (strays.length === 0) return [line]
    clauses.push(...strays.map((clause) => trimmed(clause).replace(/[.。]$/u, "")))
    return trimmed(all.filter((clause) => !strays.includes(clause)).join("")) || []
  })
  return { clauses, rest: lines.join("\n") }
}
