import { tzOffset } from "@date-fns/tz"
import { type Evidence, formatOffset } from "./evidence"

/** When a database was written in which zone. It may have moved between servers. All times are in milliseconds. */
export type Timeline = {
  /** The zone in which the shifted times were written. */
  readonly zone: string
  /** The time that was meant by a shifted one. */
  readonly unshift: (stored: number) => number
  /** Whether what was written at this true time is shifted. */
  readonly isShiftedAt: (time: number) => boolean
  /** The true time of a stored "now", which may or may not be shifted: the reading that is nearer to known activity. */
  readonly resolveStamp: (stored: number) => number
}

type Period = { readonly from: number; to: number; readonly isShifted: boolean }

const offsetIn = (zone: string, time: number): number => tzOffset(zone, new Date(time)) * 60_000

/** Null when neither the server's zone nor one fixed offset explains the evidence. */
export function buildTimeline(evidence: readonly Evidence[], serverZone: string): Timeline | null {
  const shifted = evidence.filter(({ offset }) => offset !== 0)
  const explains = (zone: string, { at, offset }: Evidence): boolean => offsetIn(zone, at - offset) === offset
  const zone = [serverZone, formatOffset(shifted[0]?.offset ?? 0)].find((tried) =>
    shifted.every((item) => explains(tried, item)),
  )
  if (!zone) return null
  const periods: Period[] = []
  for (const item of evidence.toSorted((a, b) => a.at - b.at)) {
    const isShifted = explains(zone, item)
    const last = periods.at(-1)
    if (last?.isShifted === isShifted) last.to = item.at
    else periods.push({ from: item.at, to: item.at, isShifted })
  }
  const distance = (time: number, isShifted: boolean): number =>
    Math.min(
      ...periods
        .filter((period) => period.isShifted === isShifted)
        .map(({ from, to }) => Math.max(from - time, time - to, 0)),
    )
  const unshift = (stored: number): number => stored + offsetIn(zone, stored)
  return {
    zone,
    unshift,
    isShiftedAt: (time) => distance(time, true) < distance(time, false),
    resolveStamp: (stored) => (distance(unshift(stored), true) <= distance(stored, false) ? unshift(stored) : stored),
  }
}
