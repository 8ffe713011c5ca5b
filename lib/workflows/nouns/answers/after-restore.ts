import { afterRestore as seating } from "@/lib/seating/store/after-restore"
import type { AfterRestore } from "@/lib/core/undo-steps/store/turn"
import type { ByNoun } from "@/lib/core/contracts/noun"

/** For rows of a noun's tables that an undo has brought back with a person or a meeting. */
export const AFTER_RESTORE: ByNoun<AfterRestore> = {
  seating,
}
