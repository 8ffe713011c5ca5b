import type { Tx } from "@/lib/platform/db"

/** What a noun has to say when people are erased, beyond what follows from its tables. */
export type Erasure = {
  /** Events whose participants the rule of retention must spare for now, the oldest first. */
  readonly spares: (today: string) => Promise<{ id: string; title: string }[]>
  /** Called in the transaction that erases a person from these events. */
  readonly erasing: (tx: Tx, eventIds: readonly string[]) => Promise<void>
}
