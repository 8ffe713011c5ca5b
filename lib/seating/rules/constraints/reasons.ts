import { enumerated } from "@/lib/kernel/listed"
import type { SeatGiven, SeatReason } from "../../schema"
import type { Constraint } from "../../schema/constraint"
import type { PlacedPeople } from "./placed"

const LONGEST = 120

/** The reason for a move: the deciding requirement, the people to sit with or away from, and the office's own text. */
function requiredReason(constraint: Constraint, id: string, { company }: PlacedPeople): SeatReason {
  const others = "people" in constraint && constraint.kind !== "tellers" ? constraint.people : []
  const names = others.flatMap((other) => (other === id ? [] : (company.personOf.get(other)?.name ?? [])))
  return {
    code: "required",
    kind: constraint.kind,
    target: constraint.kind === "near" ? constraint.target : constraint.kind === "tellers" ? "ballotBox" : "none",
    names: enumerated(names).slice(0, LONGEST),
    note: constraint.note,
    position: 0,
    of: 0,
  }
}

/** The reason for a place in a zone that has a requirement, which matters more than the order within the zone. */
export function zonedReason(reason: SeatReason, zone: Constraint): SeatReason {
  if (!("position" in reason) || reason.code === "required") return reason
  const { position, of } = reason
  return { code: "required", kind: "zone", target: "none", names: "", note: zone.note, position, of }
}

/** If only an exhaustive search found a plan, the requirements together decide every seat. */
const SEARCHED: SeatReason = {
  code: "required",
  kind: "all",
  target: "none",
  names: "",
  note: "",
  position: 0,
  of: 0,
}

/**
 * The plan after improvement: seats from `placed`. Original reasons are kept where they are still true; otherwise the
 * reason is the requirement that moved a person, or the person they made room for.
 */
export function withReasons(
  given: readonly SeatGiven[],
  placed: PlacedPeople,
  decidedBy: ReadonlyMap<string, Constraint>,
  gaveWayTo: ReadonlyMap<string, string>,
  searched: boolean,
): SeatGiven[] {
  return given.map((assignment) => {
    const id = assignment.participationId
    const seatId = placed.index.seats[placed.seatOf.get(id) ?? -1]?.id ?? assignment.seatId
    const constraint = decidedBy.get(id)
    if (seatId === assignment.seatId) return assignment
    if (constraint) return { seatId, participationId: id, reason: requiredReason(constraint, id, placed) }
    const to = gaveWayTo.get(id)
    if (to === undefined)
      return searched ? { seatId, participationId: id, reason: SEARCHED } : { ...assignment, seatId }
    const name = placed.company.personOf.get(to)?.name ?? ""
    return { seatId, participationId: id, reason: { code: "gave_way", to: name.slice(0, LONGEST) } }
  })
}
