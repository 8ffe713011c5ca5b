import { atOnce as cars } from "@/lib/cars/cars/store/at-once"
import type { AtOnce } from "@/lib/core/contracts/at-once"
import type { ByNoun } from "@/lib/core/contracts/noun"

/**
 * The answer to a late change (on-change.ts) with which a noun also follows a meeting that is cancelled or moved away from the desk.
 * These nouns hold something of the office that is no part of the event's draft.
 */
export const AT_ONCE: ByNoun<AtOnce> = {
  cars,
}
