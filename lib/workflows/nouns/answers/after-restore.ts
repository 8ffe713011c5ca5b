import type { ByNoun } from "@/lib/core/contracts/noun"
import type { AfterRestore } from "@/lib/core/undo-steps/store/turn"
import { afterRestore as seating } from "@/lib/seating/store/after-restore"

/** For rows of a noun's tables that an undo has brought back with a person or a meeting. */
export const AFTER_RESTORE: ByNoun<AfterRestore> = {
  seating,
}
