import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingCustoms, SeatingSettings } from "../schema"
import { numberedTables } from "./tables/claims"

/** The most seats of a generated top table. */
export const LONGEST_TOP_TABLE = 15

/** Whether the organiser's ranks decide who sits at the top table. In a congress's office, duties and titles do. */
export const seatsByGivenRank = ({ eventType = "congress" }: Pick<SeatingCustoms, "eventType"> = {}): boolean =>
  !ASSEMBLIES[eventType].followsCongressRules

/**
 * Who of the attendees, given in order of rank, belongs at a top table of `seats`: the chairs and everybody with a rank, even if they
 * do not fit. Ranks for everybody, or for most of a large audience,
 * order the whole room instead, so then only the first belong there. The same holds with `hostsByRank`, where
 * ranks are only the order of the list, so observers stay in the audience.
 */
export function topTablePeople(
  attendees: readonly Participant[],
  chairs: ReadonlySet<string>,
  seats: number,
  { hostsByRank }: Pick<SeatingSettings, "hostsByRank"> = {},
): Participant[] {
  const ranked = attendees.filter(
    ({ id, rank, category }) => rank !== null && !chairs.has(id) && !(hostsByRank && category === "OBSERVER"),
  )
  const ordersWholeRoom =
    hostsByRank ||
    attendees.every(({ rank, category }) => rank !== null || category === "STAFF") ||
    ranked.length > Math.max(LONGEST_TOP_TABLE, attendees.length / 2)
  const chosen = new Set(ordersWholeRoom ? ranked.slice(0, Math.max(0, seats - chairs.size)) : ranked)
  return attendees.filter((person) => chairs.has(person.id) || chosen.has(person))
}

/** The seats on the stage and at the head table of a dinner. */
export function topTableSeats(geometry: HallGeometry): Set<string> {
  const main = new Set(
    numberedTables(geometry)
      .filter((table) => table.main)
      .map(({ id }) => id),
  )
  return new Set(
    geometry.seats.filter(({ area, table }) => area === "stage" || main.has(table ?? "")).map(({ id }) => id),
  )
}

/** Whether somebody is kept off the hosts' side of a table. */
export const facesHosts = ({ rank, standsForId }: Participant, { hostsByRank }: SeatingSettings): boolean =>
  hostsByRank === true && rank === null && !standsForId
