import type { RoomDto } from "@/lib/core/venues/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { Prepared } from "../prepare"
import { type Audience, audienceOf } from "./audience"
import { type Bounds, boundsOf } from "./bounds"
import type { FinderInput } from "./input"
import { type PeopleClass, type Presence, peopleClasses, presenceAt } from "./people-times"
import { type RoomNature, roomNatures } from "./room-nature"
import { type Ways, waysOf } from "./ways"

/** A request with everything that can be computed in advance, so that checking many rooms and times is cheap. */
export type Finder = {
  ask: FinderInput
  prepared: Prepared
  ways: Ways
  classes: readonly PeopleClass[]
  rooms: readonly RoomNature[]
  bounds: Bounds
  audience: Audience
  /** The presence of the people at [from, to) in a venue (`ways.numberOf`; −1 = anywhere). */
  presence(from: number, to: number, venue: number): Presence
}

/** For a request that is only asked about these rooms, and about times well `within` this period. */
type Narrowed = { within?: Interval; rooms?: readonly RoomDto[] }

/** Prepares a request: busy times of rooms and people in typed arrays. People with the same busy times are grouped. */
export function finderFor(ask: FinderInput, prepared: Prepared, { within, rooms }: Narrowed = {}): Finder {
  const ways = waysOf(prepared.plan)
  const classes = peopleClasses(ask, prepared, ways, within)
  return {
    ask,
    prepared,
    ways,
    classes,
    rooms: roomNatures(ask, prepared, ways, rooms),
    bounds: boundsOf(ask, prepared),
    audience: audienceOf(ask, prepared),
    presence: (from, to, venue) => presenceAt(classes, ways, from, to, venue),
  }
}
