import { parseJson, shapedJson } from "@/lib/kernel/json/read"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { unstorable } from "@/lib/kernel/storable"
import { type HallDescription, hallDescription } from "../schema"
import { pretixPlan } from "../schema/pretix"
import { checkLayout } from "./check/layout"
import { MAX_ROW, MAX_SEATS } from "./check/limits"
import { checkPart } from "./check/part"
import { checkPlaces } from "./check/places"
import { type HallProblem, type Say, twice } from "./check/problem"
import { doorInWall, isPlacedDoor } from "./doors"
import { readPretix } from "./exchange/read-pretix"
import { hallGeometry } from "./geometry"
import { isPlace, rowWidth, sectionId } from "./layout/slots"
import { withRowLabels } from "./row-labels"

/** The number of seats of the hall, including its stage. Used to check MAX_SEATS before drawing. */
export function seatTotal({ stage, sections }: HallDescription): number {
  let total = 0
  for (const { rows, marks } of [...(stage ? [stage] : []), ...sections]) {
    for (const row of rows) total += rowWidth(row)
    for (const [local, mark] of Object.entries(marks ?? {})) if (mark.removed && isPlace(rows, local)) total--
  }
  return total
}

/** All problems in the description of a hall. Empty = the hall is valid. */
export function validateHall(given: HallDescription): HallProblem[] {
  const problems: HallProblem[] = []
  const say: Say = (code, at = {}) => problems.push({ code, section: "", row: "", what: "", count: 0, ...at })
  const total = seatTotal(given)
  if (total === 0) say("no_seats")
  if (total > MAX_SEATS) {
    say("too_many_seats", { count: total })
    return problems
  }
  const description = withRowLabels(given)
  const { stage, sections } = description
  for (const name of twice(sections.map((section) => section.name))) say("section_name_twice", { what: name })
  for (const what of twice(sections.map(sectionId))) say("key_twice", { what })
  const geometry = hallGeometry(given)
  const seatsOf = (area: string) => geometry.seats.filter((seat) => seat.area === area)
  if (stage) {
    const numbering = stage.numbering ?? { scheme: "left-to-right" }
    checkPart({ ...stage, numbering }, seatsOf("stage"), say)
  }
  sections.forEach((section, index) => {
    checkPart(section, seatsOf(String(index)), say)
    checkLayout(section, say)
    for (const door of section.doors ?? []) {
      if (isPlacedDoor(door)) continue
      const { name, row } = doorInWall(door)
      if (row !== undefined && !section.rows.some((known) => known.label === row))
        say("door_unknown_row", { section: section.name, row, what: typeof door === "string" ? door : name })
    }
  })
  // On a floor plan overlaps are marked, because things pass through each other while the room is rearranged.
  if (!given.floorPlan) checkPlaces(geometry, say)
  return problems
}

/**
 * Reads a hall.json or a seating plan of pretix (recognised by its zones). `tell` hears of what was passed over. Refuses as `parseJson`,
 * `shapedJson` and `readPretix`.
 */
export function parseHall(source: Uint8Array | string, tell?: (note: Refusal) => void): Outcome<HallDescription> {
  const json = parseJson(source)
  if (!json.ok) return json
  const isPretix = "zones" in Object(json.value.value)
  const read = shapedJson(json.value, isPretix ? pretixPlan : hallDescription)
  if (!read.ok) return read
  const { data, notes } = read.value
  for (const note of [...json.value.notes, ...notes]) tell?.(note)
  if ("zones" in data) return readPretix(data)
  const [at] = unstorable(data)
  if (at === undefined) return accept(data)
  const path = at.split(".").map((key) => (/^\d+$/.test(key) ? Number(key) : key))
  return refuse({ code: "json_wrong", at, line: json.value.lineAt(path) })
}

/** True when an unfinished hall can be drawn: it has seats, and no more than a hall and a row may have. */
export function isDrawable(description: HallDescription): boolean {
  const total = seatTotal(description)
  const rows = [...(description.stage?.rows ?? []), ...description.sections.flatMap((section) => section.rows)]
  return total > 0 && total <= MAX_SEATS && rows.every((row) => rowWidth(row) <= MAX_ROW)
}
