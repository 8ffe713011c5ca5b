import type { OwnStep } from "../schema/inputs"
import type { Item } from "../schema/item"
import { isOpenToSign, isPastDeadline, takesItems } from "./signers"

/** Whether its first signer can change the text. */
export const isWithAuthor = ({ state }: Item): boolean => state === "draft" || state === "sentBack"

/** What a person can do with an item now. The page offers these, and the store allows no others. */
export function ownSteps(item: Item, personId: string, now: Date): OwnStep[] {
  const { kind, state, intake } = item
  const signer = item.signers.find((candidate) => candidate.personId === personId)
  if (!signer) return []
  if (signer.position > 0) {
    if (!isOpenToSign(item, now) || signer.answer === "declined") return []
    return signer.answer === "signed" ? ["decline"] : ["sign", "decline"]
  }
  // Once a motion is before the presidium, withdrawing it needs its consent (代表法 art. 15).
  const isBound = kind === "motion" && !isWithAuthor(item) && (state !== "handedIn" || isPastDeadline(intake, now))
  const steps: [OwnStep, boolean][] = [
    ["handIn", isWithAuthor(item)],
    ["takeBack", state === "handedIn" && !isBound && takesItems(intake, now)],
    ["toSuggestion", kind === "motion" && (isWithAuthor(item) || state === "handedIn")],
    ["withdraw", state !== "draft" && state !== "withdrawn" && !isBound],
    ["delete", state === "draft"],
  ]
  return steps.filter(([, isPossible]) => isPossible).map(([step]) => step)
}
