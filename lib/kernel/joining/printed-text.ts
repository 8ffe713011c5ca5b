import { editJoinDetails, filledJoinDetails, type JoinDetails } from "./details"
import { extractOwnOrKnown } from "./invitation"

const withoutQuery = (link: string): string => link.replace(/[?#].*/, "")

/**
 * Takes a meeting's own joining details out of a text that is printed. The link of another meeting stays. `isNewer`: the text was
 * written after the details, so what it says replaces them. Otherwise it only completes details that agree with it.
 */
export function moveJoinDetails(
  text: string,
  details: JoinDetails,
  { isNewer, country }: { readonly isNewer: boolean; readonly country: string },
): { text: string; details: JoinDetails } {
  const found = extractOwnOrKnown(text, details, country)
  const isOwn = found && ["", withoutQuery(found.details.joinUrl)].includes(withoutQuery(details.joinUrl))
  if (!isOwn) return { text, details }
  if (isNewer) return { text: found.rest, details: editJoinDetails(details, filledJoinDetails(found.details)) }
  const agrees = ["", found.details.joinPasscode].includes(details.joinPasscode)
  const { joinDialIn } = found.details.joinDialIn.startsWith(details.joinDialIn) ? found.details : details
  return {
    text: found.rest,
    details: agrees ? { ...found.details, ...filledJoinDetails(details), joinDialIn } : details,
  }
}
