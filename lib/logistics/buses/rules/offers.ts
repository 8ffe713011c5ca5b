import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { BusContext, BusPlan, BusSeat, LoadedRun, Shuttle } from "../schema"
import { OWN_WAY } from "../schema/inputs"
import { freeSeats, partyOf, runsFrom } from "./propose"
import { seatIndex } from "./shuttles"

/** One way to give somebody a ride to every meeting for which they lack one. */
export type Offer = {
  /** The id of the bus, or OWN_WAY. */
  readonly key: string
  readonly seats: readonly BusSeat[]
  /** Their first run on it, with the seats that are left on its fullest. Null for their own way. */
  readonly first: { readonly shuttle: Shuttle; readonly run: LoadedRun; readonly free: number } | null
}

const MOST_BUSES_OFFERED = 4

/**
 * The best first: the bus of the person whom they stand for, then one from their hotel, with most of their delegation, with most
 * room. The last offer is their own way. None for somebody who lacks nothing.
 */
export function offersFor(id: string, plan: BusPlan, coming: readonly Shuttle[], context: BusContext): Offer[] {
  const gaps = coming.filter(({ withoutBus }) => withoutBus.includes(id))
  const usual = seatIndex(plan.seats).get(null)
  const principal = listedAs(context.participants, id)?.standsForId ?? ""
  const hotel = context.hotels.get(id) ?? context.hotels.get(principal)
  const party = partyOf(context, id)
  const ranked = ({ runs }: Shuttle): LoadedRun[] => {
    const near = runsFrom(hotel, runs)
    const merit = (run: LoadedRun): number =>
      (run.busId === usual?.get(principal) ? 4e6 : 0) +
      (near.includes(run) ? 2e6 : 0) +
      run.riders.filter((rider) => partyOf(context, rider) === party).length * 1000 +
      freeSeats(run)
    const open = runs.filter((run) => freeSeats(run) > 0).map((run) => ({ run, merit: merit(run) }))
    return open.sort((a, b) => b.merit - a.merit).map(({ run }) => run)
  }
  const choices = gaps.map((shuttle) => ({ shuttle, open: ranked(shuttle) }))
  const seat = (meetingId: string | null, busId: string | null): BusSeat => ({ participationId: id, meetingId, busId })
  const offerOf = (busId: string): Offer[] => {
    const own = choices.flatMap(({ shuttle, open }) =>
      open.filter((run) => run.busId === busId).map((run) => ({ shuttle, run })),
    )
    const running = gaps.filter(({ runs }) => runs.some((run) => run.busId === busId))
    const always = !usual?.has(id) && own.length === running.length
    const seats = choices.flatMap(({ shuttle, open }) => {
      const run = open.find((other) => other.busId === busId) ?? open[0]
      return !run || (always && run.busId === busId) ? [] : seat(shuttle.meeting.id, run.busId)
    })
    const free = Math.min(...own.map(({ run }) => freeSeats(run)))
    const all = always ? [seat(null, busId), ...seats] : seats
    return own.slice(0, 1).map((first) => ({ key: busId, seats: all, first: { ...first, free } }))
  }
  const widest = [...choices].sort((a, b) => b.open.length - a.open.length)
  const busIds = [...new Set(widest.flatMap(({ open }) => open.map(({ busId }) => busId)))]
  const ownWay = usual?.has(id) ? gaps.map(({ meeting }) => seat(meeting.id, null)) : [seat(null, null)]
  return gaps.length === 0
    ? []
    : [...busIds.slice(0, MOST_BUSES_OFFERED).flatMap(offerOf), { key: OWN_WAY, seats: ownWay, first: null }]
}
