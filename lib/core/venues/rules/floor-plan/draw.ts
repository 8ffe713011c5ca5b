import type {
  DoorSide,
  HallDescription,
  HallDoor,
  HallFixture,
  HallGeometry,
  HallSection,
  HallZone,
} from "../../schema"
import type { FloorPlan } from "../../schema/floor-plan"
import type { Placement } from "../../schema/hall-parts"
import { type LayoutPart, type PlacedPart, placePart } from "../layout/place-part"
import { sectionId } from "../layout/slots"
import { lecternPlace, STAGE_PADDING } from "../layout/stage"
import { boxAround, type Rectangle, turnedAbout } from "./turn"

/** A section or the stage on a floor plan. `box` is around its seats, and null for a section of tables. */
type DrawnPart = PlacedPart & { id: string; area: string; name: string; box: Rectangle | null; origin: Placement }

export const isTableSection = ({ layout }: Pick<HallSection, "layout">): boolean => layout?.kind === "round"

function drawPart(part: LayoutPart & { at?: Placement | undefined; shift?: number | undefined }): DrawnPart {
  const { id, area, name } = part
  if (isTableSection(part)) return { ...placePart(part, 0, 0), id, area, name, box: null, origin: { x: 0, y: 0 } }
  const placed = placePart(part, 0, part.shift ?? 0)
  const { left, top, right, bottom } = boxAround(placed.seats)
  const size = { width: right - left + 1, height: bottom - top + 1 }
  const at = part.at ?? { x: size.width / 2, y: size.height / 2 }
  const origin = { x: at.x - (left + right) / 2, y: at.y - (top + bottom) / 2 }
  const put = <T extends Placement>(thing: T): T =>
    turnedAbout(at, { ...thing, x: thing.x + origin.x, y: thing.y + origin.y })
  return {
    ...placed,
    id,
    area,
    name,
    origin,
    box: { ...at, ...size },
    seats: placed.seats.map(put),
    tables: placed.tables.map(put),
    fixtures: placed.fixtures.map(put),
    rowMarks: placed.rowMarks.map(put),
  }
}

/** The stage and the sections of a floor plan. Rows must have their printed labels. */
export const drawParts = ({ stage, sections }: HallDescription): DrawnPart[] => [
  ...(stage ? [drawPart({ numbering: { scheme: "left-to-right" }, ...stage, id: "stage", area: "stage" })] : []),
  ...sections.map((section, index) => drawPart({ ...section, id: sectionId(section, index), area: String(index) })),
]

/** The wall that is nearest to a point. The front one is at the top. */
export function nearestWall({ x, y }: Placement, { width, height }: Pick<FloorPlan, "width" | "height">): DoorSide {
  const nearest = Math.min(x, y, width - x, height - y)
  return nearest === height - y ? "back" : nearest === y ? "front" : nearest === x ? "left" : "right"
}

function drawItems(room: FloorPlan, parts: readonly DrawnPart[]) {
  const doors: HallDoor[] = []
  const fixtures: HallFixture[] = []
  const zones: HallZone[] = []
  for (const { kind, key: _, section, ...item } of room.items) {
    const area = parts.find(({ id }) => id === section)?.area
    if (kind === "door")
      doors.push({ name: item.name, x: item.x, y: item.y, area: area ?? "", side: nearestWall(item, room) })
    else if (kind === "stage" || kind === "area") zones.push({ kind, ...item })
    else fixtures.push({ kind, area: area ?? "0", ...item })
  }
  return { doors, fixtures, zones }
}

/** The geometry of a hall with a floor plan, and the origin of each part by Seat.area. Rows must have their printed labels. */
export function drawFloorPlan(
  description: HallDescription,
  room: FloorPlan,
): { geometry: HallGeometry; origins: Map<string, Placement> } {
  const parts = drawParts(description)
  const { doors, fixtures, zones } = drawItems(room, parts)
  const blocks = parts.flatMap(({ box, ...part }) => (box ? [{ ...part, box }] : []))
  const onStage = blocks.find(({ area }) => area === "stage")
  const stage = onStage && {
    name: onStage.name,
    x: onStage.box.x - onStage.box.width / 2 - STAGE_PADDING,
    y: onStage.box.y - onStage.box.height / 2 - STAGE_PADDING,
    width: onStage.box.width + 2 * STAGE_PADDING,
    height: onStage.box.height + 2 * STAGE_PADDING,
  }
  const lectern = stage && lecternPlace(stage, description.stage?.lectern)
  const named = description.sections.length > 1 ? blocks.filter((block) => block !== onStage) : []
  const geometry: HallGeometry = {
    axis: blocks[0]?.origin.x ?? room.width / 2,
    width: room.width,
    height: room.height,
    seats: parts.flatMap((part) => part.seats),
    stage: stage ?? null,
    lectern: stage && lectern ? { ...lectern, x: lectern.x + stage.x + stage.width / 2 } : null,
    doors,
    rowMarks: parts.flatMap((part) => part.rowMarks),
    sectionMarks: named.map(({ area, name, box }) => ({ area, name, x: box.x, y: box.y - box.height / 2 - 0.7 })),
    tables: parts.flatMap((part) => part.tables),
    fixtures: [...parts.flatMap((part) => part.fixtures), ...fixtures],
    zones,
  }
  return { geometry, origins: new Map(parts.map(({ area, origin }) => [area, origin])) }
}
