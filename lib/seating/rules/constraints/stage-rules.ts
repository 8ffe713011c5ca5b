import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatGiven, SeatTaken } from "../../schema"
import type { StagePeople } from "../stage-people"
import type { SeatRule } from "./seat-rules"

const hard = (rules: readonly SeatRule[], id: string): SeatRule[] =>
  rules.filter(({ constraint, people }) => constraint.weight === "hard" && people.has(id))

/**
 * The people who belong on the stage, without those whom a hard requirement excludes from all usable seats there. They
 * sit in the hall.
 */
export function keptOffStage(people: StagePeople, rules: readonly SeatRule[], { seats }: HallGeometry): StagePeople {
  if (rules.length === 0) return people
  const stage = seats.flatMap((seat, index) => (seat.area === "stage" && !seat.blocked ? [index] : []))
  const may = ({ person }: StagePeople["front"][number]): boolean => {
    const own = hard(rules, person.id)
    return own.length === 0 || stage.length === 0 || stage.some((seat) => own.every((rule) => rule.allowed[seat] === 1))
  }
  return { ...people, front: people.front.filter(may), behind: people.behind.filter(may) }
}

/**
 * People who can only sit on the stage because of hard requirements, e.g. an invited guest. They get the free seats
 * allowed to them, front row and middle first, after those seated by rank.
 */
export function calledToStage(
  people: readonly Participant[],
  rules: readonly SeatRule[],
  { seats, axis }: HallGeometry,
  taken: readonly SeatTaken[],
): SeatGiven[] {
  const zones = rules.filter(({ constraint }) => constraint.kind === "zone" && constraint.weight === "hard")
  if (zones.length === 0) return []
  const gone = new Set(taken.map((assignment) => assignment.seatId))
  const placed = new Set(taken.map((assignment) => assignment.participationId))
  const given: SeatGiven[] = []
  for (const person of [...people].sort((a, b) => (a.id < b.id ? -1 : 1))) {
    const own = hard(rules, person.id)
    const zone = zones.find((rule) => rule.people.has(person.id))
    if (placed.has(person.id) || !zone) continue
    const open = seats.filter((seat, index) => !seat.blocked && own.every((rule) => rule.allowed[index] === 1))
    if (open.some((seat) => seat.area !== "stage")) continue
    const [seat] = open
      .filter((candidate) => !gone.has(candidate.id))
      .sort(
        (a, b) => a.rowIndex - b.rowIndex || Math.abs(a.x - axis) - Math.abs(b.x - axis) || a.seatIndex - b.seatIndex,
      )
    if (!seat) continue
    gone.add(seat.id)
    const { note } = zone.constraint
    const reason = { code: "required", kind: "zone", target: "none", names: "", note, position: 0, of: 0 } as const
    given.push({ seatId: seat.id, participationId: person.id, reason })
  }
  return given
}
