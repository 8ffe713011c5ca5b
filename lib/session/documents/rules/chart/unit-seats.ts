import { spacedName } from "@/lib/core/names/rules/normalise"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import type { ChartSeat } from "../../schema/chart"
import { isSetAsLatin, POINTS_PER_MM } from "../fit"
import { type Paper, representedUnit, shortAddition } from "../paper"
import { LINE, type NameArea, SMALLEST_LATIN, setName } from "./names"
import { labelSize, nameArea } from "./scale"
import { fitUnit } from "./unit-lines"

type Size = { w: number; h: number }
export type SeatText = Pick<ChartSeat, "name" | "plain" | "size" | "narrow" | "unit">

/** Points. If a name or a unit is smaller, the chart is followed by a list. */
export const SMALLEST_LEGIBLE = 6
/** Points that a unit keeps in narrow seats, and that a unit and a name have at most. */
const USUAL_UNIT = 7.5
const LARGEST_UNIT = 11
const LARGEST_NAME = 18
/** The largest size of a unit relative to the name above it. */
const UNIT_PART = 0.88
/** What a usual name takes of a seat's height: in one line of Chinese characters, and in two lines of letters. */
const NAME_PART = { han: 0.34, latin: 0.44 }
/** The width of a seat in ems: of a name in Chinese characters, of one in letters, and of a unit. */
const EMS = { han: 3.3, latin: 5, unit: 6.1 }
/** A name is bold, which makes letters wider by this factor at most. */
const BOLD = { han: 1, latin: 1.09 }

/** The size in points of a seat's number, which leaves most of the seat to the name and the unit. */
export const unitSeatLabelSize = (size: Size): number =>
  labelSize(size) > 0 ? Math.min(labelSize(size), Math.max(5, size.h * 0.11 * POINTS_PER_MM), 8) : 0

const textArea = (size: Size): NameArea => ({
  width: nameArea(size).width,
  height: size.h * 0.96 - (unitSeatLabelSize(size) * LINE) / POINTS_PER_MM,
})

/** The unit below a name, with an addition where it does not tell namesakes apart. "" for an unnamed place. */
export function unitBelow(paper: Paper, person: Participant): string {
  if (isPlaceholder(person)) return ""
  const unit = representedUnit(person)
  const addition = shortAddition(paper, person.id)
  if (addition === "" || unit === "") return unit || addition
  const hasTwin = paper.plan.people.some(
    (other) => other.id !== person.id && other.name === person.name && representedUnit(other) === unit,
  )
  return hasTwin ? paper.t("withAddition", { text: unit, addition }) : unit
}

/** The name on a seat and, on lines of its own, the whole unit. An unnamed place shows its unit alone. */
export function setUnitSeat(paper: Paper, person: Participant, seat: Size): SeatText {
  const area = textArea(seat)
  const across = area.width * POINTS_PER_MM
  const script = isSetAsLatin(person.name, paper.assembly) ? "latin" : "han"
  const height = area.height * NAME_PART[script]
  const lines = script === "latin" ? 2 : 1
  const usual = Math.min(LARGEST_NAME, across / EMS[script], (height * POINTS_PER_MM) / (lines * LINE))
  if (isPlaceholder(person))
    return { name: "", plain: true, size: 1, narrow: 1, unit: fitUnit(person.name, area, usual) }
  const room = { width: area.width / BOLD[script], height: area.height / 2 }
  const unit = unitBelow(paper, person)
  const largest = Math.min(usual * UNIT_PART, LARGEST_UNIT, Math.max(USUAL_UNIT, across / EMS.unit))
  const withNameOf = (points: number, width = area.width): Required<SeatText> => {
    const name = setName(spacedName(person.name), room, points, paper.assembly)
    const rest = area.height - (name.name.split("\n").length * LINE * name.size) / POINTS_PER_MM
    return { ...name, unit: fitUnit(unit, { width, height: rest }, largest) }
  }
  const text = withNameOf(usual)
  // A long name gives up some of its size, and the seat half of its side margins, before the unit becomes hard to read.
  return text.unit.size < SMALLEST_LEGIBLE && usual > SMALLEST_LATIN
    ? withNameOf(Math.max(SMALLEST_LATIN, usual * UNIT_PART), area.width * 1.02)
    : text
}

/** The sizes in points of what is written on a seat. */
export const textSizes = ({ name, size, unit }: SeatText): number[] => [
  ...(name === "" ? [] : [size]),
  ...(unit?.text ? [unit.size] : []),
]
