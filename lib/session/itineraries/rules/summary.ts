import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { Sentence } from "@/lib/kernel/sentence"

/** A noun's part of a first notice for several people. */
export type Summary = {
  /** What many of them share, without names: the clauses of each line. */
  readonly lines: readonly (readonly Sentence[])[]
  /** What those lines leave unsaid of one person's arrangements. */
  readonly leftOf: (own: readonly Arrangement[]) => Sentence[]
}
