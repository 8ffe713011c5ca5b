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
import {
  arrangeNames,
  BEYOND_WALLS,
  type FloorNames,
  findLeaders,
  LINE,
  nearestIn,
  type TableList,
} from "./floor-names"

/** Seat units. A sheet on which readable type would be larger than `ROOMY` is too small, and gets type from `SMALLEST` up. */
const ROOMY = 0.46
const SMALLEST = 0.25
/** On a large sheet no name is smaller than this, unless that would take a second sheet. */
const GENEROUS = 0.31
/** In ems: a meal mark behind a listed name. */
const MARK_WIDTH = 1.6
/** Points. */
const READABLE = 7
/** Shares of the sheet's shorter side. */
const TITLE_PART = 0.1
const KEY_PART = 0.04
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

/** The way of the sheet on which the room is larger, the millimetres of a seat unit, and where the room's corner lies. */
function fitSheet(bounds: Box, size: PaperSize) {
  const width = bounds.right - bounds.left
  const height = bounds.bottom - bounds.top
  const lay = (isLandscape: boolean) => {
    const sheet = sheetOf(size, isLandscape)
    const titleHeight = Math.min(sheet.width, sheet.height) * TITLE_PART
    const keyHeight = Math.min(sheet.width, sheet.height) * KEY_PART
    const free = sheet.height - 2 * sheet.margin - titleHeight - keyHeight
    const unit = Math.min((sheet.width - 2 * sheet.margin) / width, free / height)
    const left = (sheet.width - width * unit) / 2 - bounds.left * unit
    const top = sheet.margin + titleHeight + (free - height * unit) / 2 - bounds.top * unit
    return { sheet, titleHeight, keyHeight, unit, left, top }
  }
  const landscape = lay(true)
  const portrait = lay(false)
  return landscape.unit >= portrait.unit ? landscape : portrait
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
  const layOut = (size: PaperSize, expected: Box): SheetLayout => {
    const readable = (READABLE + 0.01) / (fitSheet(expected, size).unit * POINTS_PER_MM)
    const isGenerous = readable < GENEROUS && arrange(GENEROUS).crowded.length === 0
    const placed = arrange(isGenerous ? GENEROUS : readable > ROOMY ? SMALLEST : readable)
    const fit = fitSheet(boxAroundBoxes([bounds, ...placed.places.values()]), size)
    const sizes = [...placed.places.values(), ...placed.lists, ...placed.listsBeside].map(({ em }) => em)
    return { placed, fit, points: pointsOf(sizes.length > 0 ? Math.min(...sizes) : readable, fit.unit) }
  }
  const widest = boxAroundBoxes([
    bounds,
    { left: -BEYOND_WALLS, top: -BEYOND_WALLS, right: room.width + BEYOND_WALLS, bottom: room.height + BEYOND_WALLS },
  ])
  return (size) => {
    // Names beyond the walls make the drawing smaller, and so they need larger type.
    let layout = layOut(size, bounds)
    if (layout.points < READABLE) layout = layOut(size, boxAroundBoxes([bounds, ...layout.placed.places.values()]))
    return layout.points < READABLE ? layOut(size, widest) : layout
  }
}

/** How the floor plan comes out on each size of paper, the smallest first. */
export function floorPlanFits(dinner: Dinner): SheetFit[] {
  const layOut = layOutSheets(dinner, dinner.geometry)
  return PAPER_SIZES.map((size) => {
    const { placed, points } = layOut(size)
    return { size, points, sheets: placed.crowded.length > 0 ? 2 : 1, readable: points >= READABLE }
  })
}

/** The room of a dinner with every guest's whole name beside their chair or on their table. Null for any other meeting. */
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
  const { left, top, ...fit } = onSheet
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
  const drawList = ({ table, em, rows }: Pick<TableList, "table" | "em" | "rows">, at: Rectangle, round: boolean) => ({
    ...shape({ ...at, angle: 0 }),
    round,
    main: table.main,
    label: table.label,
    size: pointsOf(em, fit.unit),
    rows: rows.map(({ seat, lines }) => ({
      seat: seat?.label ?? "",
      text: lines.join("\n"),
      mark: seat ? markAt(seat.id) : "",
    })),
  })
  const leaders = [
    ...findLeaders(seats, placed.places),
    ...placed.listsBeside.map(({ table, box }) => ({ from: table, to: nearestIn(box, table) })),
  ]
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
      ...placed.lists.map((list) =>
        drawList(list, { ...list.table, width: 2 * list.radius, height: 2 * list.radius }, true),
      ),
      ...placed.listsBeside.map((list) => drawList(list, rectangleOf({ ...list.box, isVertical: false }), false)),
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
    leaders: leaders.map(({ from, to }) => ({ from: point(from), to: point(to) })),
    key,
    wheelchair: chairs.some(({ wheelchair }) => wheelchair) ? paper.t("dinner.wheelchair") : "",
    crowded: placed.crowded.map((table) => ({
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
