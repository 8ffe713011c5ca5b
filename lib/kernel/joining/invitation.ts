import { phrases } from "../listed"
import { type Code, chooseCodes, digitsOf, findCodes, splitPhrases } from "./codes"
import { JOIN_LIMITS, type JoinDetails } from "./details"
import { chooseJoinLinks, classifyLink, findLinks } from "./links"

export const LONGEST_INVITATION = 20_000

/** `choices`: the links of which any may be the one to join. `joinUrl` is then empty. */
export type Invitation = { readonly details: JoinDetails; readonly choices: readonly string[] }

/** Reads the invitation that a video service writes. Callers keep it within LONGEST_INVITATION. A number in `country` is preferred. */
export function readInvitation(text: string, country = ""): Invitation {
  const links = chooseJoinLinks(findLinks(text))
  const [joinUrl = ""] = links.length === 1 ? links : []
  const codes = findCodes(text.split(/\r\n?|\n/), links.join(" "))
  const passcodes = codes.filter(({ kind }) => kind === "passcode")
  return {
    details: withFurtherCodes({ joinUrl, ...chooseCodes(codes, country) }, passcodes),
    choices: joinUrl ? [] : links,
  }
}

/** A second number or passcode, such as that for phones, goes to the end of the dial-in line. */
function withFurtherCodes(details: JoinDetails, codes: readonly Code[]): JoinDetails {
  let { joinDialIn } = details
  for (const { kind, value, phrase } of codes) {
    const isKnown = [details.joinNumber, details.joinPasscode, joinDialIn].some((known) => known.includes(value))
    if (kind !== "phone" && !isKnown) joinDialIn = [joinDialIn, phrase].filter(Boolean).join(" · ")
  }
  return { ...details, joinDialIn: joinDialIn.slice(0, JOIN_LIMITS.joinDialIn) }
}

/** Four or more letters and digits with a digit among them, which are no year and no part of a time or a date. */
const CODE = /(?<![\w:./])(?!20\d\d\b)(?=[a-z]{0,60}\d)[a-z\d]{4,}(?![\w:/])/i

/** People jot a passcode beside its link in any words. So without a labelled one, a code on the line of the link is taken with its words. */
function findJottedPasscode(lines: readonly string[], codes: readonly Code[]): Code[] {
  if (codes.some(({ kind }) => kind === "passcode")) return []
  const line = lines.findIndex((text) => findLinks(text).some((link) => classifyLink(link) === "join"))
  const phrase = splitPhrases(lines[line] ?? "").find(
    (each) => each.length <= JOIN_LIMITS.joinPasscode && CODE.test(each) && !codes.some((code) => code.phrase === each),
  )
  return phrase ? [{ kind: "passcode", value: phrase.replace(/^[(（](.*)[)）]$/, "$1"), phrase, line }] : []
}

/**
 * Takes the joining details out of a text that everybody reads, such as remarks. `joinUrl` is the meeting's link; without one, a link
 * to join in the text is taken. Lines without details stay as they are. Null if the text has none. Without any link, it needs a meeting number and a passcode.
 */
export function extractJoinDetails(
  text: string,
  joinUrl: string,
  country = "",
): { details: JoinDetails; rest: string } | null {
  const joins = chooseJoinLinks(findLinks(text)).filter((link) => classifyLink(link) === "join")
  const [own] = joins.length === 1 ? joins.filter((link) => link.length <= JOIN_LIMITS.joinUrl && !joinUrl) : []
  const link = own ?? joinUrl
  if (!link && !/\d/.test(text)) return null
  const lines = text.split(/\r\n?|\n/)
  const labelled = findCodes(lines, link)
  const codes = own ? [...labelled, ...findJottedPasscode(lines, labelled)] : labelled
  const has = (wanted: Code["kind"]): boolean => codes.some(({ kind }) => kind === wanted)
  if (link ? !own && codes.length === 0 : joins.length > 0 || !(has("number") && has("passcode"))) return null
  const details = withFurtherCodes({ joinUrl: link, ...chooseCodes(codes, country) }, codes)
  const number = digitsOf(details.joinNumber)
  const taken = new Set(codes.map(({ line, phrase }) => `${line} ${phrase}`))
  const rest = lines.flatMap((line, at) => {
    const links = findLinks(line)
    const isServices = (link: string): boolean => own !== undefined && classifyLink(link) !== "unknown"
    const all = splitPhrases(line)
    // The address of a video system has the meeting number in it.
    const kept = all.filter(
      (phrase) => !taken.has(`${at} ${phrase}`) && !(number && phrase.includes("@") && phrase.includes(number)),
    )
    if (kept.length === all.length && !links.some(isServices)) return [line]
    // "Join the meeting now" says nothing without its link.
    const words = links.some(isServices) && kept.length < 2 && /[<:：] ?https?:/.test(line) ? [] : kept
    const left = [phrases(words, line.includes("，") ? "zh-CN" : "en"), ...links.filter((link) => !isServices(link))]
      .join(" ")
      .trim()
    return left === "" ? [] : [left]
  })
  return { details, rest: rest.join("\n").trim() }
}
