import ICAL from "ical.js"
import type { LocalTime, LocalZone } from "../local-time"

/** A wall-clock time in minutes since 1970-01-01T00:00 of that clock. Rules are expanded on it. */
export type Wall = number

/** The basic form of RFC 5545, and the extended one with dashes and colons that some programs write instead. */
const STAMP = /^(\d{4})-?(\d{2})-?(\d{2})(?:[T ](\d{2}):?(\d{2})(?::?(\d{2})(?:\.\d+)?)?(Z|[+-]\d{2}:?\d{2})?)?$/i

/** "+0800" as minutes. */
export function offsetMinutes(text: string): number {
  const [, sign, hours, minutes = 0] = /^([+-])(\d{1,2}):?(\d{2})?$/.exec(text) ?? []
  return (sign === "-" ? -1 : 1) * (Number(hours ?? 0) * 60 + Number(minutes))
}

/** "20270112T083000", "20270112T003000Z" or "20270112" as wall minutes; null when invalid. 24:00 ends the day. */
export function readStamp(text: string): { wall: Wall; utc: boolean; date: boolean } | null {
  const found = STAMP.exec(text.trim())
  if (!found) return null
  const [year, month, day, hour, minute, second] = found.slice(1, 7).map((part) => Number(part ?? 0)) as [
    ...[number, number, number],
    ...[number, number, number],
  ]
  if (hour > 24 || minute > 59 || second > 60 || (hour === 24 && minute + second > 0)) return null
  const midnight = new Date(Date.UTC(year, month - 1, day))
  if (midnight.getUTCMonth() !== month - 1 || midnight.getUTCDate() !== day) return null
  const [offset] = found.slice(7)
  return {
    wall: midnight.getTime() / 60_000 + hour * 60 + minute - (offset && !/z/i.test(offset) ? offsetMinutes(offset) : 0),
    utc: offset !== undefined,
    date: found[4] === undefined,
  }
}

export const wallDay = (wall: Wall): string => new Date(wall * 60_000).toISOString().slice(0, 10)
export const wallText = (wall: Wall): string => new Date(wall * 60_000).toISOString().slice(0, 16).replace("T", " ")

/** The instant of a wall-clock time in a zone. */
export const instantAt = (wall: Wall, zone: LocalZone): LocalTime =>
  zone.at(wallDay(wall), ((wall % 1440) + 1440) % 1440) ?? { minutes: wall, gap: true }

/** An instant in minutes as "20270112T003000Z". */
export const utcStamp = (minutes: number): string =>
  `${new Date(minutes * 60_000).toISOString().slice(0, 19).replace(/[-:]/g, "")}Z`

/** ical.js alone would read "P1M" as a minute and "PT1.5H" as an hour. */
const DURATION = /^[+-]?P(?=.)(?:\d{1,4}W|(?:\d{1,5}D)?(?:T(?:\d{1,7}[HMS]){1,3})?)$/

/** Reads a DURATION (RFC 5545 §3.3.6): whole days by the wall clock, the rest exact. Null when it is invalid. */
export function readDuration(text: string): { days: number; minutes: number } | null {
  if (!DURATION.test(text.trim())) return null
  const { isNegative, weeks, days, hours, minutes, seconds } = ICAL.Duration.fromString(text.trim())
  const sign = isNegative ? -1 : 1
  return { days: sign * (weeks * 7 + days), minutes: sign * (hours * 60 + minutes + Math.floor(seconds / 60)) }
}
