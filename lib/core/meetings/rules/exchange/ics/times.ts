import type { Zone } from "@/lib/kernel/zoned"
import { knownZone, type LocalZone, UTC } from "../local-time"
import { type ReportFault, shorten } from "../programme"
import type { ContentLine } from "./content-lines"
import { readStamp, type Wall } from "./wall"

/** A wall-clock time with its zone. `floating`: written without one. */
export type IcsTime = { line: number; wall: Wall; zone: LocalZone; date: boolean; floating: boolean }

export type TimeReader = {
  /**
   * Reads a DATE or DATE-TIME property. Null when it is invalid, which has been reported. `beside`: the zone of the
   * entry's start, which holds for its other times without a zone.
   */
  time: (content: ContentLine, title: string, beside?: LocalZone) => IcsTime | null
  /** Reads each value of EXDATE or RDATE. For a PERIOD: its start, with the length or end as text. */
  list: (content: ContentLine, title: string, beside: LocalZone) => { time: IcsTime; rest: string }[]
  /** Times whose zone had to be assumed: the first line, and how many. */
  assumed: () => { line: number; count: number }
}

/** Reads times by their TZID or "Z". Floating times use `zone`. */
export function timeReader(
  zone: Zone | LocalZone,
  zoneOf: (tzid: string) => LocalZone | null,
  tell: ReportFault,
): TimeReader {
  const floating = typeof zone === "string" ? knownZone(zone) : zone
  let line = 0
  let count = 0
  const assume = (content: ContentLine): LocalZone => {
    line ||= content.line
    count += 1
    return floating
  }
  const readTime = (content: ContentLine, text: string, title: string, beside?: LocalZone): IcsTime | null => {
    const stamp = readStamp(text)
    if (!stamp) {
      tell(content.line, "time_unreadable", { text: shorten(text, 30), title: shorten(title) })
      return null
    }
    const tzid = content.params.get("TZID")?.trim() ?? ""
    const base = { line: content.line, wall: stamp.wall, date: stamp.date, floating: !stamp.utc && tzid === "" }
    if (stamp.utc) return { ...base, zone: UTC }
    if (tzid === "") return { ...base, zone: beside ?? (stamp.date ? floating : assume(content)) }
    const found = zoneOf(tzid)
    if (found) return { ...base, zone: found }
    tell(content.line, "zone_unknown", { zone: shorten(tzid, 40), title: shorten(title) })
    return null
  }
  return {
    time: (content, title, beside) => readTime(content, content.value, title, beside),
    list: (content, title, beside) =>
      content.values.flatMap((value) => {
        const [start = "", rest = ""] = value.split("/")
        const time = readTime(content, start, title, beside)
        return time ? [{ time, rest }] : []
      }),
    assumed: () => ({ line, count }),
  }
}
