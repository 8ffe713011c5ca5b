// What typing and pasting do to the joining details in a form, so that all four stay those of one meeting.

import { digitsOf } from "./codes"
import {
  editJoinDetails,
  hasJoinDetails,
  type JoinDetails,
  type JoinField,
  type SomeJoinDetails,
  withoutLinkPasscode,
} from "./details"
import { readInvitation } from "./invitation"
import { classifyLink } from "./links"

/** Another number is another meeting. A link or a dial-in line that has the old number gets the new one, and any other is dropped. */
function withNumber(before: JoinDetails, joinNumber: string): JoinDetails {
  const was = digitsOf(before.joinNumber)
  const is = digitsOf(joinNumber)
  if (!was || !is || was === is) return { ...before, joinNumber }
  const find = (digits: string): RegExp => new RegExp(`(?<!\\d)${digits}(?!\\d)`)
  const renumbered = (text: string): string => (find(was).test(text) ? text.replace(find(was), is) : "")
  const joinUrl = find(is).test(before.joinUrl) ? before.joinUrl : withoutLinkPasscode(renumbered(before.joinUrl))
  const joinDialIn = find(is).test(before.joinDialIn) ? before.joinDialIn : renumbered(before.joinDialIn)
  return { ...before, joinNumber, joinUrl, joinDialIn }
}

/** `editJoinDetails`, where a new meeting ID without a link also changes the link and the dial-in line. */
export const editWithNumber = (before: JoinDetails, edit: SomeJoinDetails): JoinDetails =>
  editJoinDetails(edit.joinUrl === undefined ? withNumber(before, edit.joinNumber ?? before.joinNumber) : before, edit)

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
