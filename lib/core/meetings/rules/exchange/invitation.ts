import {
  canJoinOnline,
  editJoinDetails,
  filledJoinDetails,
  hasJoinDetails,
  hasSameJoinDetails,
  type JoinDetails,
  type SomeJoinDetails,
  withoutLinkPasscode,
} from "@/lib/kernel/joining/details"
import { extractOwnOrKnown } from "@/lib/kernel/joining/invitation"
import { officeProfile } from "@/lib/kernel/office-profile"
import type { MeetingPlan } from "../../schema"
import type { ImportedMeeting } from "../import/by-hand"
import type { FieldChange } from "../import/schema"
import { maskJoinDetails } from "../summary"

type Texts = { readonly description: string; readonly note: string }

/**
 * Files put the invitation to a video meeting into a description or remarks, which everybody reads here. Takes it out. `known`: the
 * details that the file gives elsewhere. `isOnline`: it says that the meeting is online, perhaps without details.
 */
export function splitInvitation(
  texts: Texts,
  known: SomeJoinDetails = {},
  isOnline = canJoinOnline(known),
): Texts & { readonly joining?: JoinDetails } {
  const { country } = officeProfile()
  const alone = extractOwnOrKnown(texts.note, known, country, isOnline)
  const inDescription = extractOwnOrKnown(
    texts.description,
    alone?.details ?? known,
    country,
    isOnline || alone !== null,
  )
  const inNote = alone ?? (inDescription && extractOwnOrKnown(texts.note, inDescription.details, country))
  const found = [inNote, inDescription].flatMap((each) => each?.details ?? [])
  const joining = found.reduce<JoinDetails | undefined>(
    (all, own) => editJoinDetails(all, filledJoinDetails(own)),
    undefined,
  )
  return {
    description: inDescription?.rest ?? texts.description,
    note: inNote?.rest ?? texts.note,
    ...(joining && { joining }),
  }
}

/** Joining details as an import's preview shows them. Whoever may import a schedule may read them. */
export const joiningText = (details: SomeJoinDetails): string => Object.values(filledJoinDetails(details)).join(" · ")

export function joiningChanges(before: SomeJoinDetails, after: SomeJoinDetails = before): FieldChange[] {
  return hasSameJoinDetails(before, after)
    ? []
    : [{ field: "joinUrl", from: joiningText(before), to: joiningText(after) }]
}

/**
 * The meeting's joining details with those that a file gives. `takes`: whether they replace details that were entered by hand. `mark`:
 * what the next import needs to know whether they were edited since.
 */
export function takeInvitation(
  given: JoinDetails | undefined,
  found: MeetingPlan | undefined,
  imported: ImportedMeeting | undefined,
  takes: (change: FieldChange) => boolean,
): { readonly joining?: JoinDetails; readonly mark?: Pick<ImportedMeeting, "joining" | "joiningInFile"> } {
  if (!given) return {}
  // A file that has a new passcode may still have the old one in its link.
  const isStale = found?.joinPasscode && withoutLinkPasscode(given.joinUrl) === found.joinUrl
  const edit = filledJoinDetails({ ...given, ...(isStale && { joinUrl: "" }) })
  const isRepeated =
    found && imported?.joining === maskJoinDetails(found) && imported.joiningInFile === maskJoinDetails(given)
  const joining = editJoinDetails(found, isRepeated ? {} : edit)
  const isByHand = found && hasJoinDetails(found) && maskJoinDetails(found) !== imported?.joining
  const stays = isByHand && !joiningChanges(found, joining).every(takes)
  return {
    mark: { joining: maskJoinDetails(joining), joiningInFile: maskJoinDetails(given) },
    ...(stays ? {} : { joining }),
  }
}
