import type { Assembly } from "@/lib/core/events/rules/assembly"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { atRoundTable, seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { SeatParts } from "../../schema"
import type { SeatedList } from "../../schema/release"

/**
 * fromLeft, fromRight: by position when facing the stage, or around the table in either direction. byNumber: by seat
 * number.
 */
export const READING_ORDERS = ["fromLeft", "fromRight", "byNumber"] as const
export type ReadingOrder = (typeof READING_ORDERS)[number]

/** `participationId` "": a seat kept for a companion, without a name. */
export type ReadLine = SeatParts & { seatId: string; participationId: string; name: string; group: string }
/** One row of the hall or the stage. `free`: its usable empty seats. */
export type ReadRow = {
  key: string
  section: string
  row: string
  at: "row" | "table"
  lines: ReadLine[]
  free: number
}

/**
 * 唱读单: the seats row by row, for reading aloud and comparing. The stage comes first, then from front to back. Within
 * a row by position or by number; labels that are not numbers come last. Empty rows are left out.
 */
export function readAloud(
  { people, seats, companions = [] }: SeatedList & { companions?: readonly string[] },
  geometry: Pick<HallGeometry, "seats">,
  order: ReadingOrder,
  assembly?: Assembly,
): ReadRow[] {
  const names = displayNames(people, assembly)
  const personOf = new Map(people.map((person) => [person.id, person]))
  const taken = new Map(seats.map((seat) => [seat.seatId, seat]))
  const rows = new Map<string, Seat[]>()
  for (const seat of geometry.seats) {
    const key = `${seat.area}/${seat.rowIndex}`
    const row = rows.get(key)
    if (row) row.push(seat)
    else rows.set(key, [seat])
  }
  return [...rows]
    .map(([key, places]) => {
      const lines = [...places].sort(READING[order]).flatMap((place): ReadLine[] => {
        const seat = taken.get(place.id)
        const person = seat && personOf.get(seat.participationId)
        if (companions.includes(place.id))
          return [{ ...seatValues(seatName(place)), seatId: place.id, participationId: "", name: "", group: "" }]
        if (!seat || !person) return []
        const { seatId, participationId } = seat
        const group = person.groupShortName || person.groupName
        return [{ ...seatValues(seat), seatId, participationId, name: names.get(person.id) ?? person.name, group }]
      })
      const usable = places.filter((place) => !place.blocked).length
      const first = lines[0]
      return {
        key,
        section: first?.section ?? "",
        row: first?.row ?? "",
        at: first?.at ?? "row",
        lines,
        free: Math.max(0, usable - lines.length),
      }
    })
    .filter((row) => row.lines.length > 0)
    .sort((a, b) => Number(b.key.startsWith("stage/")) - Number(a.key.startsWith("stage/")))
}

/** Goes around round tables chair by chair. Going from left to right would jump across the table. */
const byPlace = (a: Seat, b: Seat): number => (atRoundTable(a) ? 0 : a.x - b.x) || a.seatIndex - b.seatIndex
const numberOf = (seat: Seat): number => (/^\d+$/.test(seat.label) ? Number(seat.label) : Number.MAX_SAFE_INTEGER)
const READING: Record<ReadingOrder, (a: Seat, b: Seat) => number> = {
  fromLeft: byPlace,
  fromRight: (a, b) => byPlace(b, a),
  byNumber: (a, b) => numberOf(a) - numberOf(b) || byPlace(a, b),
}
