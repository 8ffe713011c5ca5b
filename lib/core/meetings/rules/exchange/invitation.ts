import { hasJoinDetails, type JoinDetails } from "@/lib/kernel/joining/details"
import { extractJoinDetails } from "@/lib/kernel/joining/invitation"
import type { MeetingPlan } from "../../schema"
import type { ImportedMeeting } from "../import/by-hand"
import { maskJoinDetails } from "../summary"

type Texts = { readonly description: string; readonly note: string }
/** `mark`: what the next import needs to know whether the details were edited since. */
type Taken = Texts & { readonly joining?: JoinDetails; readonly mark?: Pick<ImportedMeeting, "joining"> }

/**
 * Calendar programs put the invitation to a video meeting into an entry's description or location, which everybody reads here. Takes it
 * out. It becomes the meeting's joining details, unless those were entered by hand.
 */
export function takeInvitation(texts: Texts, found?: MeetingPlan, imported?: ImportedMeeting): Taken {
  const inNote = extractJoinDetails(texts.note, "")
  const inDescription =
    extractJoinDetails(texts.description, "") ?? extractJoinDetails(texts.description, inNote?.details.joinUrl ?? "")
  const rest = { description: inDescription?.rest ?? texts.description, note: inNote?.rest ?? texts.note }
  const joining = (inDescription ?? inNote)?.details
  if (!joining) return rest
  const isByHand = found && hasJoinDetails(found) && maskJoinDetails(found) !== imported?.joining
  return { ...rest, mark: { joining: maskJoinDetails(joining) }, ...(isByHand ? {} : { joining }) }
}
