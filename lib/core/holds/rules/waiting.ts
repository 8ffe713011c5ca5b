import { type Interval, overlaps } from "@/lib/kernel/interval"

/** The time a room is held, including set-up and clear-away, in minutes since the epoch. */
export type RoomTime = Interval & { readonly roomId: string }

/**
 * The waiting holds whose room is free now. They are served in the given order: a hold that gets the room blocks later
 * ones. `standing`: the exclusive holds of the same rooms.
 */
export function noLongerWaiting<T extends RoomTime>(waiting: readonly T[], standing: readonly RoomTime[]): T[] {
  const taken = [...standing]
  return waiting.filter((hold) => {
    if (taken.some((other) => other.roomId === hold.roomId && overlaps(other, hold))) return false
    taken.push(hold)
    return true
  })
}
