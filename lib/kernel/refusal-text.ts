import type { Locale } from "./locale"
import type { Refusal } from "./outcome"
import { messageOfData, withClock } from "./sentence"

type Messages = Parameters<typeof messageOfData>[0] & { readonly has: (key: never) => boolean }

/** The translators of `refusals` and `findings.titles`, and how the reader's language writes a list. */
type RefusalWording = {
  readonly refusals: Messages
  readonly findings: Messages
  /** Without it, times stay as they are stored. */
  readonly locale?: Locale
  readonly list: (things: readonly string[]) => string
}

const knows = (t: Messages, key: string): boolean => (t.has as (key: string) => boolean)(key)

/** The text of a refusal: the message `refusals.<code>` with its data as arguments. */
export function refusalText(refusal: Refusal, { refusals, findings, list, locale }: RefusalWording): string {
  const written = (key: string, value: unknown): string => {
    const text = Array.isArray(value) ? list(value) : String(value ?? "")
    return locale ? withClock(key, text, locale) : text
  }
  const values = Object.fromEntries(Object.entries(refusal).map(([key, value]) => [key, written(key, value)]))
  if (refusal.code === "bad_input" && values.most) return messageOfData(refusals, "input_too_large", values)
  // A rule that refuses is named like its findings.
  if (values.kind !== undefined && knows(findings, values.kind)) values.kind = messageOfData(findings, values.kind)
  return knows(refusals, refusal.code) ? messageOfData(refusals, refusal.code, values) : refusal.code
}

/** What to say at a field of a form that has passed a limit. The refusal knows the limit of the first. Null for any other field. */
export function limitRefusalAt(refusal: Refusal, field: string): Refusal | null {
  const at = Array.isArray(refusal.overLimit) ? refusal.overLimit.indexOf(field) : -1
  return at < 0 ? null : at === 0 ? refusal : { code: "bad_input" }
}
