import type { LetterContent } from "../schema"

/** A letter that begins to ask for replies gets the form for them. Its author can take that off again. */
export function withReplyForm(before: Pick<LetterContent, "answerBy">, after: LetterContent): LetterContent {
  const isMissing = before.answerBy === "" && after.answerBy !== "" && !after.annexes.includes("receipt")
  return isMissing ? { ...after, annexes: [...after.annexes, "receipt"] } : after
}
