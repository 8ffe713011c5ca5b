import { spacedName } from "@/lib/core/names/rules/normalise"
import { seatTurn } from "@/lib/core/venues/rules/seat-turn"
import type { HallDoor, Seat } from "@/lib/core/venues/schema"
import type { ChartSeat, SeatChartDocument } from "../../schema/chart"
import { fitSize, isSetAsLatin, type NameLines, POINTS_PER_MM } from "../fit"
import { headOf, isFinal, type Paper, peopleById, placeWords, rankWords, shortAddition, timeWords } from "../paper"
import { type ChartChoice, type DrawnHall, drawnHall } from "./drawn"
import { listGuests } from "./guest-list"
import { looksFor } from "./looks"
import { type NameArea, nameSet, nameSizes, SMALLEST_LATIN, setName } from "./names"
import { type ChartScale, chartScale, labelSize, nameArea, OVERLAP, seatSize } from "./scale"
import { cutIntoTiles } from "./tiles"
import { type SeatText, SMALLEST_LEGIBLE, setUnitSeat, textSizes, unitSeatLabelSize } from "./unit-seats"
import { unitOnChart } from "./units"

const ALIGN: Record<HallDoor["side"], "left" | "right" | "center"> = {
  left: "left",
  right: "right",
  front: "center",
  back: "center",
}
const round = (length: number): number => Math.round(length * 100) / 100

/** The position of a seat: in a straight row, in a bent row, or at a table. */
const seatShape = ({ table, angle }: Pick<Seat, "table" | "angle">): "row" | "bend" | "table" =>
  table !== undefined ? "table" : (angle ?? 0) === 0 ? "row" : "bend"

/** The sizes of the seats of a chart in millimetres, one for each of their positions. */
export const seatSizes = ({ geometry, atTable }: DrawnHall, scale: ChartScale): Map<string, { w: number; h: number }> =>
  new Map(
    [...new Set(geometry.seats.map(seatShape))].map((shape) => [
      shape,
      seatSize(scale, shape === "table" ? atTable : shape),
    ]),
  )

/** The names on a chart, as printed. */
export function namesOn(paper: Paper, { taken }: Pick<DrawnHall, "taken">): readonly (readonly NameLines[])[] {
  const people = peopleById(paper)
  return nameSet(
    [...taken.values()].map((id) => spacedName(people.get(id)?.name ?? "")),
    paper.assembly,
  )
}

/** What is written on the seats of a meeting called by unit, by seat id. */
export function unitSeatTexts(paper: Paper, drawn: DrawnHall, scale: ChartScale): Map<string, SeatText> {
  const people = peopleById(paper)
  const sizes = seatSizes(drawn, scale)
  const texts = new Map<string, SeatText>()
  for (const seat of drawn.geometry.seats) {
    const person = people.get(drawn.taken.get(seat.id) ?? "")
    const size = sizes.get(seatShape(seat))
    if (person && size && !drawn.companions.has(seat.id)) texts.set(seat.id, setUnitSeat(paper, person, size))
  }
  return texts
}

/** The texts of the legend, needed to compute its height. */
export const legendTexts = (paper: Paper, { taken }: Pick<DrawnHall, "taken">): string[] => {
  const { looks } = looksFor(paper, [...taken.values()])
  return [
    ...looks.map((look) =>
      [look.abbreviation, look.label === look.abbreviation ? "" : look.label, look.count].join(" "),
    ),
    paper.t("accessible"),
    paper.t("blocked"),
  ]
}

/**
 * 座次图 of one meeting: the whole hall or one section, seen from the hall or from the stage, on one page or on several
 * sheets to be glued. Null when the plan has no such meeting, no seats for it, or no such section.
 */
export function seatChartDocument(paper: Paper, meetingId: string, choice: ChartChoice): SeatChartDocument | null {
  const drawn = drawnHall(paper, meetingId, choice)
  if (!drawn) return null
  const { geometry, meeting } = drawn
  const scale = chartScale(geometry, choice.size, choice.tiles, legendTexts(paper, drawn), drawn.byUnit)
  const { looks, lookOf } = looksFor(paper, [...drawn.taken.values()])
  const seats = chartSeats(paper, drawn, scale, lookOf, choice)
  const { t } = paper
  const width = round(geometry.width * scale.x)
  const height = round(geometry.height * scale.y)
  const needsList = (seat: ChartSeat): boolean =>
    drawn.byUnit
      ? (choice.format ?? "pdf") === "pdf" && textSizes(seat).some((size) => size < SMALLEST_LEGIBLE)
      : Boolean(seat.isSmall)
  const words = [
    paper.small ? "" : paper.plan.event.title,
    drawn.section,
    paper.small && !meeting.startsAt ? "" : timeWords(paper, meeting),
    placeWords(paper, meeting.roomId),
    choice.view === "stage" ? t("stageView") : "",
    !isFinal(paper) && (choice.section === "" || choice.section === "stage") ? rankWords(paper, meetingId) : "",
  ]
  return {
    head: headOf(paper, t("title.seatChart", { meeting: meeting.title }), words.filter(Boolean).join(" · ")),
    paper: choice.size,
    flipped: scale.flipped,
    width,
    height,
    labelSize: round(
      Math.min(...[...seatSizes(drawn, scale).values()].map(drawn.byUnit ? unitSeatLabelSize : labelSize)),
    ),
    ...furniture(paper, drawn, scale),
    seats,
    guests: seats.some(needsList) ? listGuests(paper, drawn) : [],
    looks,
    accessible: seats.some((seat) => seat.accessible) ? t("accessible") : "",
    blocked: seats.some((seat) => seat.blocked) ? t("blocked") : "",
    notDrawn: drawn.left.length === 0 ? "" : t("notDrawn", { sections: drawn.left.join(t("comma")) }),
    tiles: cutIntoTiles(scale, { width, height }, seats, (tile) => t("tiles.title", tile)),
    columns: scale.columns,
    rows: scale.rows,
    overlap: OVERLAP,
    howToGlue: scale.columns * scale.rows === 1 ? "" : t("tiles.how", { overlap: OVERLAP }),
  }
}

/** The share of a seat without a number that an addition takes. */
const ADDITION_PART = 0.3
/** Points. A unit that was asked for and would be smaller is left out. */
const SMALLEST_UNIT = 4
const NOBODY = { name: "", plain: true, size: 1, narrow: 1 }

function chartSeats(
  paper: Paper,
  drawn: DrawnHall,
  scale: ChartScale,
  lookOf: ReadonlyMap<string, number>,
  { format = "pdf", posts }: ChartChoice,
): ChartSeat[] {
  const { geometry, taken, companions } = drawn
  const people = peopleById(paper)
  const sizes = seatSizes(drawn, scale)
  const { usual } = nameSizes(namesOn(paper, drawn), [...sizes.values()].map(nameArea))
  const labelled = [...sizes.values()].every((size) => labelSize(size) > 0)
  const fitName = (name: string, area: NameArea): ReturnType<typeof setName> & Pick<ChartSeat, "isSmall"> => {
    const fitted = setName(name, area, usual, paper.assembly)
    const isTooSmall = fitted.size < SMALLEST_LATIN && isSetAsLatin(name, paper.assembly)
    return isTooSmall && format === "pdf" ? { ...fitted, isSmall: true } : fitted
  }
  const withUnits = drawn.byUnit ? unitSeatTexts(paper, drawn, scale) : undefined
  return geometry.seats.map((seat) => {
    const id = taken.get(seat.id)
    const size = sizes.get(seatShape(seat)) ?? { w: 1, h: 1 }
    const w = round(size.w)
    const h = round(size.h)
    const person = companions.has(seat.id) ? paper.t("companion") : spacedName((id && people.get(id)?.name) || "")
    const area = nameArea(size)
    // It shares the line of the seat's number. Where none is printed, it takes a part of the name's height.
    const height = labelled ? labelSize(size) / POINTS_PER_MM : area.height * ADDITION_PART
    const withUnit = withUnits?.get(seat.id)
    const holder = id === undefined || withUnit || companions.has(seat.id) ? undefined : people.get(id)
    const unit = holder ? unitOnChart(paper, holder, posts) : ""
    const showsUnit = unit !== "" && fitSize(`${seat.label} ${unit}`, area.width, height) >= SMALLEST_UNIT
    const addition = (holder && shortAddition(paper, holder.id)) || (showsUnit ? unit : "")
    const below = labelled ? `${seat.label} ${addition}` : addition
    const room = addition === "" || labelled ? area : { ...area, height: area.height - height }
    return {
      ...(addition === "" ? {} : { addition: { text: below, size: fitSize(below, area.width, height) } }),
      x: round(seat.x * scale.x - w / 2),
      y: round(seat.y * scale.y - h / 2),
      w,
      h,
      label: seat.label,
      ...(withUnit ?? (person === "" ? NOBODY : fitName(person, room))),
      look: id === undefined ? -1 : (lookOf.get(id) ?? -1),
      turn: round(seatTurn(seat)),
      blocked: seat.blocked,
      accessible: seat.accessible,
    }
  })
}

type Furniture = Pick<
  SeatChartDocument,
  "stage" | "lectern" | "doors" | "rowMarks" | "sectionMarks" | "tables" | "fixtures" | "zones"
>

/** The same turn of a rectangle, between -90 and 90 degrees, so that its label is not upside down. */
const uprightTurn = ({ angle = 0 }: { angle?: number }): number => ((angle + 90) % 180) - 90

/** Everything in the drawing that is not a seat. */
function furniture({ t }: Paper, { geometry }: DrawnHall, scale: ChartScale): Furniture {
  const at = (place: { x: number; y: number }) => ({ x: round(place.x * scale.x), y: round(place.y * scale.y) })
  const boxed = ({ x, y, width, height }: { x: number; y: number; width: number; height: number }) => ({
    ...at({ x: x - width / 2, y: y - height / 2 }),
    w: round(width * scale.x),
    h: round(height * scale.y),
  })
  const { stage, lectern } = geometry
  return {
    stage: stage && {
      ...at(stage),
      w: round(stage.width * scale.x),
      h: round(stage.height * scale.y),
      name: stage.name,
    },
    lectern: lectern && { ...boxed({ ...lectern, width: 2, height: 0.86 }), name: t("lectern") },
    doors: geometry.doors.map((door) => ({ ...at(door), name: door.name, align: ALIGN[door.side] })),
    rowMarks: geometry.rowMarks.map((mark) => ({ ...at(mark), label: mark.label })),
    sectionMarks: geometry.sectionMarks.map((mark) => ({ ...at(mark), name: mark.name })),
    tables: geometry.tables.map((table) => {
      const box = boxed(table)
      const size = Math.min(14, fitSize(table.label, box.w * 0.8, box.h * 0.6))
      return {
        ...box,
        round: table.shape === "round",
        main: table.main,
        label: table.label,
        size,
        turn: table.shape === "round" ? 0 : uprightTurn(table),
      }
    }),
    zones: (geometry.zones ?? []).map((zone) => {
      const box = boxed(zone)
      const size = Math.min(12, fitSize(zone.name, box.w * 0.9, box.h * 0.7))
      return { ...box, turn: uprightTurn(zone), kind: zone.kind, name: zone.name, size }
    }),
    fixtures: geometry.fixtures.map((fixture) => {
      const box = boxed(fixture)
      return {
        ...box,
        turn: uprightTurn(fixture),
        kind: fixture.kind,
        name: fixture.name,
        size: Math.min(9, fitSize(fixture.name, box.w * 0.95, box.h * 0.8)),
      }
    }),
  }
}
