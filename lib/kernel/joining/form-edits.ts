// What typing and pasting do to the joining details in a form, so that all four stay those of one meeting.

import { findCorrections } from "./corrections"
import { digitsOf, editJoinDetails, editWithNumber, hasJoinDetails, type JoinDetails, type JoinField } from "./details"
import { type Invitation, readInvitation } from "./invitation"
import { classifyLink } from "./links"

/** The details once this meeting ID and passcode have been typed. */
export const withTypedCodes = (
  before: JoinDetails,
  { joinNumber, joinPasscode }: Pick<JoinDetails, "joinNumber" | "joinPasscode">,
): JoinDetails => editWithNumber(before, { joinNumber, joinPasscode })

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

/** Reads a pasted text. One without details of its own may be a reply that corrects the `present` ones. */
export function readPasted(text: string, present: JoinDetails, country: string): Invitation {
  const invitation = readInvitation(text, country)
  if (hasJoinDetails(invitation.details) || invitation.choices.length > 0) return invitation
  const corrections = findCorrections(present, text.split(/\r\n?|\n/), [])
  return corrections.length > 0 ? { ...invitation, details: present, corrections } : invitation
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
