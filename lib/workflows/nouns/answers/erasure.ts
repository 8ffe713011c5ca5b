import type { Erasure } from "@/lib/core/contracts/erasure"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { erasure as archive } from "@/lib/workflows/archive/store/erasure"

/** What a noun has to say when people are erased. */
export const ERASURES: ByNoun<Erasure> = {
  archive,
}
