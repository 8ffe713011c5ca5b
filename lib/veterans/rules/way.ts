// Where somebody of a check-up is. The office's page and a team's phone both run these rules, so they import no schema at run time.

import type { Leg } from "@/lib/cars/cars/schema/request"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import type { FIGURES, Stage, StopResult, Way, WayChange } from "../schema/phone"

/** Whether a car of the office is wanted for this leg. */
export const isByCar = ({ byCar, ownLeg }: Way, leg: Leg): boolean => byCar && ownLeg !== leg

export function stageOf(way: Way, result: StopResult): Stage {
  const { out, back } = way
  const isTakenHome = isByCar(way, "BACK")
  if (result === "visited") return isTakenHome && back !== "over" ? "examined" : "home"
  if (back === "over") return result === "" ? "home" : "off"
  const hasLeft = (out !== null && out !== "ahead") || back === "aboard"
  if (hasLeft && (isTakenHome || result === "")) return "fetched"
  if (result !== "") return "off"
  if (way.isPast) return "lapsed"
  return way.isUnplanned ? "unplanned" : isByCar(way, "OUT") ? "toFetch" : "ownWay"
}

/** They are still expected at the check-up. */
const isExpected = (stage: Stage): boolean => stage === "toFetch" || stage === "ownWay"

/** They have left home, and are not back. */
export const isAway = (stage: Stage | null): boolean => stage === "fetched" || stage === "examined"

/** The legs that are still needed and have no car. */
export function legsWithoutCar(way: Way, result: StopResult): Leg[] {
  const stage = stageOf(way, result)
  if (!way.byCar || (!isExpected(stage) && !isAway(stage))) return []
  const out: Leg[] = stage === "toFetch" && way.out === null ? ["OUT"] : []
  return way.back === null && isByCar(way, "BACK") ? [...out, "BACK"] : out
}

/** The leg whose end is only implied, where that could hide somebody who was left at their door or at the hospital. */
export function doubtfulLeg({ implied, byCar }: Way, result: StopResult): Leg | null {
  if (!byCar) return null
  return implied.includes("BACK") ? "BACK" : implied.includes("OUT") && result !== "visited" ? "OUT" : null
}

/** They have been seen in the car that takes them home, so nothing of their way can change. */
export const isHomeward = ({ back, implied }: Way): boolean =>
  back === "aboard" || (back === "over" && !implied.includes("BACK"))

type OwnWay = Pick<Way, "ownWay" | "ownLeg">
type OwnWayChange = Extract<WayChange, `ownWay${string}` | "byCar">

/** What somebody makes by themselves after a change. `byCar` takes back what was given up last. */
export function ownWayAfter({ ownWay, ownLeg }: OwnWay, change: OwnWayChange): OwnWay {
  if (change === "byCar") return { ownWay: false, ownLeg: ownWay ? ownLeg : undefined }
  const leg = change === "ownWayThere" ? "OUT" : "BACK"
  return change === "ownWay" || (ownLeg ?? leg) !== leg ? { ownWay: true, ownLeg } : { ownWay, ownLeg: leg }
}

/** A way as it will be once a change has arrived. `minute`: the time of `longer`. */
export function wayAfter(way: Way, change: WayChange, minute: number): Way {
  const sure = (leg: Leg): Leg[] => way.implied.filter((other) => other !== leg)
  const isLeftBehind = way.implied.includes("BACK")
  const own = (given: OwnWayChange): Partial<Way> => {
    const after = ownWayAfter(way, given)
    return { ...after, byCar: !after.ownWay }
  }
  const changes: Record<WayChange, Partial<Way>> = {
    fetched: { out: way.out === "ahead" ? "aboard" : way.out, implied: sure("OUT") },
    notFetched: { out: way.out && "ahead" },
    home: { back: "over", implied: sure("BACK") },
    notHome: { back: way.back && "ahead" },
    ownWay: own("ownWay"),
    ownWayThere: own("ownWayThere"),
    ownWayHome: own("ownWayHome"),
    byCar: own("byCar"),
    longer: { backMinute: minute, back: isLeftBehind ? null : way.back, implied: sure("BACK") },
  }
  return { ...way, ...changes[change] }
}

const LONGER_BY = [30, 60]
/** A later way home that is counted from now begins at a multiple of so many minutes. */
const STEP = 5

/** One press. `word` names its button, and `minutes` is by how much it delays the way home. */
export type Offer = Readonly<{ change: WayChange; word: WayChange; time: string; minutes: number }>

type Offered = Readonly<{ way: Way; result: StopResult; day: string }>

/** What can be reported of somebody now. `minute`: the time after midnight. */
export function offersOf({ way, result, day }: Offered, today: string, minute: number): Offer[] {
  if (day === "") return []
  const stage = stageOf(way, result)
  const doubt = doubtfulLeg(way, result)
  const isDue = day <= today
  const canChange = isByCar(way, "BACK") && !isHomeward(way) && (isExpected(stage) || isAway(stage) || doubt === "BACK")
  const regainsLeg = way.ownLeg === "BACK" || (way.ownLeg === "OUT" && stage === "ownWay")
  const isThrough = way.byCar && isAway(stage) && (result !== "" || way.back === "aboard")
  const offered: Record<Exclude<WayChange, "longer">, boolean> = {
    fetched:
      isDue &&
      (((stage === "toFetch" || stage === "lapsed") && way.out !== null) || (doubt === "OUT" && stage === "fetched")),
    home: isDue && way.back !== null && (isThrough || doubt === "BACK"),
    ownWayThere: stage === "toFetch",
    ownWayHome: canChange && stage === "toFetch",
    ownWay: canChange,
    byCar: (way.ownWay || regainsLeg) && day >= today && stage !== "off",
    notFetched: stage === "fetched" && way.out !== null && !way.implied.includes("OUT") && !isHomeward(way),
    notHome: way.back === "over" && isHomeward(way),
  }
  // Who is examined and has no car gets home by themselves, and is reported like everybody else.
  const ownWayWord = isDue && stage === "examined" && way.back === null ? "home" : "ownWayHome"
  const plain = (change: keyof typeof offered): Offer[] => {
    const word = change === "ownWay" && stage !== "toFetch" ? ownWayWord : change
    return offered[change] ? [{ change, word, time: "", minutes: 0 }] : []
  }
  const from = Math.max(way.backMinute ?? 0, Math.ceil(minute / STEP) * STEP)
  const longer = LONGER_BY.filter((minutes) => canChange && day === today && from + minutes < DAY).map(
    (minutes): Offer => ({ change: "longer", word: "longer", time: clockText(from + minutes), minutes }),
  )
  const others = (["ownWayThere", "ownWayHome", "ownWay", "byCar", "notFetched", "notHome"] as const).flatMap(plain)
  return [...plain("fetched"), ...plain("home"), ...longer, ...others]
}

/** For a whole group the clerk may report the way home without the examination, which a single row offers first. */
export const canBeHome = ({ way, result }: Pick<Offered, "way" | "result">): boolean =>
  way.byCar && way.back !== null && isAway(stageOf(way, result))

export type StageTally = Readonly<Record<(typeof FIGURES)[number], number>>

/** Everybody is in one stage. Those without a car are counted once more. */
export function stageTallyOf(people: readonly Pick<Offered, "way" | "result">[]): StageTally {
  const tally = {
    toFetch: 0,
    ownWay: 0,
    fetched: 0,
    examined: 0,
    homeward: 0,
    home: 0,
    off: 0,
    lapsed: 0,
    unplanned: 0,
    carless: 0,
  }
  for (const { way, result } of people) {
    tally[way.back === "aboard" ? "homeward" : stageOf(way, result)] += 1
    if (legsWithoutCar(way, result).length > 0) tally.carless += 1
  }
  return tally
}
