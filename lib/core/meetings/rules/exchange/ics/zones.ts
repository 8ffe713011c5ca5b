import { findIana } from "windows-iana"
import { DAY } from "@/lib/kernel/day-minutes"
import { DEFAULT_ZONE } from "@/lib/kernel/zoned"
import { fixedZone, isZone, knownZone, type LocalZone } from "../local-time"
import { type Component, property } from "./components"
import { occurrences, readRule } from "./rule"
import { instantAt, offsetMinutes, readStamp, type Wall } from "./wall"

/** A STANDARD or DAYLIGHT part: from `start` (on the clock before it) the offset is `to`. */
type Observance = { start: Wall; from: number; to: number; rule: string | null; dates: readonly Wall[] }

/** Seconds, which only historic offsets have, are dropped. */
function offsetOf(component: Component, name: string): number | null {
  const offset = property(component, name)?.value.trim().slice(0, 5) ?? ""
  return /^[+-]\d{4}$/.test(offset) ? offsetMinutes(offset) : null
}

function observanceOf(component: Component): Observance | null {
  const start = readStamp(property(component, "DTSTART")?.value ?? "")
  const from = offsetOf(component, "TZOFFSETFROM")
  const to = offsetOf(component, "TZOFFSETTO")
  if (!start || from === null || to === null) return null
  const rule = property(component, "RRULE")?.value ?? null
  const dates = component.lines
    .filter(({ name }) => name === "RDATE")
    .flatMap(({ value }) => value.split(",").flatMap((text) => readStamp(text)?.wall ?? []))
  return { start: start.wall, from, to, rule, dates }
}

/** The last time at or before `wall` at which this part took effect; null = not yet. */
function lastOnset({ start, rule, dates, from }: Observance, wall: Wall): Wall | null {
  if (wall < start) return null
  const onsets = [start, ...dates]
  const read = rule === null ? null : readRule(rule, (utc) => utc + from)
  if (read !== null && typeof read === "object") {
    const found = occurrences(read, start, { from: wall - 400 * DAY, to: wall })
    if (typeof found === "object") onsets.push(...found)
  }
  return onsets.reduce<Wall | null>(
    (last, onset) => (onset <= wall && (last === null || onset > last) ? onset : last),
    null,
  )
}

/** A zone defined in the file (VTIMEZONE), for names the program does not know. */
function ownZone(name: string, parts: readonly Observance[]): LocalZone {
  const [first] = [...parts].sort((a, b) => a.start - b.start)
  const judged = new Map<Wall, { onset: Wall; part: Observance } | null>()
  const inForce = (wall: Wall): { onset: Wall; part: Observance } | null => {
    const known = judged.get(wall)
    if (known !== undefined) return known
    let found: { onset: Wall; part: Observance } | null = null
    for (const part of parts) {
      const onset = lastOnset(part, wall)
      if (onset !== null && (found === null || onset > found.onset)) found = { onset, part }
    }
    judged.set(wall, found)
    return found
  }
  return {
    name,
    at: (day, clock) => {
      const midnight = Date.parse(`${day}T00:00:00Z`)
      if (Number.isNaN(midnight)) return null
      const wall = midnight / 60_000 + clock
      const force = inForce(wall)
      if (!force) return { minutes: wall - (first?.from ?? 0), gap: false }
      const { onset, part } = force
      const gap = part.to > part.from && wall < onset + (part.to - part.from)
      return { minutes: wall - (gap ? part.from : part.to), gap }
    },
  }
}

/** A zone name without quotes, escapes and the marks of an address. */
const plainName = (tzid: string): string =>
  tzid
    .replace(/^["']|["']$/g, "")
    .replace(/\\(.)/g, "$1")
    .replace(/%2F/gi, "/")
    .replace(/\s+/g, " ")
    .trim()

/** Names in use that no list of zones has, or that mean something else elsewhere: CST is also a time in America. */
const CHINA = /^(?:asia\/)?(?:beijing|peking)$|^(?:中国标准时间|北京时间|北京|中国|CST)$/i
/** Abbreviations stand for several zones. A definition in the file decides. */
const ABBREVIATION = /^(?!UTC$|GMT$)[A-Z]{2,5}$/

/**
 * The standard name for a zone name: itself, a name of Windows ("China Standard Time"), or the end of a path
 * ("/example.org/20240101/Asia/Shanghai"). Null when it is none.
 */
function knownName(tzid: string): string | null {
  const name = plainName(tzid)
  if (name === "") return null
  if (CHINA.test(name)) return DEFAULT_ZONE
  for (const spelled of [name, name.replace(/ /g, "_")]) if (/[a-z]/i.test(spelled) && isZone(spelled)) return spelled
  const [windows] = findIana(name.replace(/_/g, " "))
  if (windows && isZone(windows)) return windows
  const pieces = name.split("/").filter((piece) => piece !== "")
  for (const count of [3, 2]) {
    const tail = pieces.slice(-count).join("/")
    if (pieces.length > count && isZone(tail)) return tail
  }
  return null
}

const BY_OFFSET = /^\(?(?:UTC|GMT)?\s*([+-]\d{1,2}(?::?\d{2})?)\)?(?:\s+(.*))?$/i

/**
 * A zone named by its offset: "GMT+0800", or with cities as Outlook shows it, "(UTC+08:00) Beijing, Chongqing". The
 * first city that has this offset decides about summer time.
 */
function offsetZone(tzid: string): LocalZone | null {
  const [, offset = "", cities = ""] = BY_OFFSET.exec(plainName(tzid)) ?? []
  if (offset === "") return null
  const ahead = offsetMinutes(offset)
  const at = (zone: string): boolean => knownZone(zone).at("2026-01-15", 720)?.minutes === WINTER_NOON - ahead
  const city =
    cities === ""
      ? undefined
      : Intl.supportedValuesOf("timeZone").find((zone) => {
          const name = zone.split("/").at(-1)?.replace(/_/g, " ") ?? ""
          return cities.includes(name) && at(zone)
        })
  return city === undefined ? fixedZone(plainName(tzid), ahead) : knownZone(city)
}
const WINTER_NOON = Date.UTC(2026, 0, 15, 12) / 60_000

/**
 * Finds a zone by TZID: by its standard name, else by the definition in the file, else by the offset in its name. Null
 * when there is none.
 */
export function zoneFinder(calendars: readonly Component[]): (tzid: string) => LocalZone | null {
  const found = new Map<string, LocalZone | null>()
  const defined = calendars.flatMap(({ children }) => children.filter(({ name }) => name === "VTIMEZONE"))
  return (tzid) => {
    const known = found.get(tzid)
    if (known !== undefined) return known
    const own = defined.find((component) => plainName(property(component, "TZID")?.value ?? "") === plainName(tzid))
    const name = knownName(tzid) ?? knownName(property(own ?? EMPTY, "X-LIC-LOCATION")?.value ?? "")
    const parts = own?.children.slice(0, 200).flatMap((child) => observanceOf(child) ?? []) ?? []
    const isOwn = parts.length > 0 && (name === null || ABBREVIATION.test(plainName(tzid)))
    const zone = isOwn ? ownZone(tzid, parts) : name !== null ? knownZone(name) : offsetZone(tzid)
    found.set(tzid, zone)
    return zone
  }
}

const EMPTY: Component = { name: "", line: 0, lines: [], children: [] }

/** The wall-clock time of an instant (minutes) in the zone. */
export function wallIn(zone: LocalZone, minutes: number): Wall {
  let wall = minutes
  // Approximates the offset: two steps are enough except in the hour of a clock change.
  for (let step = 0; step < 3; step += 1) wall += minutes - instantAt(wall, zone).minutes
  return wall
}
