// Phones take this file, so it imports no schema at run time.

import type { TransportNeeds, Wish } from "../schema/request"
import type { Stop } from "../schema/trip"

/** So many minutes at a door are not worth telling the driver. */
export const USUAL_DOOR_MINUTES = 3

/** A folded wheelchair takes a seat, and so does whoever rides along. */
export const extraSeats = ({ wheelchair = false, escort = false }: TransportNeeds): number =>
  Number(wheelchair) + Number(escort)

/** One way at a time of leaving. Of a veteran, that is a way home alone: their way there names a time of arriving. */
export const onlyLeaves = ({ shape, arrive }: Partial<Pick<Wish, "shape" | "arrive">>): boolean =>
  shape === "ONE_WAY" && !arrive

type Needing = TransportNeeds & Partial<Pick<Wish, "shape" | "arrive">>

/** Whether a stop of somebody with transport needs is at their home. */
export const isOwnDoor = (request: Needing, { leg, kind }: Pick<Stop, "leg" | "kind">): boolean =>
  (leg === "OUT" && !onlyLeaves(request)) === (kind === "PICK_UP")

/** How long the car stands at a stop: at the riders' own door, and with a wheelchair at the other end too. */
export const minutesAt = (request: Needing, stop: Pick<Stop, "leg" | "kind">): number =>
  request.wheelchair || isOwnDoor(request, stop) ? (request.doorMinutes ?? 0) : 0

type Need = "wheelchair" | "escort" | "door"

/** What a driver or a companion has to know, each in the words that `say` gives it. */
export function needWords(
  { wheelchair, escort, doorMinutes: minutes = 0 }: TransportNeeds,
  say: (need: Need, values: { minutes: number }) => string,
): string[] {
  const has = { wheelchair, escort, door: minutes > USUAL_DOOR_MINUTES }
  return (["wheelchair", "escort", "door"] as const).filter((need) => has[need]).map((need) => say(need, { minutes }))
}
