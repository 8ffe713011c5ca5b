import { blockId } from "@/lib/core/venues/rules/floor-plan/objects"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { Seat } from "@/lib/core/venues/schema"

/** The id of the table or block that a seat moves with. */
export const holderId = (seat: Seat): string =>
  atRoundTable(seat) ? (seat.table ?? "") : blockId(seat.id.slice(0, seat.id.indexOf("/")))

/** A key for a new object or rule, so that two people who add one at once do not get the same. */
export const newKey = (): string => Math.random().toString(36).slice(2, 9).padEnd(7, "0")
