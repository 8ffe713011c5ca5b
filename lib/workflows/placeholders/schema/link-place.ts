import type { Standing } from "@/lib/core/presence/rules/answer"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"

/** A question about dishes. `chosen`: the name of the place's dish, or "". */
type Course = {
  readonly id: string
  readonly label: string
  readonly dishes: readonly { readonly id: string; readonly label: string }[]
  readonly chosen: string
}

/** A place as its unit sees it: without phone numbers, addresses or anybody's reasons. */
export type LinkPlace = {
  readonly id: string
  readonly unit: string
  readonly askedFor: string
  /** "" until the place is named. */
  readonly name: string
  readonly post: string
  readonly inPlaceOf: string
  /** A request or an approved absence. `isUnitsWord`: the unit asked for it, and so may take it back and read why it was refused. */
  readonly absence: {
    readonly id: string
    readonly standing: Standing
    readonly isUnitsWord: boolean
    readonly substituteName: string
    readonly refusal: string
  } | null
  /** What the unit may order for it. Absent where no meals are asked for. The unit does not read a diet, only that there is one. */
  readonly meal?: { readonly courses: readonly Course[]; readonly hasDiet: boolean }
  /** The published seat at the current or next meeting. `meeting` is its title, or "" if the event has no other. */
  readonly seat: { readonly at: NonNullable<ItineraryEntry["seat"]>; readonly meeting: string } | null
}
