import type { EventState } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import { isHere, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Arrival, PickUp } from "../schema/arrival"

/** Nobody waits at a station for others longer than this (minutes). */
export const LONGEST_WAIT = 30

const headsOf = (arrivals: readonly Arrival[]): number => arrivals.reduce((sum, { along }) => sum + 1 + along, 0)
const earliestFirst = (arrivals: readonly Arrival[]): Arrival[] => [...arrivals].sort((a, b) => a.at - b.at)

type Attendance = Pick<EventState, "meetings" | "presence"> & {
  readonly event: Pick<EventHead, "startsOn" | "endsOn" | "zone">
}

/** Whether a traveller comes to nothing after their arrival. Leave for one of several days does not undo a journey. */
export const staysAway = (
  { event, meetings, presence }: Attendance,
  { participationId, at }: Pick<Arrival, "participationId" | "at">,
): boolean =>
  presence.has(participationId) &&
  !isHere(presence, participationId, occasionsOfEvent(event, meetings, fromMinutes(at)))

/** The arrivals that a car has to fetch and that the dispatcher does not have. */
export const unsent = (arrivals: readonly Arrival[], context: Attendance, now: number): Arrival[] =>
  arrivals.filter(
    (arrival) => arrival.fetched && arrival.pickUpKey === "" && arrival.at > now && !staysAway(context, arrival),
  )

/** The pick-ups that the dispatcher has, earliest first. */
export function pickUpsOf(arrivals: readonly Arrival[]): PickUp[] {
  const sent = earliestFirst(arrivals.filter(({ pickUpKey }) => pickUpKey !== ""))
  return [...groupedBy(sent, ({ pickUpKey }) => pickUpKey)]
    .flatMap(([key, together]) =>
      together.slice(-1).map(({ station, destination, at }) => ({
        key,
        station,
        destination,
        at,
        heads: headsOf(together),
        arrivals: together,
      })),
    )
    .sort((a, b) => a.at - b.at)
}

type Grouping = {
  /** Of the largest vehicle. */
  readonly seats: number
  /** Whether people may still be added to this pick-up. */
  readonly isOpen: (key: string) => boolean
  readonly newKey: () => string
}

/**
 * Finds a pick-up for each of `loose`, and moves nobody of `settled`. Somebody stays in their own if they still fit it or are all
 * that is left of it, so a late train moves its pick-up. Otherwise they join another, or begin one.
 */
export function groupArrivals(settled: readonly Arrival[], loose: readonly Arrival[], grouping: Grouping): Arrival[] {
  const groups = groupedBy(
    settled.filter(({ pickUpKey }) => pickUpKey !== ""),
    ({ pickUpKey }) => pickUpKey,
  )
  const fits = (arrival: Arrival, key: string): boolean =>
    (groups.get(key) ?? []).every(
      ({ station, destination, at }, _, together) =>
        station === arrival.station &&
        destination === arrival.destination &&
        Math.abs(at - arrival.at) <= LONGEST_WAIT &&
        headsOf([...together, arrival]) <= grouping.seats,
    )
  return earliestFirst(loose).map((arrival) => {
    const own = arrival.pickUpKey === "" ? [] : [arrival.pickUpKey]
    const keys = [...own, ...[...groups.keys()].filter(grouping.isOpen)]
    const pickUpKey = keys.find((key) => fits(arrival, key)) ?? grouping.newKey()
    groups.set(pickUpKey, [...(groups.get(pickUpKey) ?? []), arrival])
    return { ...arrival, pickUpKey }
  })
}

/** Everybody who is due with the same train or flight, this person among them. */
export const onSameService = (
  arrivals: readonly Arrival[],
  { participationId, service, station, due }: Arrival,
): Arrival[] =>
  arrivals.filter(
    (other) =>
      other.participationId === participationId ||
      (service !== "" && other.service === service && other.station === station && Math.abs(other.due - due) <= 60),
  )

/** The arrivals, of which those to come whose request is gone are in no pick-up. */
export const withoutLostKeys = (
  arrivals: readonly Arrival[],
  requests: ReadonlyMap<string, unknown>,
  now: number,
): Arrival[] =>
  arrivals.map((arrival) =>
    arrival.at > now && !requests.has(arrival.pickUpKey) ? { ...arrival, pickUpKey: "" } : arrival,
  )
