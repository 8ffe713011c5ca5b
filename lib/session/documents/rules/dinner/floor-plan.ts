import { DOOR_SIZE } from "@/lib/core/venues/rules/floor-plan/convert"
import { CHAIR_RADIUS, type NamePlace, placeNames } from "@/lib/core/venues/rules/floor-plan/name-places"
import { type Box, boxAround, cornersOf, type Rectangle } from "@/lib/core/venues/rules/floor-plan/turn"
import { inView } from "@/lib/core/venues/rules/view"
import type { HallDoor, HallGeometry } from "@/lib/core/venues/schema"
import { type DocumentInput, PAPER_SIZES, type PaperSize } from "../../schema"
import type { FloorPlanDocument, Shape, SheetFit } from "../../schema/dinner"
import { ems, nameLines, POINTS_PER_MM } from "../fit"
import type { Paper } from "../paper"
import { type Dinner, findDinner, guestHead, markMeals, sheetOf, tableTitle } from "./dinner"

/** The sizes of type that are tried, in seat units. */
const TYPE_SIZES = [0.58, 0.54, 0.5, 0.46, 0.43, 0.4, 0.37, 0.34, 0.31, 0.28, 0.25, 0.22]
/** From this size down, a name may cross the wall, by at most `BEYOND_WALLS` seat units. */
const SMALL_TYPE = 0.4
const BEYOND_WALLS = 4
/** The share to which the type may shrink so that no name needs a line to its chair. */
const SHRINK = 0.85
/** The farthest that a name is from the centre of its chair without a line between them. */
const BESIDE = 0.75
const LINE = 1.15
/** Points. */
const READABLE = 7
/** Shares of the sheet's shorter side. */
const TITLE_PART = 0.1
const KEY_PART = 0.04
const DOOR_TYPE = 0.5

type Placed = { readonly em: number; readonly places: ReadonlyMap<string, NamePlace>; readonly bounds: Box }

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

/** For each name that had to move away from its chair, the line from the chair to the nearest point of the name. */
const findLeaders = ({ seats }: HallGeometry, places: Placed["places"]): { from: Point; to: Point }[] =>
  seats.flatMap(({ id, x, y }) => {
    const box = places.get(id)
    if (!box) return []
    const to = { x: Math.min(box.right, Math.max(box.left, x)), y: Math.min(box.bottom, Math.max(box.top, y)) }
    return Math.hypot(to.x - x, to.y - y) > BESIDE ? [{ from: { x, y }, to }] : []
  })

/**
 * The largest type at which the most names are whole. It is a little smaller if every name is then right
 * beside its chair. It does not depend on the paper.
 */
function placeLargest({ tables }: Dinner, geometry: HallGeometry): Placed {
  const names = new Map(tables.flatMap(({ guests }) => guests.map(({ seat, name }) => [seat.id, name] as const)))
  const doorLabels = geometry.doors.map((door) => drawDoor(door, geometry).label)
  const zoneLabels = (geometry.zones ?? []).map(({ x, y, name }) => ({ x, y, width: ems(name) * 0.6, height: 0.8 }))
  const labels = [...doorLabels, ...zoneLabels].map((box) => ({ ...box, kind: "pillar" as const, name: "", area: "" }))
  const withLabels = { ...geometry, fixtures: [...geometry.fixtures, ...labels] }
  const tries = TYPE_SIZES.flatMap((em) =>
    (em > SMALL_TYPE ? [0] : [0, BEYOND_WALLS]).map((margin) => ({ em, margin })),
  )
  let best: Omit<Placed, "bounds"> | undefined
  for (const { em, margin } of tries) {
    if (best?.places.size === names.size && em < best.em * SHRINK) break
    const places = placeNames(withLabels, names, { widthOf: (text) => ems(text) * em, lineHeight: em * LINE }, margin)
    const isClear = places.size === names.size && findLeaders(geometry, places).length === 0
    if (!best || isClear || places.size > best.places.size) best = { em, places }
    if (isClear) break
  }
  const { em = SMALL_TYPE, places = new Map<string, NamePlace>() } = best ?? {}
  const chairs = geometry.seats.map(({ x, y }) => ({ x, y, width: 1, height: 1 }))
  const bounds = boxAround([
    { x: 0, y: 0 },
    { x: geometry.width, y: geometry.height },
    ...[...labels, ...chairs, ...geometry.fixtures, ...(geometry.zones ?? [])].flatMap(cornersOf),
    ...[...places.values()].flatMap(({ left, top, right, bottom }) => [
      { x: left, y: top },
      { x: right, y: bottom },
    ]),
  ])
  return { em, places, bounds }
}

/** The way of the sheet on which the room is larger, the millimetres of a seat unit, and where the room's corner lies. */
function fitSheet({ bounds, em }: Placed, size: PaperSize) {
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
    return { sheet, titleHeight, keyHeight, unit, left, top, size: Math.floor(em * unit * POINTS_PER_MM * 10) / 10 }
  }
  const landscape = lay(true)
  const portrait = lay(false)
  return landscape.unit >= portrait.unit ? landscape : portrait
}

const crowdedTables = ({ tables }: Dinner, { places }: Placed): Dinner["tables"] =>
  tables.filter(({ guests }) => guests.some(({ seat }) => !places.has(seat.id)))

/** How the floor plan comes out on each size of paper, the smallest first. */
export function floorPlanFits(dinner: Dinner): SheetFit[] {
  const placed = placeLargest(dinner, dinner.geometry)
  const sheets = crowdedTables(dinner, placed).length > 0 ? 2 : 1
  return PAPER_SIZES.map((size) => {
    const points = fitSheet(placed, size).size
    return { size, points, sheets, readable: points >= READABLE }
  })
}

/** The room of a dinner with every guest's whole name beside their chair. Null for any other meeting. */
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
  const placed = placeLargest(dinner, geometry)
  const { left, top, ...fit } = fitSheet(placed, size)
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
  const chairs = seats.map(({ id: seatId, x, y }) => {
    const id = guests.get(seatId)
    return {
      ...shape({ x, y, width: 2 * CHAIR_RADIUS, height: 2 * CHAIR_RADIUS }),
      taken: id !== undefined,
      mark: (id && marks.get(id)) || "",
      wheelchair: Boolean(id && paper.diners?.get(id)?.usesWheelchair),
    }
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
    tables: geometry.tables.map((table) => ({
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
    })),
    leaders: findLeaders(geometry, placed.places).map(({ from, to }) => ({ from: point(from), to: point(to) })),
    key,
    wheelchair: chairs.some(({ wheelchair }) => wheelchair) ? paper.t("dinner.wheelchair") : "",
    crowded: crowdedTables(dinner, placed).map((table) => ({
      title: tableTitle(paper, table),
      guests: table.guests.map(({ seat, name }) => ({ seat: seat.label, name })),
    })),
  }
}

function rectangleOf({ left, right, top, bottom, isVertical }: NamePlace): Rectangle {
  const centre = { x: (left + right) / 2, y: (top + bottom) / 2 }
  return isVertical
    ? { ...centre, width: bottom - top, height: right - left, angle: -90 }
    : { ...centre, width: right - left, height: bottom - top }
}
