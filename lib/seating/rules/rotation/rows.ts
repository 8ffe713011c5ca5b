import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { SeatTaken } from "../../schema"
import type { SeatPlace } from "../../schema/history"

export type DeputySeat = Omit<SeatPlace, "session"> & { participationId: string; personId: string; groupId: string }

/**
 * The seats of a plan's deputies as needed for fairness: the row among those with deputies in the hall (from the front,
 * a balcony after the ground floor), and the distance of their delegation from the middle line, in seats with one
 * decimal. People on the stage have no row.
 */
export function deputySeats(
  geometry: HallGeometry,
  seats: readonly SeatTaken[],
  people: readonly Participant[],
): DeputySeat[] {
  const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
  const personOf = new Map(people.map((person) => [person.id, person]))
  const areas = [...new Set(geometry.seats.map((seat) => seat.area))]
  const depth = (seat: Seat): number => areas.indexOf(seat.area) * 10_000 + seat.rowIndex
  const sitting = seats.flatMap(({ seatId, participationId }) => {
    const seat = seatOf.get(seatId)
    const person = personOf.get(participationId)
    return seat && seat.area !== "stage" && person?.category === "DEPUTY" ? [{ seat, person }] : []
  })
  const depths = [...new Set(sitting.map(({ seat }) => depth(seat)))].sort((a, b) => a - b)
  const rowOf = new Map(depths.map((distance, index) => [distance, index + 1]))
  const sums = new Map<string, { x: number; seats: number }>()
  for (const { seat, person } of sitting) {
    const sum = sums.get(person.groupId ?? "") ?? { x: 0, seats: 0 }
    sums.set(person.groupId ?? "", { x: sum.x + seat.x, seats: sum.seats + 1 })
  }
  const fromCentre = (groupId: string): number => {
    const sum = sums.get(groupId)
    return sum ? Math.round(Math.abs(sum.x / sum.seats - geometry.axis) * 10) / 10 : 0
  }
  return sitting.map(({ seat, person }) => ({
    participationId: person.id,
    personId: person.personId,
    groupId: person.groupId ?? "",
    groupName: person.groupName,
    row: rowOf.get(depth(seat)) ?? 1,
    rows: depths.length,
    fromCentre: fromCentre(person.groupId ?? ""),
  }))
}

/** The distance from the middle is unknown. */
export const UNKNOWN_DISTANCE = -1

/** The number of rows that count as the last ones: a fifth, at least one. */
const lastRows = (rows: number): number => Math.max(1, Math.round(rows / 5))

/** With fewer rows there is no front and back. */
const FEW = 3

export const inLastRows = ({ row, rows }: Pick<SeatPlace, "row" | "rows">): boolean =>
  rows >= FEW && row > rows - lastRows(rows)

export const inFirstRows = ({ row, rows }: Pick<SeatPlace, "row" | "rows">): boolean =>
  rows >= FEW && row <= lastRows(rows)

/** 0 = the first row, 1 = the last. Comparable between halls of different depth. */
export const depthOf = ({ row, rows }: Pick<SeatPlace, "row" | "rows">): number =>
  rows > 1 ? (row - 1) / (rows - 1) : 0
