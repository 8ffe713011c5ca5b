import type { Seat } from "@/lib/core/venues/schema"
import type { SeatingPerson, SeatingPlanDto, SeatingSeat } from "@/lib/seating/schema"
import type { PlaceIndex } from "@/lib/seating/schema/placing"
import type { Judge } from "./use-placing"
import type { Bindings } from "./use-requirements"

/** The data of the editor for drawing and judging moves, passed to all its parts. */
export type SeatScene = {
  readonly eventId: string
  /** The title of the meeting. */
  readonly title: string
  readonly mayEdit: boolean
  /** As read by the page. */
  readonly plan: SeatingPlanDto
  /** The seats on screen: the plan plus own steps since then. */
  readonly seats: readonly SeatingSeat[]
  readonly index: PlaceIndex
  readonly people: ReadonlyMap<string, SeatingPerson>
  readonly seatOf: ReadonlyMap<string, Seat>
  /** The position of each delegation in the fixed order, which determines its colour and pattern. */
  readonly groupPlace: ReadonlyMap<string, number>
  /** Evaluates whether people fit on a seat, as text. */
  readonly judge: Judge
  /** The requirements that apply to a person. */
  readonly bindings: Bindings
}
