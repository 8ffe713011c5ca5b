// A reply may correct the invitation that it quotes, in any words. Its codes are therefore offered as choices, and never taken unasked.

import { type Code, NAMES_NUMBER, NAMES_PASSCODE } from "./codes"
import { digitsOf, editJoinDetails, type JoinDetails, pickJoinDetails } from "./details"
import { replaceLinks } from "./links"

const MEETING_NUMBER = /(?<![\d+])\d(?:[ -]?\d){8,14}(?!\d)/g
/** Letters and digits with at least one digit, which are no year and no part of a time or a date. */
const PASSCODE = /(?<![a-z\d]|\d[:/.-])(?!20\d\d\b)(?=[a-z]{0,19}\d)[a-z\d]{4,20}(?![a-z\d]|[:/.-]\d)/gi
const MEET = "https://meet.google.com/"
const MEET_CODE = /(?<![a-z-])[a-z]{3}-[a-z]{4}-[a-z]{3}(?![a-z-])/g
const NO_PASSCODE = /\b(?:no|without a) pass(?:code|word)|(?:没有|无|不需要?|不用)密码/i
const MOST_OF_A_KIND = 3

/** Six digits, or the groups of a meeting ID, that are no part of a longer number. */
const BARE_CODE = /(?<![\d+)][ -]?)(?:\d{6}|\d{3}[ -]\d{3,4}[ -]\d{3,4})(?![ -]?\d)/

/** The lines that name a meeting ID or a passcode, look like one, have the `known` passcode, or follow such a line's colon. */
export function linesAboutCodes(lines: readonly string[], known: string): string[] {
  const isAbout = (line: string): boolean =>
    NAMES_NUMBER.test(line) ||
    NAMES_PASSCODE.test(line) ||
    BARE_CODE.test(line) ||
    (known !== "" && line.includes(known))
  const leadsOn = (line = ""): boolean => /[:：]$/.test(line) && isAbout(line)
  return lines
    .map((line) => replaceLinks(line, " ").trim())
    .filter((line) => line !== "")
    .filter((line, at, all) => isAbout(line) || leadsOn(all[at - 1]))
}

/** Meet has no ID but the code in its link. */
function withOtherMeetCodes({ joinUrl }: JoinDetails, reply: readonly string[]): JoinDetails[] {
  const codes = new Set(replaceLinks(reply.join("\n"), " ").match(MEET_CODE))
  return [...codes]
    .filter((code) => !joinUrl.includes(code))
    .slice(0, MOST_OF_A_KIND)
    .map((code) => pickJoinDetails({ joinUrl: MEET + code, joinNumber: code }))
}

/** The details that `quoted` would have with the other codes in the `reply` above it. `labelled`: those that the reply names plainly. */
export function findCorrections(
  quoted: JoinDetails,
  reply: readonly string[],
  labelled: readonly Code[],
): JoinDetails[] {
  if (quoted.joinUrl.startsWith(MEET)) return withOtherMeetCodes(quoted, reply)
  const text = linesAboutCodes(reply, quoted.joinPasscode).join("\n")
  const quotedNumber = quoted.joinNumber || (/\/(\d{9,})(?:[/?#]|$)/.exec(quoted.joinUrl)?.[1] ?? "")
  const others = (kind: Code["kind"], found: string[] | null, isKnown: (value: string) => boolean): string[] => {
    const values = [...labelled.filter((code) => code.kind === kind).map(({ value }) => value), ...(found ?? [])]
    const unknown = [...new Set(values)].filter((value) => !isKnown(value))
    // In "the passcode is wrong, use 918273", the word is none.
    const withDigits = unknown.filter((value) => /\d/.test(value))
    return (withDigits.length > 0 ? withDigits : unknown).slice(0, MOST_OF_A_KIND)
  }
  const numbers = quotedNumber
    ? others("number", text.match(MEETING_NUMBER), (value) => digitsOf(value) === digitsOf(quotedNumber))
    : []
  // In "the ID ends in 9067", the digits are no passcode.
  const isAboutNumberAlone = numbers.length === 0 && NAMES_NUMBER.test(text) && !NAMES_PASSCODE.test(text)
  const isKnownCode = (value: string): boolean =>
    [quoted.joinPasscode, digitsOf(quotedNumber)].some((known) => known.includes(value)) ||
    (isAboutNumberAlone && /^\d{4}$/.test(value))
  const found = text.replace(MEETING_NUMBER, " ").match(PASSCODE)
  const passcodes = quoted.joinPasscode || quotedNumber ? others("passcode", found, isKnownCode) : []
  if (numbers.length === 0) return passcodes.map((joinPasscode) => editJoinDetails(quoted, { joinPasscode }))
  const withCodes = (joinNumber: string, joinPasscode: string): JoinDetails[] => {
    const renumbered = editJoinDetails({ ...quoted, joinNumber: quotedNumber }, { joinNumber, joinPasscode })
    if (renumbered.joinUrl || !quoted.joinUrl) return [renumbered]
    // A link that does not show its ID may be right, with the ID mistyped beside it.
    return [renumbered, { ...editJoinDetails(quoted, { joinPasscode }), joinNumber, joinDialIn: renumbered.joinDialIn }]
  }
  const withEach =
    passcodes.length > 0
      ? passcodes
      : [...new Set([NO_PASSCODE.test(text) ? "" : quoted.joinPasscode, quoted.joinPasscode])]
  return numbers.flatMap((joinNumber) => withEach.flatMap((joinPasscode) => withCodes(joinNumber, joinPasscode)))
}
