import type { HallDescription, Seat } from "@/lib/core/venues/schema"
import type { SeatingGroup, SeatingPerson, SeatTaken } from "../schema"
import type { Constraint, ConstraintVerdict } from "./constraint"
import type { Infeasible } from "./infeasible"

/** The requirements of one plan, their current results, and whether they can be fulfilled together. */
export type ConstraintsDto = {
  planId: string
  constraints: Constraint[]
  /** Identifies this state of the list. Sent back with every change. */
  digest: string
  verdicts: ConstraintVerdict[]
  infeasible: Infeasible | null
  people: SeatingPerson[]
  groups: SeatingGroup[]
  /** The hall as described, and the seats closed for this meeting. `seats` and `tables` are derived from them. */
  description: HallDescription
  closed: string[]
  seats: readonly Seat[]
  tables: readonly { id: string; label: string }[]
  taken: readonly SeatTaken[]
  /** The number of people with a seat. An empty plan cannot be judged. */
  seated: number
  /** 常用要求 that are not in the list yet. */
  usual: Constraint[]
}
