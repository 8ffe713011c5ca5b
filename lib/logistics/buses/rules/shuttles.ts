import { onSiteOf } from "@/lib/core/meetings/rules/remote"
import { familyOf, meetingTree } from "@/lib/core/meetings/rules/tree"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan, ScopeRole } from "@/lib/core/meetings/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { comingTo, heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import {
  type Bus,
  type BusContext,
  type BusFacts,
  type BusPlan,
  type BusRun,
  type BusSeat,
  LEGS,
  type Leg,
  type Ride,
  type Shuttle,
} from "../schema"
import { seatsToCome } from "./past-seats"
import { staysFor } from "./staying-on"

/** Those who serve at a meeting are there before the buses, so they ride only if they are given a bus. */
const NEED_A_RIDE: readonly ScopeRole[] = ["ATTEND", "CHAIR", "SPEAK"]

export const seatKey = ({ participationId, meetingId }: Omit<BusSeat, "busId">): string =>
  `${participationId} ${meetingId ?? ""}`

/** The bus of each person, by meeting and (null) for the whole event. */
export const seatIndex = oncePer((seats: BusPlan["seats"]): Map<string | null, Map<string, string | null>> => {
  const byMeeting = [...groupedBy(seats, ({ meetingId }) => meetingId)]
  return new Map(byMeeting.map(([id, own]) => [id, new Map(own.map((seat) => [seat.participationId, seat.busId]))]))
})

/** The plan without the seats in the places of `drop`, and with those of `put`. */
export function withSeats(
  plan: BusPlan,
  put: readonly BusSeat[],
  drop: readonly Omit<BusSeat, "busId">[] = [],
): BusPlan {
  const replaced = new Set([...put, ...drop].map(seatKey))
  return { ...plan, seats: [...plan.seats.filter((seat) => !replaced.has(seatKey(seat))), ...put] }
}

export const isAwayFrom = (presence: Presence, id: string, meeting: Pick<MeetingPlan, "id" | "from">): boolean =>
  !isHere(presence, id, heldOf(meeting))

/** When a run is on the road in this direction. Null when it does not drive that way. */
function legTime(run: Pick<BusRun, "before" | "after" | "minutes">, leg: Leg, meeting: Interval): Interval | null {
  const offset = leg === "out" ? run.before : run.after
  if (offset === null) return null
  const from = leg === "out" ? meeting.from - offset : meeting.to + offset
  return { from, to: from + run.minutes }
}

type Loaded = Omit<Shuttle, "stayingOn" | "alreadyThere">

function shuttleOf(meeting: Shuttle["meeting"], runs: readonly BusRun[], plan: BusPlan, context: BusContext): Loaded {
  const { participants, presence } = context
  const family = familyOf(context.meetings, meeting.id)
  const parts = context.meetings.filter(
    (part) => family.has(part.id) && !part.cancelled && (part.from ?? meeting.from) < meeting.to,
  )
  const coming = (roles: readonly ScopeRole[]): Set<string> =>
    new Set(parts.flatMap((part) => onSiteOf(part, participants, comingTo(part, participants, presence, roles))))
  const loaded = plan.buses.flatMap((bus) =>
    runs.filter(({ busId }) => busId === bus.id).map((run) => ({ ...run, bus, riders: [] as string[] })),
  )
  const ridersOf = new Map(loaded.map(({ busId, riders }) => [busId, riders]))
  const leaders = new Set<string>()
  for (const { bus, riders } of loaded)
    if (bus.leaderId && !isAwayFrom(presence, bus.leaderId, meeting)) {
      riders.push(bus.leaderId)
      leaders.add(bus.leaderId)
    }
  const index = seatIndex(plan.seats)
  const usual = index.get(null)
  const once = index.get(meeting.id)
  const needing = coming(NEED_A_RIDE)
  const serving = coming(["SERVE"])
  const ownWay: string[] = []
  const withoutBus: string[] = []
  for (const { id } of participants) {
    const named = once?.has(id) ?? false
    const rides = needing.has(id) || serving.has(id) || (named && !isAwayFrom(presence, id, meeting))
    if (!rides || leaders.has(id)) continue
    const busId = (named ? once : usual)?.get(id)
    const riders = busId ? ridersOf.get(busId) : undefined
    if (riders) riders.push(id)
    else if (needing.has(id)) (busId === null ? ownWay : withoutBus).push(id)
  }
  const roomIds = [meeting, ...parts].map(({ roomId }) => roomId)
  const roomId = roomIds.find((id) => id !== null)
  const ends = loaded.flatMap((run) => LEGS.flatMap((leg) => legTime(run, leg, meeting)?.to ?? []))
  return {
    meeting,
    venue: context.rooms.find(({ id }) => id === roomId)?.venueName ?? meeting.title,
    runs: loaded,
    ownWay,
    withoutBus,
    endsAt: Math.max(meeting.from, ...ends),
  }
}

/** Says of each shuttle who stays at its venue for a further meeting, and who has stayed for it. */
function withThoseStaying(loaded: readonly Loaded[], context: BusContext): Shuttle[] {
  const { meetings, participants, presence, rooms } = context
  const shuttles = loaded.map((shuttle) => ({
    ...shuttle,
    stayingOn: new Map<string, Shuttle["meeting"]>(),
    alreadyThere: new Set<string>(),
  }))
  const tree = meetingTree(meetings)
  const venues = new Map(rooms.map(({ id, venueName }) => [id, venueName]))
  const scheduled = scheduledOf(meetings)
  for (const { meeting, venue, runs, stayingOn } of shuttles)
    for (const next of scheduled) {
      if (next.from < meeting.to || next.from > meeting.to + DAY || venues.get(next.roomId ?? "") !== venue) continue
      const lineage = [next.id, ...tree.ancestorsOf(next.id)]
      const fetching = shuttles.find((other) => other.meeting.from >= meeting.to && lineage.includes(other.meeting.id))
      const outs = fetching ? fetching.runs.map((run) => ({ run, out: legTime(run, "out", fetching.meeting) })) : []
      for (const run of runs) {
        const back = legTime(run, "back", meeting)
        if (!back || ![null, ...outs.map(({ out }) => out)].some((out) => staysFor(next, back, out))) continue
        const coming = new Set(comingTo(next, participants, presence, [...NEED_A_RIDE, "SERVE"]))
        for (const id of run.riders) {
          const out = outs.find((other) => other.run.riders.includes(id))?.out ?? null
          if (!coming.has(id) || stayingOn.has(id) || !staysFor(next, back, out)) continue
          stayingOn.set(id, next)
          fetching?.alreadyThere.add(id)
        }
      }
    }
  return shuttles
}

/** The meetings that have buses, earliest first, with who rides which. The people of the meetings below one ride with it. */
export function shuttlesOf(plan: BusPlan, context: BusContext): Shuttle[] {
  const runs = groupedBy(plan.runs, ({ meetingId }) => meetingId)
  const loaded = scheduledOf(context.meetings)
    .filter(({ id }) => runs.has(id))
    .map((meeting) => shuttleOf(meeting, runs.get(meeting.id) ?? [], plan, context))
  return withThoseStaying(loaded, context)
}

/** Those whose last bus has not arrived. */
export const stillToCome = (shuttles: readonly Shuttle[], now: number): Shuttle[] =>
  shuttles.filter(({ endsAt }) => endsAt > now)

/** Every leg of these shuttles, earliest first. */
export const ridesOf = (shuttles: readonly Shuttle[]): Ride[] =>
  shuttles
    .flatMap(({ meeting, venue, runs, stayingOn, alreadyThere }) =>
      runs.flatMap((run) =>
        LEGS.flatMap((leg): Ride[] => {
          const time = legTime(run, leg, meeting)
          const stop = run.stop || run.bus.stop
          const way = leg === "out" ? { start: stop, end: venue } : { start: venue, end: stop }
          const off = leg === "out" ? alreadyThere : stayingOn
          const riders = off.size > 0 ? run.riders.filter((id) => !off.has(id)) : run.riders
          return time ? [{ ...time, ...way, key: `${run.id} ${leg}`, leg, run, riders, meeting }] : []
        }),
      ),
    )
    .sort((a, b) => a.from - b.from)

/** The rides of each person, earliest first. */
function ridesByRider(rides: readonly Ride[]): Map<string, Ride[]> {
  const byRider = new Map<string, Ride[]>()
  for (const ride of rides)
    for (const id of ride.riders) {
      const own = byRider.get(id)
      if (own) own.push(ride)
      else byRider.set(id, [ride])
    }
  return byRider
}

/** Those who stay on for a meeting and whose next ride is no bus back, by that meeting. Whoever makes their own way from it needs none. */
export function leftAtVenue(shuttles: readonly Shuttle[]): Map<Shuttle["meeting"], string[]> {
  const staying = shuttles.flatMap(({ stayingOn }) => Array.from(stayingOn, ([id, next]) => ({ id, next })))
  const rides = ridesByRider(staying.length > 0 ? ridesOf(shuttles) : [])
  const left = staying.filter(({ id, next }) => {
    const own = shuttles.find(({ meeting }) => meeting.id === next.id)
    if (own && (own.ownWay.includes(id) || own.stayingOn.has(id))) return false
    const ride = rides.get(id)?.find(({ from }) => from >= next.to)
    return ride?.leg !== "back" || ride.from > next.to + DAY / 2
  })
  return new Map(
    Array.from(
      groupedBy(left, ({ next }) => next),
      ([next, own]) => [next, [...new Set(own.map(({ id }) => id))]],
    ),
  )
}

/** The most that a bus carries on one of these shuttles. */
export const loadOf = (shuttles: readonly Shuttle[], busId: string): number =>
  Math.max(
    0,
    ...shuttles.flatMap(({ runs }) => runs.filter((run) => run.busId === busId).map((run) => run.riders.length)),
  )

/** Those who have a bus, and are away from every meeting to come that has buses. */
export function absentRiders(plan: BusPlan, coming: readonly Shuttle[], presence: Presence): string[] {
  if (coming.length === 0) return []
  const asked = seatsToCome(plan, coming).filter(
    ({ participationId, busId }) => busId !== null && presence.has(participationId),
  )
  return [...new Set(asked.map(({ participationId }) => participationId))].filter((id) =>
    coming.every(({ meeting }) => isAwayFrom(presence, id, meeting)),
  )
}

/** From the first departure of a run to its last arrival. */
export function runTime(run: BusRun, meeting: Interval): Interval {
  const out = legTime(run, "out", meeting)
  const back = legTime(run, "back", meeting)
  return { from: (out ?? back ?? meeting).from, to: (back ?? out ?? meeting).to }
}

/** The leader of a bus, and those whose usual bus it is. Once it has runs, only those who ride on one of them. */
export function usualRiders(
  { seats, shuttles, buses }: BusPlan & Pick<BusFacts, "shuttles">,
  { id, leaderId }: Bus,
): string[] {
  const leaders = new Set(buses.map((bus) => bus.leaderId))
  const usual = seatIndex(seats).get(null) ?? new Map<string, string | null>()
  const runs = shuttles.flatMap((shuttle) => shuttle.runs.filter(({ busId }) => busId === id))
  const riding = runs.length > 0 ? new Set(runs.flatMap(({ riders }) => riders)) : usual.keys()
  return [
    ...(leaderId ? [leaderId] : []),
    ...[...riding].filter((rider) => usual.get(rider) === id && !leaders.has(rider)),
  ]
}

/** Those who lack a bus to one of these meetings, each once. */
export const lackingBus = (shuttles: readonly Shuttle[]): string[] => [
  ...new Set(shuttles.flatMap(({ withoutBus }) => withoutBus)),
]

/** The runs that carry people who are not on the usual list of their bus, with those people. */
export function occasionalRiders(
  facts: BusPlan & Pick<BusFacts, "shuttles">,
): { meeting: Shuttle["meeting"]; bus: Bus; riders: string[] }[] {
  const usual = new Map(facts.buses.map((bus) => [bus.id, new Set(usualRiders(facts, bus))]))
  return facts.shuttles
    .flatMap(({ meeting, runs }) =>
      runs.map(({ bus, riders }) => ({ meeting, bus, riders: riders.filter((id) => !usual.get(bus.id)?.has(id)) })),
    )
    .filter(({ riders }) => riders.length > 0)
}

/** The rides for which their bus is still on the road. */
export const clashingRides = (shuttles: readonly Shuttle[]): Ride[] =>
  [...groupedBy(ridesOf(shuttles), ({ run }) => run.busId).values()].flatMap((rides) =>
    rides.filter((ride, at) => rides.slice(0, at).some((other) => overlaps(other, ride))),
  )

/** The ids of the meetings from which a bus cannot drive back, because it is fetching people for another of them. */
export function returnsInTheWay(
  meetings: readonly (Interval & { readonly id: string })[],
  times: Pick<BusRun, "before" | "after" | "minutes">,
): string[] {
  const outward = meetings.flatMap((meeting) => legTime(times, "out", meeting) ?? [])
  return meetings.flatMap((meeting) => {
    const back = legTime(times, "back", meeting)
    return back && outward.some((out) => overlaps(out, back)) ? meeting.id : []
  })
}
