import type { Seat } from "@/lib/core/venues/schema"
import type { SeatingGroup, SeatingPerson, SeatingSeat } from "@/lib/seating/schema"

export type GroupLabel = { groupId: string; text: string; x: number; y: number }

/** Smaller groups in one part of the hall get no label. */
const LEAST = 3

/**
 * The position of each delegation's short name when zoomed out: on one of its own seats, nearest to the middle of its
 * people in that part of the hall.
 */
export function groupLabels(
  seats: readonly SeatingSeat[],
  known: ReadonlyMap<string, Seat>,
  people: ReadonlyMap<string, SeatingPerson>,
  groups: readonly SeatingGroup[],
): GroupLabel[] {
  const parts = new Map<string, Seat[]>()
  for (const { seatId, participationId } of seats) {
    const seat = known.get(seatId)
    const person = people.get(participationId)
    if (!seat || seat.area === "stage" || person?.category !== "DEPUTY" || !person.groupId) continue
    const key = `${person.groupId}\n${seat.area}`
    const part = parts.get(key)
    if (part) part.push(seat)
    else parts.set(key, [seat])
  }
  const short = new Map(groups.map((group) => [group.id, group.shortName]))
  return [...parts.entries()].flatMap(([key, part]) => {
    const [groupId = ""] = key.split("\n")
    const text = short.get(groupId)
    if (!text || part.length < LEAST) return []
    const middle = {
      x: part.reduce((sum, seat) => sum + seat.x, 0) / part.length,
      y: part.reduce((sum, seat) => sum + seat.y, 0) / part.length,
    }
    const way = (seat: Seat): number => Math.hypot(seat.x - middle.x, seat.y - middle.y)
    const nearest = part.reduce((best, seat) => (way(seat) < way(best) ? seat : best))
    return [{ groupId, text, x: nearest.x, y: nearest.y }]
  })
}

/**
 * Moves overlapping labels down. `letter`: the width of a Chinese character in seat units; `line`: the height of a line
 * in seat units.
 */
export function apart(labels: readonly GroupLabel[], letter: number, line: number): GroupLabel[] {
  const placed: GroupLabel[] = []
  const wide = (label: GroupLabel): number => label.text.length * letter
  for (const label of [...labels].sort((a, b) => a.x - b.x || a.y - b.y)) {
    const beside = placed.filter((other) => Math.abs(other.x - label.x) < (wide(other) + wide(label)) / 2)
    // From top to bottom, each once: a label already passed is never asked again, whatever rounding makes of its distance.
    const y = beside
      .sort((a, b) => a.y - b.y)
      .reduce((at, other) => (Math.abs(other.y - at) < line ? other.y + line : at), label.y)
    placed.push({ ...label, y })
  }
  return placed
}
