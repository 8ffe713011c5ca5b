import type { Tx } from "@/lib/platform/db"
import type { Reporting } from "./change"

/** Where a person lives or has lived, and the addresses of other people and of open places, which must stay. */
type Homes = { readonly own: readonly string[]; readonly others: readonly string[] }

/** `others`: what all nouns know of other people's addresses. */
type Forgotten = {
  readonly personId: string
  readonly name: string
  readonly pseudonym: string
  readonly others: Homes["others"]
  /** Erased by the office's rule, which spares what is kept for good. */
  readonly byRule: boolean
  /** A stored value without the person; the same value when they are not in it. */
  readonly without: (stored: unknown) => unknown
  /** Takes the values out of the audit entries of this kind of subject whose title contains the text. */
  readonly forgetSubject: (kind: string, title: string) => Promise<void>
}

/** What a noun has to say when people are erased, beyond what follows from its tables. */
export type Erasure = {
  /** Events whose participants the rule of retention must spare for now, the oldest first. */
  readonly spares?: (today: string) => Promise<{ id: string; title: string }[]>
  /** Calls off what is still arranged for the person. It comes first, so that erasure also reaches its messages and audit entries. */
  readonly callOff?: (reporting: Reporting, personId: string) => Promise<void>
  /** The addresses that erasure takes out of all texts. */
  readonly homes?: (tx: Tx, person: { personId: string; name: string }) => Promise<Homes>
  /** Called in the transaction that erases a person from these events, before the texts are searched. */
  readonly erasing?: (tx: Tx, eventIds: readonly string[], person: Forgotten) => Promise<void>
}
