import { DOOR_SIZE } from "@/lib/core/venues/rules/floor-plan/convert"
import { CHAIR_RADIUS, type NamePlace } from "@/lib/core/venues/rules/floor-plan/name-places"
import { type Box, boxAround, cornersOf, type Rectangle } from "@/lib/core/venues/rules/floor-plan/turn"
import { inView } from "@/lib/core/venues/rules/view"
import type { HallDoor, HallGeometry } from "@/lib/core/venues/schema"
import { type DocumentInput, PAPER_SIZES, type PaperSize } from "../../schema"
import type { FloorPlanDocument, Shape, SheetFit } from "../../schema/dinner"
import { ems, nameLines, POINTS_PER_MM } from "../fit"
import type { Paper } from "../paper"
import { type Dinner, findDinner, guestHead, markMeals, sheetOf, tableTitle } from "./dinner"
import { arrangeNames, BEYOND_WALLS, type FloorNames, findLeaders, LINE, type TableList } from "./floor-names"
import { type Panel, panelsOf } from "./floor-panel"

/** Seat units. A sheet on which readable type would be larger than `ROOMY` is too small, and gets type from `SMALLEST` up. */
const ROOMY = 0.46
const SMALLEST = 0.25
/** On a large sheet no name is smaller than this, unless names would have to leave their chairs. */
const GENEROUS = 0.31
/** In ems: a meal mark behind a listed name. */
const MARK_WIDTH = 1.6
/** Points. */
const READABLE = 7
/** Shares of the sheet's shorter side. */
const TITLE_PART = 0.1
const KEY_PART = 0.04
/** The type of a panel, in points for each millimetre of the sheet's shorter side. */
const PANEL_TYPE = 0.028
/** A panel leaves the room at least this share of its scale. Otherwise its lists go on a second sheet. */
const BESIDE_PANEL = 0.6
const DOOR_TYPE = 0.5

/** A door's gap in its wall, and its name outside the room, where it is in nobody's way. */
function drawDoor({ x, y, side, name }: HallDoor, room: HallGeometry): Record<"gap" | "label", Rectangle> {
  const isAcross = side === "front" || side === "back"
  const outwards = side === "front" || side === "left" ? -1 : 1
  const wall = outwards < 0 ? 0 : isAcross ? room.height : room.width
  const at = (away: number) => (isAcross ? { x, y: wall + away } : { x: wall + away, y, angle: 90 * outwards })
  return {
    gap: { ...at(0), width: DOOR_SIZE.width, height: 0.4 },
    label: { ...at(outwards * 0.3), width: ems(name) * DOOR_TYPE, height: DOOR_TYPE * LINE },
  }
}

type Point = { x: number; y: number }

/** The room with its labels as objects that names keep clear of, and the box around all of it. */
function withLabels(geometry: HallGeometry): { room: HallGeometry; bounds: Box } {
  const doorLabels = geometry.doors.map((door) => drawDoor(door, geometry).label)
  const zoneLabels = (geometry.zones ?? []).map(({ x, y, name }) => ({ x, y, width: ems(name) * 0.6, height: 0.8 }))
  const labels = [...doorLabels, ...zoneLabels].map((box) => ({ ...box, kind: "pillar" as const, name: "", area: "" }))
  const room = { ...geometry, fixtures: [...geometry.fixtures, ...labels] }
  const chairs = geometry.seats.map(({ x, y }) => ({ x, y, width: 1, height: 1 }))
  const bounds = boxAround([
    { x: 0, y: 0 },
    { x: geometry.width, y: geometry.height },
    ...[...chairs, ...room.fixtures, ...(geometry.zones ?? [])].flatMap(cornersOf),
  ])
  return { room, bounds }
}

const boxAroundBoxes = (boxes: readonly Box[]): Box =>
  boxAround(
    boxes.flatMap(({ left, top, right, bottom }) => [
      { x: left, y: top },
      { x: right, y: bottom },
    ]),
  )

const pointsOf = (em: number, unit: number): number => Math.floor(em * unit * POINTS_PER_MM * 10) / 10

/**
 * The way of the sheet on which the room is largest, the millimetres of a seat unit, and where the room's corner lies. One of
 * `panels`, if there are any, stands beside or under the room.
 */
function fitSheet(bounds: Box, size: PaperSize, panels: readonly Panel[] = []) {
  const width = bounds.right - bounds.left
  const height = bounds.bottom - bounds.top
  const lay = (isLandscape: boolean, panel?: Panel, isUnder = false) => {
    const sheet = sheetOf(size, isLandscape)
    const titleHeight = Math.min(sheet.width, sheet.height) * TITLE_PART
    const keyHeight = Math.min(sheet.width, sheet.height) * KEY_PART
    const across = sheet.width - 2 * sheet.margin
    const free = sheet.height - 2 * sheet.margin - titleHeight - keyHeight
    const beside = panel && !isUnder ? panel.width + sheet.margin / 2 : 0
    const under = panel && isUnder ? panel.height + sheet.margin / 2 : 0
    const fits = !panel || (panel.width <= across && panel.height <= free)
    const unit = fits ? Math.min((across - beside) / width, (free - under) / height) : 0
    const x = (sheet.width - beside - width * unit) / 2
    const y = sheet.margin + titleHeight + (free - under - height * unit) / 2
    const placed = panel && {
      ...panel,
      x: isUnder ? (sheet.width - panel.width) / 2 : x + width * unit + sheet.margin / 2,
      y: y + (isUnder ? height * unit + sheet.margin / 2 : (height * unit - panel.height) / 2),
    }
    return {
      sheet,
      titleHeight,
      keyHeight,
      unit,
      left: x - bounds.left * unit,
      top: y - bounds.top * unit,
      panel: placed,
    }
  }
  return [true, false]
    .flatMap((isLandscape) =>
      panels.length > 0
        ? panels.flatMap((panel) => [lay(isLandscape, panel), lay(isLandscape, panel, true)])
        : [lay(isLandscape)],
    )
    .reduce((best, way) => (way.unit > best.unit ? way : best))
}

/** The sheet with a panel for the `crowded` tables, or without one if that would leave too little for the room. */
function fitWithPanel(bounds: Box, size: PaperSize, crowded: Dinner["tables"], markWidth: number) {
  const alone = fitSheet(bounds, size)
  const usual = Math.max(READABLE, Math.round(sheetOf(size).width * PANEL_TYPE))
  const ways = [usual, READABLE].map((points) => fitSheet(bounds, size, panelsOf(crowded, points, markWidth)))
  return ways.find(({ unit }) => unit >= alone.unit * BESIDE_PANEL) ?? alone
}

type SheetLayout = { placed: FloorNames; fit: ReturnType<typeof fitSheet>; points: number }

/** Lays out the names for any size of paper. `points` is the size of the smallest name. */
function layOutSheets(dinner: Dinner, geometry: HallGeometry, markWidth = 0): (size: PaperSize) => SheetLayout {
  const { room, bounds } = withLabels(geometry)
  const arranged = new Map<number, FloorNames>()
  const arrange = (least: number): FloorNames => {
    const placed = arranged.get(least) ?? arrangeNames(dinner, room, least, markWidth)
    arranged.set(least, placed)
    return placed
  }
  const layOut = (size: PaperSize, expected: Box, crowded: Dinner["tables"] = []): SheetLayout => {
    const { unit, panel } = fitWithPanel(expected, size, crowded, markWidth)
    const readable = (READABLE + 0.01) / (unit * POINTS_PER_MM)
    const isGenerous = readable < GENEROUS && arrange(GENEROUS).crowded.length + arrange(GENEROUS).lists.length === 0
    const placed = arrange(isGenerous ? GENEROUS : readable > ROOMY && !panel ? SMALLEST : readable)
    const fit = fitWithPanel(boxAroundBoxes([bounds, ...placed.places.values()]), size, placed.crowded, markWidth)
    const sizes = [...placed.places.values(), ...placed.lists].map(({ em }) => pointsOf(em, fit.unit))
    if (fit.panel) sizes.push(fit.panel.points)
    return { placed, fit, points: sizes.length > 0 ? Math.min(...sizes) : pointsOf(readable, fit.unit) }
  }
  const widest = boxAroundBoxes([
    bounds,
    { left: -BEYOND_WALLS, top: -BEYOND_WALLS, right: room.width + BEYOND_WALLS, bottom: room.height + BEYOND_WALLS },
  ])
  return (size) => {
    // Names beyond the walls and a panel make the drawing smaller, and so it needs larger type.
    let layout = layOut(size, bounds)
    if (layout.points < READABLE)
      layout = layOut(size, boxAroundBoxes([bounds, ...layout.placed.places.values()]), layout.placed.crowded)
    return layout.points < READABLE ? layOut(size, widest, layout.placed.crowded) : layout
  }
}

/** How the floor plan comes out on each size of paper, the smallest first. */
export function floorPlanFits(dinner: Dinner): SheetFit[] {
  const layOut = layOutSheets(dinner, dinner.geometry)
  return PAPER_SIZES.map((size) => {
    const { placed, fit, points } = layOut(size)
    return { size, points, sheets: placed.crowded.length > 0 && !fit.panel ? 2 : 1, readable: points >= READABLE }
  })
}

/** The room of a dinner with every guest's whole name beside their chair or in their table's list. Null for any other meeting. */
export function floorPlanDocument(
  paper: Paper,
  meetingId: string,
  { size, view }: Pick<DocumentInput, "size" | "view">,
): FloorPlanDocument | null {
  const dinner = findDinner(paper, meetingId)
  if (!dinner) return null
  const seen = inView(dinner.geometry, view)
  // Names are placed on the side to which a chair's back is turned.
  const seats = view === "hall" ? seen.seats : seen.seats.map((seat) => ({ ...seat, angle: (seat.angle ?? 0) + 180 }))
  const geometry = { ...seen, seats }
  const { placed, fit: onSheet } = layOutSheets(dinner, geometry, paper.diners ? MARK_WIDTH : 0)(size)
  const { left, top, panel, ...fit } = onSheet
  const mm = (length: number, from = 0): number => Math.round((from + length * fit.unit) * 100) / 100
  const point = ({ x, y }: Point): Point => ({ x: mm(x, left), y: mm(y, top) })
  const shape = ({ x, y, width, height, angle = 0 }: Rectangle): Shape => ({
    ...point({ x, y }),
    w: mm(width),
    h: mm(height),
    turn: angle,
  })
  const guests = new Map(dinner.tables.flatMap((table) => table.guests.map(({ seat, id }) => [seat.id, id] as const)))
  const { marks, key } = markMeals(
    paper,
    [...guests.values()].filter((id) => id !== null),
  )
  const markAt = (seatId: string): string => marks.get(guests.get(seatId) ?? "") ?? ""
  const smallChairs = new Map(placed.lists.flatMap((list) => [...list.chairs]))
  const chairs = seats.map((seat) => {
    const id = guests.get(seat.id)
    const { x, y, radius } = smallChairs.get(seat.id) ?? { ...seat, radius: CHAIR_RADIUS }
    const isNumbered = id !== undefined && !placed.places.has(seat.id)
    return {
      ...shape({ x, y, width: 2 * radius, height: 2 * radius }),
      taken: id !== undefined,
      number: isNumbered ? seat.label : "",
      mark: isNumbered ? "" : markAt(seat.id),
      wheelchair: Boolean(id && paper.diners?.get(id)?.usesWheelchair),
    }
  })
  const drawList = ({ table, rows }: Pick<TableList, "table" | "rows">, at: Shape, points: number, round: boolean) => ({
    ...at,
    round,
    main: table.main,
    label: table.label,
    size: points,
    rows: rows.map(({ seat, lines }) => ({
      seat: seat?.label ?? "",
      text: lines.join("\n"),
      mark: seat ? markAt(seat.id) : "",
    })),
  })
  const { width, height } = geometry
  return {
    head: guestHead(paper, dinner.meeting, "floor-plan"),
    ...fit,
    walls: shape({ x: width / 2, y: height / 2, width, height }),
    doors: geometry.doors.map((door) => {
      const { gap, label } = drawDoor(door, geometry)
      return { gap: shape(gap), label: shape(label), name: door.name }
    }),
    zones: (geometry.zones ?? []).map((zone) => ({ ...shape(zone), kind: zone.kind, name: zone.name })),
    fixtures: geometry.fixtures.map((item) => {
      const isSolid = item.kind === "pillar"
      return { ...shape(item), isSolid, name: isSolid ? "" : item.name }
    }),
    lists: [
      ...placed.lists.map((list) => {
        const top = shape({ ...list.table, width: 2 * list.radius, height: 2 * list.radius, angle: 0 })
        return drawList(list, top, pointsOf(list.em, fit.unit), true)
      }),
      ...(panel?.lists.map(({ shape: at, ...list }) =>
        drawList(list, { ...at, x: panel.x + at.x, y: panel.y + at.y }, panel.points, false),
      ) ?? []),
    ],
    tables: geometry.tables
      .filter(({ id }) => !placed.lists.some(({ table }) => table.id === id))
      .map((table) => ({
        ...shape(table),
        round: table.shape === "round",
        main: table.main,
        label: table.label,
        names: table.name ? nameLines(table.name).map(({ lines }) => lines.join("\n")) : [],
      })),
    chairs,
    names: [...placed.places.values()].map((place) => ({
      ...shape(rectangleOf(place)),
      text: place.lines.join("\n"),
      align: place.align,
      size: pointsOf(place.em, fit.unit),
    })),
    leaders: findLeaders(seats, placed.places).map(({ from, to }) => ({ from: point(from), to: point(to) })),
    key,
    wheelchair: chairs.some(({ wheelchair }) => wheelchair) ? paper.t("dinner.wheelchair") : "",
    crowded: (panel ? [] : placed.crowded).map((table) => ({
      title: tableTitle(paper, table),
      guests: table.guests.map(({ seat, name }) => ({ seat: seat.label, name, mark: markAt(seat.id) })),
    })),
  }
}

function rectangleOf({ left, right, top, bottom, isVertical }: Box & Pick<NamePlace, "isVertical">): Rectangle {
  const centre = { x: (left + right) / 2, y: (top + bottom) / 2 }
  return isVertical
    ? { ...centre, width: bottom - top, height: right - left, angle: -90 }
    : { ...centre, width: right - left, height: bottom - top }
}
