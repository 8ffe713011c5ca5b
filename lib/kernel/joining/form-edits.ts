// What typing and pasting do to the joining details in a form, so that all four stay those of one meeting.

import { findCodes } from "./codes"
import { findCorrections } from "./corrections"
import {
  digitsOf,
  editJoinDetails,
  hasJoinDetails,
  type JoinDetails,
  type JoinField,
  pickJoinDetails,
  withoutLinkPasscode,
} from "./details"
import { type Invitation, readInvitation, withService } from "./invitation"
import { classifyLink } from "./links"
import { findService } from "./words"

export const hasSameCodes = (a: JoinDetails, b: JoinDetails): boolean =>
  (digitsOf(a.joinNumber) || a.joinNumber) === (digitsOf(b.joinNumber) || b.joinNumber) &&
  a.joinPasscode === b.joinPasscode

/** What came with another link goes with it, and what has been entered since stays. */
function withLink(present: JoinDetails, linked: JoinDetails, joinUrl: string): JoinDetails {
  const isOtherLink = linked.joinUrl !== "" && linked.joinUrl !== joinUrl
  const own = (field: JoinField): string => (isOtherLink && present[field] === linked[field] ? "" : present[field])
  const digits = digitsOf(present.joinNumber)
  const joinNumber = digits && joinUrl.includes(digits) ? present.joinNumber : own("joinNumber")
  // A dial-in line has the meeting's number and passcode in it.
  const joinDialIn = isOtherLink && present.joinNumber === linked.joinNumber ? "" : own("joinDialIn")
  return { joinUrl, joinNumber, joinPasscode: own("joinPasscode"), joinDialIn }
}

/**
 * The details once others have been pasted. A link alone, or a passcode for the same meeting, changes the present ones, and anything
 * else replaces them. `linked`: the details as they were when the last link came.
 */
export function withPasted(present: JoinDetails, linked: JoinDetails, pasted: JoinDetails): JoinDetails {
  const { joinUrl, ...codes } = pasted
  if (joinUrl) return hasJoinDetails(codes) ? pasted : withLink(present, linked, joinUrl)
  const isSameMeeting = ["", digitsOf(present.joinNumber)].includes(digitsOf(codes.joinNumber))
  return isSameMeeting && present.joinUrl && codes.joinPasscode && !codes.joinDialIn
    ? editJoinDetails(present, { joinPasscode: codes.joinPasscode })
    : pasted
}

const hostOf = (link: string): string => link.split("/")[2] ?? ""

/** The words that name the service of a link. */
const serviceOf = (link: string): string => hostOf(link).replace("tencent", "腾讯会议").replaceAll(".", " ")

/** What the `present` details would be with the codes in a reply. */
const correct = (present: JoinDetails, reply: readonly string[]): JoinDetails[] =>
  findCorrections(present, reply, findCodes(reply, "")).map((corrected) =>
    corrected.joinUrl ? corrected : withService(corrected, `${present.joinNumber} ${serviceOf(present.joinUrl)}`),
  )

/** An earlier reply may have corrected the quoted invitation already, so the new one is also applied to the `present` details. */
function withPresentCorrected(invitation: Invitation, present: JoinDetails): Invitation {
  const { details, corrections, reply } = invitation
  if (present.joinUrl && hostOf(present.joinUrl) !== hostOf(details.joinUrl)) return invitation
  const further = correct(present, reply).filter((own) => !corrections.some((other) => hasSameCodes(own, other)))
  return { ...invitation, corrections: [...further, ...corrections] }
}

/** Reads a pasted text. One without a link may be a reply about the `present` details, and never replaces their codes unasked. */
export function readPasted(text: string, present: JoinDetails, country: string): Invitation {
  const invitation = readInvitation(text, country)
  const { details, choices } = invitation
  if (details.joinUrl && invitation.corrections.length > 0) return withPresentCorrected(invitation, present)
  // A later mail of the thread may quote the invitation as it was before a correction.
  const isSameMeeting =
    details.joinUrl !== "" && withoutLinkPasscode(details.joinUrl) === withoutLinkPasscode(present.joinUrl)
  if (isSameMeeting && present.joinPasscode && !hasSameCodes(details, present))
    return { ...invitation, details: present, corrections: [details] }
  const hasCodes = (some: JoinDetails): boolean => /\d/.test(some.joinNumber + some.joinPasscode)
  const bringsFirstCodes = !present.joinNumber && !present.joinPasscode && hasCodes(details)
  if (details.joinUrl || choices.length > 0 || !hasJoinDetails(present) || bringsFirstCodes) return invitation
  const corrections = correct(present, text.split(/\r\n?|\n/))
  if (corrections.length === 0)
    return { ...invitation, details: pickJoinDetails(null), reply: text.split("\n"), hasRemarkOnCodes: true }
  // A text that names its service may be about another one, whose ID must not go into this link.
  const isOwnInvitation =
    digitsOf(details.joinNumber) !== digitsOf(present.joinNumber) && findService(details.joinNumber)
  return {
    ...invitation,
    details: present,
    reply: text.split("\n"),
    corrections: isOwnInvitation ? [details] : corrections,
  }
}

/** The details for one of a text's links. Where it has the invitations of several meetings, those are the ones below that link. */
export function readChosenInvitation(text: string, joinUrl: string, country: string): JoinDetails {
  const whole = readInvitation(text, country)
  if (classifyLink(joinUrl) !== "join") return { ...whole.details, joinUrl }
  const own: string[] = []
  for (const line of text.split(/\r\n?|\n/)) {
    const link = readInvitation(line).details.joinUrl
    if (own.length > 0 && link !== joinUrl && whole.choices.includes(link)) break
    if (own.length > 0 || link === joinUrl) own.push(line)
  }
  return { ...readInvitation(own.join("\n"), country).details, joinUrl }
}
