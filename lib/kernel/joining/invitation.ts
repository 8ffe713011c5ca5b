import { phrases, withRemark } from "../listed"
import { type Code, chooseCodes, findCodes, splitPhrases } from "./codes"
import { findCorrections, linesAboutCodes } from "./corrections"
import {
  canJoinOnline,
  digitsOf,
  JOIN_LIMITS,
  type JoinDetails,
  pickJoinDetails,
  type SomeJoinDetails,
  withoutLinkPasscode,
} from "./details"
import { findJottedPasscode, takeStrayCodes } from "./jotted"
import { chooseJoinLinks, classifyLink, findLinks, replaceLinks } from "./links"
import { findService, speaksOfOnline } from "./words"

export const LONGEST_INVITATION = 20_000

export type Invitation = {
  readonly details: JoinDetails
  /** The links of which any may be the one to join. `joinUrl` is then empty. */
  readonly choices: readonly string[]
  /** What the details may have become by a reply above the invitation. */
  readonly corrections: readonly JoinDetails[]
  /** The lines above the invitation. */
  readonly reply: readonly string[]
  /** They speak of its meeting ID or passcode. */
  readonly hasRemarkOnCodes: boolean
}

/** Reads the invitation that a video service writes. Callers keep it within LONGEST_INVITATION. A number in `country` is preferred. */
export function readInvitation(text: string, country = ""): Invitation {
  const links = chooseJoinLinks(findLinks(text))
  const [joinUrl = ""] = links.length === 1 ? links : []
  const lines = withoutFormerIssue(text.replace(/^[> ]+/gm, "").split(/\r\n?|\n/), joinUrl)
  const codes = findCodes(lines, links.join(" "))
  const read = (some: readonly Code[]): JoinDetails => {
    const passcodes = some.filter(({ kind }) => kind === "passcode")
    return withFurtherCodes({ joinUrl, ...chooseCodes(some, country) }, passcodes)
  }
  const linkLine = joinUrl ? lines.findIndex((line) => findLinks(line).includes(joinUrl)) : 0
  const quoted = read(codes.filter(({ line }) => line >= linkLine))
  const reply = lines.slice(0, Math.max(0, linkLine))
  const corrections = findCorrections(
    quoted,
    reply,
    codes.filter(({ line }) => line < linkLine),
  )
  const details = withService(corrections.length > 0 ? quoted : read(codes), links.length > 0 ? "" : text)
  return {
    details,
    choices: joinUrl ? [] : links,
    corrections: corrections.map((corrected) => withService(corrected, corrected.joinUrl ? "" : text)),
    reply,
    hasRemarkOnCodes: quoted.joinNumber !== "" && linesAboutCodes(reply, quoted.joinPasscode).length > 0,
  }
}

/** An invitation that is sent again has the same link with another passcode in it. What follows the older link is quoted. */
function withoutFormerIssue(lines: readonly string[], joinUrl: string): readonly string[] {
  const bare = withoutLinkPasscode(joinUrl)
  const isFormer = (link: string): boolean => ![joinUrl, bare].includes(link) && withoutLinkPasscode(link) === bare
  const end = bare === joinUrl ? -1 : lines.findIndex((line) => findLinks(line).some(isFormer))
  return end > 0 ? lines.slice(0, end) : lines
}

/** Without a link, only its name says which app to open. It goes behind the number. */
export function withService(details: JoinDetails, text: string): JoinDetails {
  const service = details.joinNumber && findService(replaceLinks(text, ""))
  if (!service || findService(details.joinNumber)) return details
  return {
    ...details,
    joinNumber: withRemark(details.joinNumber, service, /\p{sc=Han}/u.test(service) ? "zh-CN" : "en"),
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

/** The text's only link to join, or "". */
function findOwnLink(text: string): string {
  const [link = "", other] = chooseJoinLinks(findLinks(text)).filter((each) => classifyLink(each) === "join")
  return other === undefined && link.length <= JOIN_LIMITS.joinUrl ? link : ""
}

/** Without any link, a passcode may be that of the Wi-Fi. It needs a meeting number, or words about an online meeting. */
function givesDetailsAlone(text: string, codes: readonly Code[]): boolean {
  const has = (wanted: Code["kind"]): boolean => codes.some(({ kind }) => kind === wanted)
  const hasLinks = findLinks(text).some((link) => classifyLink(link) === "join")
  return has("passcode") && (has("number") || speaksOfOnline(text)) && !hasLinks
}

/** "Join the meeting now:" says nothing without its link. The sentences before it stay, and so does a label with a number, as of a room. */
const withoutLinkLabel = (phrase: string): string =>
  phrase.endsWith(":") && !/\d/.test(phrase)
    ? phrase.slice(0, Math.max(...[". ", "! ", "！"].map((end) => phrase.lastIndexOf(end))) + 1)
    : phrase

type Extracted = { details: JoinDetails; rest: string }

/** As `extractJoinDetails` for a meeting with the `known` details, but the text's own link counts before theirs. */
export const extractOwnOrKnown = (
  text: string,
  known: SomeJoinDetails,
  country: string,
  isOnline = canJoinOnline(known),
): Extracted | null =>
  findOwnLink(text)
    ? extractJoinDetails(text, "", country)
    : extractJoinDetails(text, known.joinUrl ?? "", country, isOnline, known)

/**
 * Takes the joining details out of a text that everybody reads, such as remarks. `joinUrl` is the meeting's link; without one, a link
 * to join in the text is taken. Lines without details stay as they are. Null if the text has none. `isOnline`: the meeting has a link or a number.
 * Any other code is the passcode if it is called a code, or the meeting has none among its `known` details. Else it ends the dial-in line.
 */
export function extractJoinDetails(
  text: string,
  joinUrl: string,
  country = "",
  isOnline = joinUrl !== "",
  known: SomeJoinDetails = {},
): Extracted | null {
  const found = extractLabelled(text, joinUrl, country, isOnline)
  if (!found && !isOnline) return null
  const { strays, rest } = takeStrayCodes(found?.rest ?? text)
  if (strays.length === 0) return found
  const details = found?.details ?? pickJoinDetails({ joinUrl })
  const taken = details.joinPasscode
    ? undefined
    : strays.find(({ passcode, isHosts }) => !isHosts && (passcode || !known.joinPasscode))
  const joinPasscode = taken ? (taken.passcode ?? taken.clause) : details.joinPasscode
  const further = strays.filter((stray) => stray !== taken).map(({ clause }) => clause)
  const line = details.joinDialIn || (further.length > 0 && known.joinDialIn) || ""
  const joinDialIn = [line, ...further.filter((clause) => !line.includes(clause))].filter(Boolean).join(" · ")
  return {
    details: { ...details, joinPasscode, joinDialIn: joinDialIn.slice(0, JOIN_LIMITS.joinDialIn) },
    rest: rest.trim(),
  }
}

function extractLabelled(text: string, joinUrl: string, country: string, isOnline: boolean): Extracted | null {
  const own = joinUrl ? "" : findOwnLink(text)
  const link = own || joinUrl
  if (!own && !isOnline && !/\d/.test(text)) return null
  const lines = text.split(/\r\n?|\n/)
  const labelled = findCodes(lines, link)
  const codes = own ? [...labelled, ...findJottedPasscode(lines, labelled)] : labelled
  if (!own && (isOnline ? codes.length === 0 : !givesDetailsAlone(text, codes))) return null
  const details = withFurtherCodes({ joinUrl: link, ...chooseCodes(codes, country) }, codes)
  const number = digitsOf(details.joinNumber)
  const taken = new Set(codes.map(({ line, phrase }) => `${line} ${phrase}`))
  const rest = lines.flatMap((line, at) => {
    const links = findLinks(line)
    const isServices = (link: string): boolean => own !== "" && classifyLink(link) !== "unknown"
    const all = splitPhrases(line)
    // The address of a video system has the meeting number in it.
    const kept = all.filter(
      (phrase) => !taken.has(`${at} ${phrase}`) && !(number && phrase.includes("@") && phrase.includes(number)),
    )
    if (kept.length === all.length && !links.some(isServices)) return [line]
    const words = links.length > 0 && links.every(isServices) ? kept.map(withoutLinkLabel) : kept
    const left = [phrases(words, line.includes("，") ? "zh-CN" : "en"), ...links.filter((link) => !isServices(link))]
      .join(" ")
      .trim()
    return left === "" ? [] : [left]
  })
  return { details: withService(details, link ? "" : text), rest: rest.join("\n").trim() }
}
