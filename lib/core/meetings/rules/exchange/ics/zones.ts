import { findIana } from "windows-iana"
import { DEFAULT_ZONE } from "@/lib/kernel/zoned"
import { fixedZone, isZone, knownZone, type LocalZone } from "../local-time"
import { type Component, property } from "./components"
import { MAX_RULE_YEARS, readZone } from "./defined-zone"
import { instantAt, offsetMinutes, type Wall } from "./wall"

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
  const budget = { years: MAX_RULE_YEARS }
  return (tzid) => {
    const known = found.get(tzid)
    if (known !== undefined) return known
    const own = defined.find((component) => plainName(property(component, "TZID")?.value ?? "") === plainName(tzid))
    const name = knownName(tzid) ?? knownName(property(own ?? EMPTY, "X-LIC-LOCATION")?.value ?? "")
    const isOwn = own !== undefined && own.children.length > 0 && (name === null || ABBREVIATION.test(plainName(tzid)))
    const zone = isOwn ? readZone(tzid, own, budget) : name !== null ? knownZone(name) : offsetZone(tzid)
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
