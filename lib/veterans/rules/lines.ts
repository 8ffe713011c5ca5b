import { LEGS, type Leg } from "@/lib/cars/cars/schema/request"
import type { Travel } from "@/lib/cars/dispatch/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Refusal } from "@/lib/kernel/outcome"
import type { Stage, Way } from "../schema/phone"
import type { MissingCause, Ride, Round, Stop, StopState, Team } from "../schema/round"
import type { Veteran } from "../schema/veteran"
import { areaOf, homeKey, type NamedPlace } from "./address"
import { farFrom } from "./far"
import { isOnRoll } from "./roll"
import { isAway, legsWithoutCar, stageOf } from "./way"

/** The minutes assumed between two areas for which the office has typed none. */
export const ASSUMED_MINUTES = 15
/** Nobody is called on between 12:00 and 14:00, in a day that goes on afterwards. */
const NOON = { from: 720, to: 840 }

/** All that is known of a round. `travel` is by the names of places, and `rides` by person. */
export type RoundFacts = {
  readonly round: Round
  readonly today: string
  readonly veterans: readonly Veteran[]
  readonly teams: readonly Team[]
  readonly stops: readonly Stop[]
  readonly rides: ReadonlyMap<string, Ride>
  readonly places: readonly NamedPlace[]
  readonly travel: Travel
  /** The city or county of the office, where its name has one. */
  readonly ownPlace?: string
}

/** One person in a round. `number`: their place in the team's day, or 0. Only a check-up has `way` and `stage`, and while it is open only for those on the roll. */
export type RoundLine = {
  readonly veteran: Veteran
  readonly stop: Stop
  readonly team: Team | null
  readonly address: string
  /** They would have to be called on or fetched in another city. */
  readonly isFar: boolean
  readonly area: string
  readonly ride: Ride | null
  readonly way: Way | null
  readonly stage: Stage | null
  /** The legs that are still needed and have no car. */
  readonly carless: readonly Leg[]
  readonly state: StopState
  /** Why they are missing, or what is still open about the way home of somebody who has been examined. */
  readonly why: MissingCause | null
  readonly number: number
  readonly minute: number | null
}

export const blankStop = (personId: string): Stop => ({
  personId,
  teamId: null,
  day: "",
  position: 0,
  minute: null,
  result: "",
  address: "",
  note: "",
  resultBy: "",
  visitedOn: "",
  counted: false,
  backMinute: null,
  ownWay: false,
  carAsked: false,
})

export const noonBreak = ({ startMinute, endMinute }: Round): number =>
  startMinute < NOON.from && endMinute > NOON.to ? NOON.to - NOON.from : 0

/** Whether a person belongs to a round's roll. An open round follows the office's roll, but keeps whom it has visited; a closed one keeps its own. */
function isDue(round: Round, veteran: Veteran, stop: Stop | undefined, today: string): boolean {
  if (round.closed) return stop?.counted ?? false
  const wasVisited = stop?.result === "visited" && (veteran.diedOn === null || stop.visitedOn <= veteran.diedOn)
  const isListed = isOnRoll(veteran, round.fromDay > today ? round.fromDay : today) && veteran.fromDay <= round.untilDay
  if (!isListed && !wasVisited) return false
  if (round.scope === "picked") return stop !== undefined
  if (round.scope === "veterans") return veteran.standing === "veteran"
  return round.scope === "all" || veteran.papers !== ""
}

export const wantsCar = ({ kind }: Round, { veteran, stop }: Pick<RoundLine, "veteran" | "stop">): boolean =>
  kind === "checkUp" && !veteran.ownWay && !stop.ownWay

/** What a stop's ride says of the way to a check-up and home. */
function wayOf({ round, today }: RoundFacts, line: Pick<RoundLine, "veteran" | "stop" | "ride">): Way {
  const { stop, ride } = line
  const tripOf = (leg: Leg) => ride?.legs[leg].trip
  const usual = stop.minute === null ? null : stop.minute + round.stopMinutes
  return {
    byCar: wantsCar(round, line) && (stop.result !== "visited" || stop.carAsked),
    ownWay: stop.ownWay,
    ownLeg: stop.ownLeg,
    isPast: (stop.day || round.untilDay) < today,
    isUnplanned: stop.day === "",
    out: tripOf("OUT")?.progress ?? null,
    back: tripOf("BACK")?.progress ?? null,
    implied: LEGS.filter((leg) => tripOf(leg)?.isDone && tripOf(leg)?.ticked === "ahead"),
    backMinute: (stop.backMinute ?? 0) > (stop.minute ?? 0) ? stop.backMinute : usual,
  }
}

type Unjudged = Omit<RoundLine, "state" | "why">

function whyMissing({ round, today }: RoundFacts, line: Unjudged): MissingCause | null {
  const { stop, team, address, ride, stage, carless } = line
  if (round.closed) return null
  const withoutCar = carless.length === 0 ? null : ride ? "noCar" : "noRide"
  if (isAway(stage) && withoutCar) return withoutCar
  if (isAway(stage) && stop.result !== "" && stop.day < today) return "notHome"
  if (stop.result === "visited" || stop.result === "declined") return null
  if (stop.result === "notMet") return round.kind === "checkUp" ? "notToday" : "notMet"
  if (address === "" && (round.kind !== "checkUp" || wantsCar(round, line))) return "noAddress"
  if (!team || stop.day === "") return line.isFar ? "far" : "unplanned"
  if (stop.day < today) return "overdue"
  if (!team.leader) return "noLeader"
  return withoutCar
}

/** The minutes from one area to another. */
export function minutesBetween({ places, minutes }: Travel, from: string, to: string): number {
  return from === to ? 0 : (minutes[places.indexOf(from)]?.[places.indexOf(to)] ?? ASSUMED_MINUTES)
}

/** When somebody is at their check-up: when their car sets them down, or else as planned. */
const arrivalOf = ({ ride, stop }: Unjudged): number | null => ride?.arrival ?? stop.minute

/** The tours of a round: the lines of each team and day, in their order. Those who have declined are in none. */
export function toursOf<Line extends Unjudged>(lines: readonly Line[]): Line[][] {
  const planned = lines
    .filter(({ team, stop }) => team && stop.day !== "" && stop.result !== "declined")
    .sort(
      (a, b) =>
        a.stop.day.localeCompare(b.stop.day) ||
        (arrivalOf(a) ?? 0) - (arrivalOf(b) ?? 0) ||
        a.stop.position - b.stop.position,
    )
  return [...groupedBy(planned, ({ stop }) => `${stop.teamId} ${stop.day}`).values()]
}

/** Gives the lines of one tour their numbers and times. Two people of one household are one call. */
function timed({ round, travel }: RoundFacts, tour: readonly Unjudged[]): Unjudged[] {
  let minute = round.startMinute
  let call = 1
  return tour.map((line, index) => {
    const before = tour[index - 1]
    if (before && homeKey(before.address) !== homeKey(line.address)) {
      minute += round.stopMinutes + minutesBetween(travel, before.area, line.area)
      call += 1
    }
    if (noonBreak(round) > 0 && minute >= NOON.from && minute < NOON.to) minute = NOON.to
    return {
      ...line,
      ...(round.kind === "checkUp" ? { number: index + 1, minute: arrivalOf(line) } : { number: call, minute }),
    }
  })
}

/** The roll of a round: one line for each person, and each in exactly one state. Nothing else counts people. */
export function linesOf(facts: RoundFacts): RoundLine[] {
  const { round, today, veterans, teams, stops, rides, places } = facts
  const stopOf = new Map(stops.map((stop) => [stop.personId, stop]))
  const livesFar = farFrom(facts)
  const lines = veterans
    .filter((veteran) => isDue(round, veteran, stopOf.get(veteran.personId), today))
    .map((veteran): Unjudged => {
      const stop = stopOf.get(veteran.personId) ?? blankStop(veteran.personId)
      const address = stop.address || veteran.address
      const entered = stop.address === "" ? veteran.area : ""
      const area = areaOf(address, entered, places)
      const isFar = (round.kind !== "checkUp" || !veteran.ownWay) && livesFar({ address, area }, entered)
      const team = teams.find(({ id }) => id === stop.teamId) ?? null
      const known = { veteran, stop, team, address, area, isFar, ride: rides.get(veteran.personId) ?? null }
      const way = round.kind === "checkUp" && (round.closed || isOnRoll(veteran, today)) ? wayOf(facts, known) : null
      const carless = way ? legsWithoutCar(way, stop.result) : []
      return { ...known, way, carless, stage: way && stageOf(way, stop.result), number: 0, minute: null }
    })
  const inTours = new Map(toursOf(lines).flatMap((tour) => timed(facts, tour).map((line) => [line.veteran, line])))
  return lines.map((plain) => {
    const line = inTours.get(plain.veteran) ?? plain
    const { result } = line.stop
    const why = whyMissing(facts, line)
    const settled = result === "visited" || result === "declined" ? result : "arranged"
    return { ...line, state: why && result !== "visited" ? "missing" : settled, why }
  })
}

export type Tally = Readonly<Record<StopState | "roll", number>>

export function tallyOf(lines: readonly RoundLine[]): Tally {
  const tally = { roll: lines.length, visited: 0, arranged: 0, declined: 0, missing: 0 }
  for (const { state } of lines) tally[state] += 1
  return tally
}

/** Those who had a stop in the round and are no longer on its roll, because they have died or left. */
export function apartFrom({ round, today, veterans, stops }: RoundFacts): { veteran: Veteran; stop: Stop }[] {
  const stopOf = new Map(stops.map((stop) => [stop.personId, stop]))
  return veterans.flatMap((veteran) => {
    const stop = stopOf.get(veteran.personId)
    return stop && !isDue(round, veteran, stop, today) ? [{ veteran, stop }] : []
  })
}

/** The areas of these lines whose travel times are not known: to the place of a check-up, or else to any other area. */
export function areasWithoutTimes({ round, travel, places }: RoundFacts, lines: readonly RoundLine[]): string[] {
  const areas = [...new Set(lines.map(({ area }) => area))]
  const isKnown = (from: string, to: string): boolean =>
    from !== to && typeof travel.minutes[travel.places.indexOf(from)]?.[travel.places.indexOf(to)] === "number"
  if (round.kind === "checkUp") return areas.filter((area) => !isKnown(area, areaOf("", round.destination, places)))
  return areas.length > 1 ? areas.filter((area) => !areas.some((other) => isKnown(area, other))) : []
}

/** As many people as a refusal names. */
const NAMED = 5

const named = (lines: readonly RoundLine[]): { count: number; names: string[] } => ({
  count: lines.length,
  names: lines.slice(0, NAMED).map(({ veteran }) => veteran.name),
})

/** Why a round cannot be closed; null when it can. */
export function closingRefusal(lines: readonly RoundLine[]): Refusal | null {
  const open = lines.filter(({ state }) => state === "missing" || state === "arranged")
  if (open.length > 0) return { code: "round_missing", ...named(open) }
  const away = lines.filter(({ stage }) => isAway(stage))
  return away.length > 0 ? { code: "round_not_home", ...named(away) } : null
}

/** Those who are planned and have asked for a car, while a leg that they still need has none. */
export const awaitingCars = ({ today }: RoundFacts, lines: readonly RoundLine[]): RoundLine[] =>
  lines.filter(({ carless, ride, stop }) => carless.length > 0 && ride && stop.day >= today)
