import type { z } from "zod"
import { openReports } from "@/lib/cars/car-accounts/queries/reports"
import { mayDispatch } from "@/lib/cars/cars/policy"
import type { CarWarning } from "@/lib/cars/cars/rules/effects"
import { STOP_KINDS } from "@/lib/cars/cars/schema/trip"
import { withCars } from "@/lib/cars/cars/store/lock"
import { tickStop } from "@/lib/cars/cars/store/ticks"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { rollFor } from "../queries/roll"
import { type RoundPageData, roundPageData } from "../queries/round"
import { minutesOf } from "../rules/days"
import { awaitingCars, type RoundLine } from "../rules/lines"
import { canBeHome, isHomeward, offersOf, ownWayAfter } from "../rules/way"
import type { WayChange } from "../schema/phone"
import type { changeWayInput, oneRoundInput, tickSeveralInput } from "../schema/round"
import { type OpenRoll, onRound, roundSubject } from "./open"
import { dispatchLines, syncRides } from "./rides"
import { setDown, undoSetDown } from "./set-down"
import { lineOf, writeResult } from "./stops"

// The day of a check-up: who has been fetched or is home, and what changes for them.

type WayInput = z.output<typeof changeWayInput>

const ACTIONS = {
  fetched: "round.fetched",
  notFetched: "round.untick",
  home: "round.home",
  notHome: "round.untick",
  ownWay: "round.own_way",
  ownWayThere: "round.own_way_there",
  ownWayHome: "round.own_way_home",
  byCar: "round.by_car",
  longer: "round.longer",
} as const satisfies Record<WayChange, string>

const TICKS = ["fetched", "notFetched", "home", "notHome"] as const
type Tick = (typeof TICKS)[number]
const isTick = (change: WayChange): change is Tick => TICKS.some((known) => known === change)

/** Ticks the same rows as the driver. Refusals: way_not_today, way_without_car. */
async function tick(
  { tx, actor, today }: OpenRoll,
  { veteran, stop, ride }: RoundLine,
  change: Tick,
  at: Date,
): Promise<Outcome<null>> {
  const { key, trip } = ride?.legs[change === "fetched" || change === "notFetched" ? "OUT" : "BACK"] ?? {}
  if (stop.day > today) return refuse({ code: "way_not_today", name: veteran.name })
  if (!key || !trip) return refuse({ code: "way_without_car", name: veteran.name })
  const ticked = { ...key, tripId: trip.id }
  if (change === "fetched") return tickStop(tx, actor, { ...ticked, kind: "PICK_UP" }, at)
  if (change === "home") return tickStop(tx, actor, { ...ticked, kind: "DROP_OFF" }, at)
  // Somebody who is not home after all may still be in the car, unless that is back.
  for (const kind of change === "notHome" && !trip.isDone ? (["DROP_OFF"] as const) : STOP_KINDS)
    await tickStop(tx, actor, { ...ticked, kind }, null)
  return accept(null)
}

/** Changes what the stop needs, and its cars follow. Refusals: way_homeward, way_back_too_early, stop_changed, way_unasked, and those of its request. */
async function changeNeed(
  { tx, actor, now }: OpenRoll,
  roundId: string,
  { veteran: { personId, name }, stop, way, stage, ride }: RoundLine,
  change: Exclude<WayChange, Tick>,
  time: string,
): Promise<Outcome<null>> {
  if (way && isHomeward(way)) return refuse({ code: "way_homeward", name })
  if (change === "longer" && (time === "" || minutesOf(time) <= (stop.minute ?? 0)))
    return refuse({ code: "way_back_too_early", input: "time" })
  if (change === "ownWayThere" && stage !== "toFetch" && stage !== "ownWay")
    return refuse({ code: "stop_changed", name })
  if (change === "ownWayThere" && !ride && !stop.ownLeg) return refuse({ code: "way_unasked", name })
  const { ownWay, ownLeg = "" } = change === "longer" ? stop : ownWayAfter(stop, change)
  const data = { ownWay, ownLeg, backMinute: change === "longer" ? minutesOf(time) : undefined }
  await tx.roundStop.updateMany({ where: { roundId, personId }, data })
  const refusal = (await syncRides(tx, actor, now)).get(personId)
  return refusal ? refuse(refusal) : accept(null)
}

/** Writes one report of somebody's way, made `at` that time. Refusals: as `lineOf`, `tick` and `changeNeed`; way_other_day. */
export async function writeWay(
  open: OpenRoll,
  pageData: RoundPageData,
  input: Omit<WayInput, "roundId">,
  at: Date,
): Promise<Outcome<null>> {
  const { round } = pageData.facts
  const { personId, day, change, time } = input
  const found = lineOf(pageData, personId)
  if (!found.ok) return found
  const line = found.value
  const { name } = line.veteran
  if (!line.way || line.stop.day !== day) return refuse({ code: "way_other_day", name })
  const written = await (isTick(change) ? tick(open, line, change, at) : changeNeed(open, round.id, line, change, time))
  if (!written.ok) return written
  if (change === "home") await setDown(open, line)
  if (change === "notHome" && line.stop.result !== "visited") await undoSetDown(open, line)
  const after = change === "longer" ? { name, time } : { name }
  await writeAudit(open.tx, open.actor, { action: ACTIONS[change], subject: roundSubject(round), after })
  return accept(null)
}

export const changeWay = (actor: Actor, input: WayInput, now: Date) =>
  onRound<null>(actor, input.roundId, now, (open, pageData) => writeWay(open, pageData, input, now))

/** Reports one step of the day for several people. `skipped`: the names of those for whom it is not due. Refusals: as `writeWay`. */
export const tickSeveral = (actor: Actor, { roundId, personIds, step }: z.output<typeof tickSeveralInput>, now: Date) =>
  onRound<{ count: number; skipped: string[] }>(actor, roundId, now, async (open, pageData) => {
    const chosen = new Set(personIds)
    const skipped: string[] = []
    for (const personId of chosen) {
      const line = lineOf(pageData, personId)
      if (!line.ok) return line
      const {
        veteran,
        way,
        stop: { day, result },
      } = line.value
      const offers = way ? offersOf({ way, result, day }, open.today, 0) : []
      const isHome = step === "home" && way !== null && day <= open.today && canBeHome({ way, result })
      const offer = offers.find(({ word }) => word === step)
      if (step === "visited" ? result !== "" : !isHome && !offer) {
        skipped.push(veteran.name)
        continue
      }
      const written = await (step === "visited"
        ? writeResult(open, pageData, { personId, was: result, result: step, note: "" })
        : writeWay(open, pageData, { personId, day, change: offer?.change ?? step, time: "" }, now))
      if (!written.ok) return written
    }
    return accept({ count: chosen.size - skipped.length, skipped })
  })

/** Gives cars to all legs of a round that have none, as one step of the cars. `left`: how many still lack one. Refusals: not_allowed, no_such_round. */
export async function dispatchRound(actor: Actor, { roundId }: z.output<typeof oneRoundInput>, now: Date) {
  const reports = await openReports(now)
  return withCars<{ left: number; warnings: readonly CarWarning[]; toCall: string[] }>(
    actor,
    mayDispatch,
    async (tx) => {
      const open = async (): Promise<RoundLine[] | null> => {
        const pageData = await roundPageData(tx, roundId, now)
        return pageData && awaitingCars(pageData.facts, pageData.lines)
      }
      const lines = (await rollFor(actor, tx)) && (await open())
      if (!lines) return refuse({ code: "no_such_round" })
      const dispatched = await dispatchLines(tx, actor, lines, now, reports)
      return dispatched.ok ? accept({ left: (await open())?.length ?? 0, ...dispatched.value }) : dispatched
    },
  )
}
