// Whom the head of a check-up and Today name, beside those who are missing.

import type { Leg } from "@/lib/cars/cars/schema/request"
import type { RoundLine } from "./lines"
import { doubtfulLeg, isAway } from "./way"

/** Somebody who is not ticked so many minutes after their time may have been forgotten. */
export const OVERDUE_MINUTES = 20

const pickUpOf = ({ ride }: RoundLine, leg: Leg): number | undefined =>
  ride?.cars.find((car) => car.leg === leg)?.minute

/** The ticks that can be overdue: in at their door, in at the check-up, and out at home. */
export const OVERDUE = ["notFetched", "notTakenHome", "notArrived"] as const
export type Overdue = (typeof OVERDUE)[number]

function dueOf(line: RoundLine, tick: Overdue): number | undefined {
  const { stage, way, ride } = line
  if (tick === "notFetched") return stage === "toFetch" ? pickUpOf(line, "OUT") : undefined
  if (tick === "notArrived") return way?.back === "aboard" ? ride?.homeAt : undefined
  return way?.back === "ahead" && (isAway(stage) || stage === "ownWay") ? pickUpOf(line, "BACK") : undefined
}

/** Those who still lack a tick well after it was due. `minute`: the time after midnight. */
export const overdue = (lines: readonly RoundLine[], tick: Overdue, today: string, minute: number): RoundLine[] =>
  lines.filter((line) => line.stop.day === today && minute > (dueOf(line, tick) ?? minute) + OVERDUE_MINUTES)

/** Those who are fetched or home only because their trip is over. */
export const presumed = (lines: readonly RoundLine[], leg: Leg): RoundLine[] =>
  lines.filter(({ way, stop }) => way && doubtfulLeg(way, stop.result) === leg)

/** Those who count as examined, and have no car home or were never reported home. */
export const examinedNotHome = (lines: readonly RoundLine[]): RoundLine[] =>
  lines.filter(({ state, why }) => state === "visited" && why !== null)

/** `minute`: when the car comes, after midnight. `minutes`: how long they wait for it. */
export type LongWait = Readonly<{ name: string; minute: number; minutes: number }>

/** Those whose car home is still to come, and later than the office's rule allows. `now`: the time after midnight. */
export const longWaits = (lines: readonly RoundLine[], today: string, now: number, lateMinutes: number): LongWait[] =>
  lines.flatMap((line) => {
    const { way, stop, veteran } = line
    const minute = pickUpOf(line, "BACK")
    if (minute === undefined || !way?.byCar || way.back !== "ahead" || stop.day < today) return []
    if (stop.day === today && minute < now) return []
    const minutes = minute - (way.backMinute ?? minute)
    return minutes > lateMinutes ? { name: veteran.name, minute, minutes } : []
  })
