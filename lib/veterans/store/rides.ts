import { requestsOf } from "@/lib/cars/cars/queries/requests"
import type { CarWarning, TroubleReport } from "@/lib/cars/cars/rules/effects"
import { LEGS, type Leg } from "@/lib/cars/cars/schema/request"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { changingTrips, withTripsTold } from "@/lib/cars/cars/store/tell"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { clockText } from "@/lib/kernel/day-minutes"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, type Refusal } from "@/lib/kernel/outcome"
import { dayOf, instantOf, midnightOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { RIDE_ORIGIN, type RoundPageData, readRound, roundContext, roundPageData } from "../queries/round"
import { awaitingCars, type RoundFacts, type RoundLine, wantsCar } from "../rules/lines"
import { hasTransportNeeds, isOnRoll, transportNeedsOf } from "../rules/roll"
import { isAway } from "../rules/way"
import { followStop, type Need, releaseStop } from "./follow-stop"
import { followTeams } from "./team-cars"

/** The longest text that a request has for whom to call. */
const CONTACT = 60
/** A late car home is better than none: where none is free in time, it may come so many minutes later. */
const PATIENCE = 60
/** Stands for what was asked while somebody does without a car for once. */
const OWN_WAY = "ownWay"

function needOf({ round, today }: RoundFacts, line: RoundLine, zone: string): Need | null {
  const { veteran, stop, team, address, area, way, stage } = line
  // Who has come today still needs their way home, and who came before their day needs no car.
  const hasCome = stop.day === today && (isAway(stage) || way?.back === "over" || stop.result === "visited")
  const comes = hasCome || (stop.result === "" && stop.day >= today)
  const arrival = stop.minute !== null && instantOf(stop.day, clockText(stop.minute), zone)
  if (!comes || !arrival || !team || address === "" || !way?.byCar || !isOnRoll(veteran, today)) return null
  const at = toMinutes(arrival)
  return {
    from: area,
    to: round.destination,
    at,
    backAt: at + (way.backMinute ?? 0) - (stop.minute ?? 0),
    riderIds: [veteran.personId],
    purpose: round.title,
    contact: `${veteran.phone} ${address}`.trim().slice(0, CONTACT),
    ownLeg: stop.ownLeg,
    // The usual needs are no part of the mark, so that marks which are stored stay true.
    ...(hasTransportNeeds(veteran) ? transportNeedsOf(veteran) : {}),
  }
}

type Dispatched = { readonly warnings: readonly CarWarning[] }

/** Gives cars to the legs that these lines still need. `toCall`: the names of those whom no message reaches. */
export const dispatchLines = (
  tx: Tx,
  actor: Actor,
  lines: readonly RoundLine[],
  now: Date,
  reports: readonly TroubleReport[] = [],
): Promise<Outcome<Dispatched & { toCall: string[] }>> =>
  withTripsTold({ tx, actor, now }, async (): Promise<Outcome<Dispatched>> => {
    const dispatch = async (legs: readonly Leg[], patience: number): Promise<Outcome<Dispatched>> => {
      const only = lines.flatMap(({ ride, carless }) =>
        carless.flatMap((leg) => (ride && legs.includes(leg) ? ride.legs[leg].key : [])),
      )
      const requestIds = only.map(({ requestId }) => requestId)
      return only.length === 0
        ? accept({ warnings: [] })
        : dispatchRequests(tx, actor, requestIds, now, { only, patience, reports })
    }
    const inTime = await dispatch(LEGS, 0)
    if (!inTime.ok) return inTime
    const later = await dispatch(["BACK"], PATIENCE)
    return later.ok ? accept({ warnings: [...inTime.value.warnings, ...later.value.warnings] }) : later
  })

type Syncing = Readonly<{ tx: Tx; actor: Actor; now: Date; zone: string; refusals: Map<string, Refusal> }>
type StoredStop = Readonly<{ id: string; personId: string; asked: string }>

/** A leg that loses its car is dispatched anew, and so is one that is needed again on a day whose cars have been given out. */
async function followRound(
  syncing: Syncing,
  { facts, lines }: RoundPageData,
  stops: readonly StoredStop[],
): Promise<void> {
  const { tx, actor, now, zone, refusals } = syncing
  const changes = stops.flatMap(({ id, personId, asked }) => {
    const line = lines.find(({ stop }) => stop.personId === personId)
    const need = line ? needOf(facts, line, zone) : null
    const mark = need ? fingerprint(JSON.stringify(need)) : line?.stop.ownWay ? OWN_WAY : ""
    return mark === asked ? [] : [{ id, personId, line, need, mark }]
  })
  if (changes.length === 0) return
  const hasCar = (personId: string): boolean => Boolean(facts.rides.get(personId)?.cars.length)
  const isRunning = facts.stops.some(({ day, personId }) => day === facts.today && hasCar(personId))
  const urgent = changes
    .filter(({ personId, line, need }) => need && (hasCar(personId) || (isRunning && line?.stop.day === facts.today)))
    .map(({ personId }) => personId)
  const follow = async (): Promise<Outcome<null>> => {
    for (const { id, personId, line, need, mark } of changes) {
      const examinedOn = line?.stop.result === "visited" ? line.stop.day : undefined
      const following = { tx, actor, now, zone, stopId: id, examinedOn }
      const hasDied = facts.veterans.some((veteran) => veteran.personId === personId && veteran.diedOn !== null)
      const followed = await (need && line
        ? followStop(following, { ...need, ...transportNeedsOf(line.veteran) })
        : releaseStop(following, hasDied ? "all" : line && !wantsCar(facts.round, line) ? "wayHome" : "unlessFetched"))
      if (!followed.ok) refusals.set(personId, followed.refusal)
      await tx.roundStop.update({ where: { id }, data: { asked: mark } })
    }
    const after = urgent.length > 0 ? await roundPageData(tx, facts.round.id, now) : null
    const open = after
      ? awaitingCars(after.facts, after.lines).filter(({ stop }) => urgent.includes(stop.personId))
      : []
    // What finds no car is named on the round's page and on Today.
    await dispatchLines(tx, actor, open, now)
    return accept(null)
  }
  await changingTrips(tx, actor, follow, now)
}

/**
 * Brings the requests for cars in line with the check-ups from today on. It acts only where a need differs from what was last asked,
 * so what the dispatcher has changed or declined stays. Returns the refusals by person: such a stop has no request, and is missing.
 * No step holds these requests: they follow an undo like any other change.
 */
export const syncRides = (tx: Tx, actor: Actor, now: Date): Promise<Map<string, Refusal>> =>
  unnoted(tx, async () => {
    await followTeams(tx, actor, now)
    return followStops(tx, actor, now)
  })

async function followStops(tx: Tx, actor: Actor, now: Date): Promise<Map<string, Refusal>> {
  const { zone } = await officeSettingsOf(tx)
  const today = dayOf(now, zone)
  const refusals = new Map<string, Refusal>()
  const ahead = await requestsOf(tx, {
    originKind: RIDE_ORIGIN,
    state: { not: "CANCELLED" },
    at: { gte: midnightOf(now, zone) },
  })
  const concerned = { OR: [{ day: { gte: today } }, { id: { in: ahead.map(({ originKey }) => originKey) } }] }
  const rounds = await tx.round.findMany({
    where: { kind: "checkUp", stops: { some: concerned } },
    include: { stops: { where: concerned } },
  })
  const known = new Set(rounds.flatMap(({ stops }) => stops.map(({ id }) => id)))
  for (const { originKey: stopId } of ahead)
    if (!known.has(stopId)) await releaseStop({ tx, actor, now, zone, stopId }, "all")
  if (rounds.length === 0) return refusals
  const context = await roundContext(tx, now)
  for (const { stops, ...row } of rounds)
    await followRound({ tx, actor, now, zone, refusals }, await readRound(tx, row, context), stops)
  return refusals
}
