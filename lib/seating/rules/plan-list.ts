import { walkingPlaces } from "@/lib/core/venues/rules/walking-order"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingPerson, SeatingSeat } from "../schema"

/** "" = everybody, "tray" = people without a seat, otherwise the id of a delegation or a category. */
export type ListFilter = string

/** The people of a plan as listed: those without a seat first, the others in walking order. */
export function planList(
  people: readonly SeatingPerson[],
  placeOf: ReadonlyMap<string, SeatingSeat>,
  geometry: HallGeometry,
  filter: ListFilter,
): SeatingPerson[] {
  const places = walkingPlaces(geometry)
  const placeIn = ({ id }: SeatingPerson): number => places.get(placeOf.get(id)?.seatId ?? "") ?? -1
  return people
    .filter((person) =>
      filter === "tray"
        ? !placeOf.has(person.id)
        : filter === "" || person.groupId === filter || person.category === filter,
    )
    .map((person) => ({ person, place: placeIn(person) }))
    .sort((a, b) => a.place - b.place)
    .map(({ person }) => person)
}
