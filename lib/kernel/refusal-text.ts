import type { Refusal } from "./outcome"
import { messageOfData } from "./sentence"

type Messages = Parameters<typeof messageOfData>[0] & { readonly has: (key: never) => boolean }

/** The translators of `refusals` and `findings.titles`, and how the reader's language writes a list. */
type RefusalWording = {
  readonly refusals: Messages
  readonly findings: Messages
  readonly list: (things: readonly string[]) => string
}

const knows = (t: Messages, key: string): boolean => (t.has as (key: string) => boolean)(key)

/** The text of a refusal: the message `refusals.<code>` with its data as arguments. */
export function refusalText(refusal: Refusal, { refusals, findings, list }: RefusalWording): string {
  const values = Object.fromEntries(
    Object.entries(refusal).map(([key, value]) => [key, Array.isArray(value) ? list(value) : String(value ?? "")]),
  )
  if (refusal.code === "bad_input" && values.most) return messageOfData(refusals, "input_too_large", values)
  // A rule that refuses is named like its findings.
  if (values.kind !== undefined && knows(findings, values.kind)) values.kind = messageOfData(findings, values.kind)
  return knows(refusals, refusal.code) ? messageOfData(refusals, refusal.code, values) : refusal.code
}
