import type { Wish } from "../schema/request"
import type { CarPlan, Stop } from "../schema/trip"

type Journey = Pick<Wish, "fromId" | "toId" | "onwardIds">

/** The ids of all places of a request. */
export const placesOf = ({ fromId, toId, onwardIds = [] }: Journey): string[] => [fromId, toId, ...onwardIds]

/** Where the way back begins. */
export const lastPlaceOf = ({ toId, onwardIds }: Journey): string => onwardIds?.at(-1) ?? toId

/** The ids of the places to which the car goes along with its riders, after it has set them down at this stop. */
export const onwardFrom = (request: Wish | undefined, { leg, kind, brokenOff }: Stop): readonly string[] =>
  request?.shape === "WAIT" && leg === "OUT" && kind === "DROP_OFF" && !brokenOff ? (request.onwardIds ?? []) : []

/** The stops of a trip and, without a time, the places between them to which the car goes along. */
export const wayThrough = (
  { requests }: Pick<CarPlan, "requests">,
  stops: readonly Stop[],
): { readonly placeId: string; readonly at?: number }[] =>
  stops.flatMap((stop, nth) => {
    const request = requests.find(({ id }) => id === stop.requestId)
    const onward = onwardFrom(request, stop)
    const between = onward.at(-1) === stops[nth + 1]?.placeId ? onward.slice(0, -1) : onward
    return [stop, ...between.map((placeId) => ({ placeId }))]
  })
