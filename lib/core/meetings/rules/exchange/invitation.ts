import { hasJoinDetails, type JoinDetails } from "@/lib/kernel/joining/details"
import { extractJoinDetails } from "@/lib/kernel/joining/invitation"
import { officeProfile } from "@/lib/kernel/office-profile"
import type { MeetingPlan } from "../../schema"
import type { ImportedMeeting } from "../import/by-hand"
import { maskJoinDetails } from "../summary"

type Texts = { readonly description: string; readonly note: string }

/** Files put the invitation to a video meeting into a description or remarks, which everybody reads here. Takes it out. */
export function splitInvitation(texts: Texts): Texts & { readonly joining?: JoinDetails } {
  const { country } = officeProfile()
  const inNote = extractJoinDetails(texts.note, "", country)
  const alone = extractJoinDetails(texts.description, "", country)
  const inDescription = alone?.details.joinUrl
    ? alone
    : extractJoinDetails(texts.description, inNote?.details.joinUrl ?? "", country)
  const joining =
    [inDescription, inNote].find((found) => found?.details.joinUrl)?.details ?? (inDescription ?? inNote)?.details
  return {
    description: inDescription?.rest ?? texts.description,
    note: inNote?.rest ?? texts.note,
    ...(joining && { joining }),
  }
}

/**
 * A file's invitation becomes the meeting's joining details, unless those were entered by hand. `mark`: what the next import needs to
 * know whether they were edited since.
 */
export function takeInvitation(
  joining: JoinDetails | undefined,
  found?: MeetingPlan,
  imported?: ImportedMeeting,
): { readonly joining?: JoinDetails; readonly mark?: Pick<ImportedMeeting, "joining"> } {
  if (!joining) return {}
  const isByHand = found && hasJoinDetails(found) && maskJoinDetails(found) !== imported?.joining
  return { mark: { joining: maskJoinDetails(joining) }, ...(isByHand ? {} : { joining }) }
}
