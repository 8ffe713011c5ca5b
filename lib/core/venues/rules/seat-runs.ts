import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { HallGeometry, Seat } from "../schema"
import { atRoundTable } from "./seat-name"

/**
 * Seats in which each is next to the one before: a round table, one side of a long table, or a row between two aisles.
 * In a ring, the last is next to the first. Seats out of use are included.
 */
export type SeatRun = { readonly seats: readonly Seat[]; readonly isRing: boolean }

/** The runs of a hall. Every seat is in exactly one. */
export const seatRuns = oncePer(({ seats, tables }: HallGeometry): SeatRun[] => {
  const round = new Set(tables.filter(({ shape }) => shape === "round").map(({ id }) => id))
  const keyOf = (seat: Seat): string => {
    if (!atRoundTable(seat)) return `${seat.area} ${seat.rowIndex} ${seat.block}`
    return round.has(seat.table ?? "") ? `${seat.table}` : `${seat.table} ${Math.round(seat.angle ?? 0)}`
  }
  return Array.from(groupedBy(seats, keyOf), ([key, own]) => ({ seats: own, isRing: round.has(key) && own.length > 2 }))
})
