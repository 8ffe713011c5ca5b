import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import type { BusContext, BusPlan, BusSeat, LoadedRun, Shuttle } from "../schema"
import type { RidersWish } from "../schema/inputs"
import { type Party, pack } from "./pack"
import { loadOf, seatIndex, shuttlesOf, stillToCome, withSeats } from "./shuttles"

/** Those with the same key belong together: a delegation, a work group, or else a category. */
export const partyKey = ({ groupId, category }: Pick<Participant, "groupId" | "category">): string =>
  groupId ?? category

export const partyOf = ({ participants }: BusContext, id: string): string => {
  const person = listedAs(participants, id)
  return person ? partyKey(person) : ""
}

export const freeSeats = ({ bus, riders }: LoadedRun): number => Math.max(0, bus.seats - riders.length)

/** A run stops at the hotel that its stop names. */
export const stopsAt = ({ stop, bus }: LoadedRun, hotel: string): boolean => (stop || bus.stop).includes(hotel)

/** The runs that stop at this hotel. Where none does, all of them. */
export function runsFrom(hotel: string | undefined, runs: readonly LoadedRun[]): readonly LoadedRun[] {
  const stopping = hotel ? runs.filter((run) => stopsAt(run, hotel)) : []
  return stopping.length > 0 ? stopping : runs
}

function partiesAt({ runs, withoutBus }: Shuttle, context: BusContext): Party[] {
  // Whoever has no hotel boards with the guests of their delegation.
  const lodged = [...runs.flatMap(({ riders }) => riders), ...withoutBus].filter((id) => context.hotels.has(id))
  const hotelOfParty = new Map(lodged.map((id) => [partyOf(context, id), context.hotels.get(id)]))
  const hotelOf = (id: string): string | undefined => context.hotels.get(id) ?? hotelOfParty.get(partyOf(context, id))
  const stopsOf = new Map(
    [undefined, ...new Set(context.hotels.values())].map((hotel) => [
      hotel,
      runsFrom(hotel, runs)
        .map(({ busId }) => busId)
        .join(),
    ]),
  )
  const together = groupedBy(withoutBus, (id) => `${partyOf(context, id)} ${stopsOf.get(hotelOf(id))}`)
  const aboard = new Map(runs.map((run) => [run, groupedBy(run.riders, (id) => partyOf(context, id))]))
  return [...together.values()].map((people) => {
    const [first = ""] = people
    const possible = runsFrom(hotelOf(first), runs)
    const fellows = (run: LoadedRun): number => aboard.get(run)?.get(partyOf(context, first))?.length ?? 0
    const [home] = possible.filter((run) => fellows(run) > 0).sort((a, b) => fellows(b) - fellows(a))
    return { people, buses: possible.map(({ busId }) => busId), home: home?.busId }
  })
}

/** Places those without a bus at one meeting. A bus becomes somebody's usual one only if it has room at all their other meetings. */
function seatsAt(shuttle: Shuttle, coming: readonly Shuttle[], plan: BusPlan, context: BusContext): BusSeat[] {
  const usual = seatIndex(plan.seats).get(null)
  const placed = pack(partiesAt(shuttle, context), new Map(shuttle.runs.map((run) => [run.busId, freeSeats(run)])))
  const others = coming.map(({ runs, withoutBus }) => ({
    waiting: new Set(withoutBus),
    free: new Map(runs.map((run) => [run.busId, freeSeats(run)])),
  }))
  return [...placed].map(([participationId, busId]) => {
    const touched = others.filter(({ waiting, free }) => waiting.has(participationId) && free.has(busId))
    const always = !usual?.has(participationId) && touched.every(({ free }) => (free.get(busId) ?? 0) > 0)
    if (always) for (const { free } of touched) free.set(busId, (free.get(busId) ?? 0) - 1)
    return { participationId, busId, meetingId: always ? null : shuttle.meeting.id }
  })
}

export type RidersProposal = {
  readonly put: readonly BusSeat[]
  readonly drop: readonly BusSeat[]
  /** The meetings to come as they would be. */
  readonly shuttles: readonly Shuttle[]
  readonly seen: string
}

/** Places people meeting by meeting from the largest, and does so once for each of the `turns`, which say who is placed. */
function proposeInTurns(
  plan: BusPlan,
  context: BusContext,
  wish: RidersWish,
  now: number,
  turns: readonly ((id: string) => boolean)[],
): RidersProposal {
  const drop = wish.anew ? plan.seats.filter(({ busId }) => busId !== null) : []
  const put: BusSeat[] = []
  const judge = () => {
    const proposed = withSeats(plan, put, drop)
    return { proposed, coming: stillToCome(shuttlesOf(proposed, context), now) }
  }
  let state = judge()
  if (wish.lodgedOnly) {
    const atHome = new Set(state.coming.flatMap(({ withoutBus }) => withoutBus).filter((id) => !context.hotels.has(id)))
    put.push(...[...atHome].map((participationId) => ({ participationId, meetingId: null, busId: null })))
    state = judge()
  }
  for (const hasTurn of turns)
    for (const { meeting } of [...state.coming].sort((a, b) => b.withoutBus.length - a.withoutBus.length)) {
      const shuttle = state.coming.find((other) => other.meeting === meeting)
      const seats = shuttle
        ? seatsAt({ ...shuttle, withoutBus: shuttle.withoutBus.filter(hasTurn) }, state.coming, state.proposed, context)
        : []
      put.push(...seats)
      if (seats.length > 0) state = judge()
    }
  return { put, drop, shuttles: state.coming, seen: fingerprint(JSON.stringify([put, drop])) }
}

/**
 * A bus for everybody who lacks one. Where that would leave a hotel guest without, the guests of all meetings are placed before anybody
 * else. Whoever makes their own way keeps doing so.
 */
export function proposeRiders(plan: BusPlan, context: BusContext, wish: RidersWish, now: number): RidersProposal {
  const isGuest = (id: string): boolean => context.hotels.has(id)
  const anybody = (): boolean => true
  const together = proposeInTurns(plan, context, wish, now, [anybody])
  return together.shuttles.some(({ withoutBus }) => withoutBus.some(isGuest))
    ? proposeInTurns(plan, context, wish, now, [isGuest, anybody])
    : together
}

/** A bus for those of these people who lack one. */
export const proposeFor = (plan: BusPlan, context: BusContext, ids: ReadonlySet<string>): RidersProposal =>
  proposeInTurns(plan, context, { anew: false, lodgedOnly: false }, -Infinity, [(id) => ids.has(id)])

/** The riders of a bus on its fullest run, and how many of them the proposal has put there. */
export function proposedLoad(
  { shuttles, put }: RidersProposal,
  busId: string,
): { riders: readonly string[]; added: number } {
  const [run] = shuttles
    .flatMap(({ runs }) => runs.filter((own) => own.busId === busId))
    .sort((a, b) => b.riders.length - a.riders.length)
  const riders = run?.riders ?? []
  const placed = new Set(
    put
      .filter((seat) => seat.busId === busId && (seat.meetingId ?? run?.meetingId) === run?.meetingId)
      .map(({ participationId }) => participationId),
  )
  return { riders, added: riders.filter((id) => placed.has(id)).length }
}

/** The most that a bus carries on a run to come. One without runs counts all whose usual bus it is. */
export const takenSeats = (plan: BusPlan, coming: readonly Shuttle[], busId: string): number =>
  coming.some(({ runs }) => runs.some((run) => run.busId === busId))
    ? loadOf(coming, busId)
    : plan.seats.filter((seat) => seat.busId === busId && seat.meetingId === null).length

/** The keys of the parties that ride more than one bus to some meeting. Leaders are with their bus, not their party. */
export function splitParties(shuttles: readonly Shuttle[], context: BusContext): string[] {
  const split = shuttles.flatMap(({ runs }) => {
    const keys = runs.flatMap(({ bus, riders }) => [
      ...new Set(riders.filter((id) => id !== bus.leaderId).map((id) => partyOf(context, id))),
    ])
    return keys.filter((key, at) => keys.indexOf(key) < at)
  })
  return [...new Set(split)]
}
