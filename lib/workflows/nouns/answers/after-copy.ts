import type { AfterCopy } from "@/lib/core/contracts/after-copy"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { afterCopy as buses } from "@/lib/logistics/buses/store/after-copy"
import { afterCopy as seating } from "@/lib/seating/store/reseat-copy"

/** What a noun does in an event that was copied for another time. */
export const AFTER_COPY: ByNoun<AfterCopy> = {
  seating,
  buses,
}
