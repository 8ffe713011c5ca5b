import type { Reply } from "../schema/handling"
import type { ReplyInput } from "../schema/inputs"

export const promisesTheSame = ({ promise }: Reply, input: ReplyInput): boolean =>
  (promise?.text ?? "") === input.promise && (input.promise === "" || promise?.promisedBy === input.promisedBy)

/** A reply's `correctedOn` after its unit has sent this form. Only class, text and promise count as what it says. */
export function correctionDay(known: Reply | undefined, input: ReplyInput, today: string): string {
  if (!known) return ""
  const isSame =
    known.text === input.text && (known.replyClass ?? "") === input.replyClass && promisesTheSame(known, input)
  // Giving a ledger's reply its text changes nothing that was said.
  return isSame || known.text === "" ? known.correctedOn : today
}

/** The date of a reply's letter. Whether the reply was in time goes by `answeredOn` alone. */
export const letterDay = ({ answeredOn, correctedOn }: Pick<Reply, "answeredOn" | "correctedOn">): string =>
  correctedOn > answeredOn ? correctedOn : answeredOn
