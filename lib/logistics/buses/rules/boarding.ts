import type { Interval } from "@/lib/kernel/interval"
import type { BoardingMark } from "../schema"

/** A ride stays the leader's current one for so many minutes after it should have arrived. */
const STAYS = 30

/** The riders by their marks. Those who make their own way are not waited for, and do not count among `expected`. */
export function boardingOf(riders: readonly string[], marks: Readonly<Record<string, BoardingMark>>) {
  const marked = (mark: BoardingMark): string[] => riders.filter((id) => (marks[id] ?? "awaited") === mark)
  const ownWay = marked("ownWay")
  return { aboard: marked("aboard"), awaited: marked("awaited"), ownWay, expected: riders.length - ownWay.length }
}

/** The first ride that is not long over, or else the last. `rides` are earliest first. */
export const currentRide = <R extends Interval>(rides: readonly R[], now: number): R | undefined =>
  rides.find(({ to }) => to + STAYS > now) ?? rides[rides.length - 1]
