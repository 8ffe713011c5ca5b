import type { FloorObject, FloorPlan } from "../../schema/floor-plan"
import type { Placement } from "../../schema/hall-parts"
import { nearestWall } from "./draw"
import { hasSeats } from "./objects"
import { shapesMeet } from "./overlaps"
import { boxAround, cornersOf } from "./turn"

/** Objects snap to this many seat units. */
export const GRID = 0.5
export const snapped = (value: number): number => Math.round(value / GRID) * GRID

/** The space that names need beside and above chairs. */
export const NAME_ROOM = { x: 3.6, y: 1.4 }

type Size = Pick<FloorPlan, "width" | "height">
type Shape = Omit<FloorObject, "id" | "name" | "label">

/** Where an object lands that is dropped at a point: on the grid and inside the room. A door goes into the nearest wall. */
export function landingPlace(object: Shape, { x, y }: Placement, room: Size): Required<Placement> {
  if (object.kind === "door") {
    const wall = nearestWall({ x, y }, room)
    const along = (value: number, side: number): number =>
      Math.max(object.width / 2, Math.min(side - object.width / 2, snapped(value)))
    return wall === "left" || wall === "right"
      ? { x: wall === "left" ? 0 : room.width, y: along(y, room.height), angle: 90 }
      : { x: along(x, room.width), y: wall === "front" ? 0 : room.height, angle: 0 }
  }
  const { right, bottom } = boxAround(
    cornersOf({ ...object, x: 0, y: 0, angle: object.kind === "round" ? 0 : object.angle }),
  )
  return {
    x: Math.max(right, Math.min(room.width - right, snapped(x))),
    y: Math.max(bottom, Math.min(room.height - bottom, snapped(y))),
    angle: object.angle,
  }
}

const withNames = (object: Shape): Shape =>
  hasSeats(object)
    ? {
        ...object,
        kind: "area",
        width: object.width + 2 * NAME_ROOM.x - GRID,
        height: object.height + 2 * NAME_ROOM.y - GRID,
      }
    : object

/** The free place nearest to where a new object would like to stand. In a full room, it is below the back wall. */
export function findFreePlace(wanted: Shape, others: readonly FloorObject[], room: Size): Placement {
  const taken = others.map(wanted.kind === "pillar" || wanted.kind === "door" ? (other) => other : withNames)
  const step = Math.max(1, snapped(Math.max(room.width, room.height) / 80))
  const own = withNames(wanted)
  const places: Required<Placement>[] = []
  for (let y = 0; y <= room.height; y += step)
    for (let x = 0; x <= room.width; x += step) places.push(landingPlace(own, { x, y }, room))
  const distance = ({ x, y }: Placement): number => Math.hypot(x - wanted.x, y - wanted.y)
  const free = [landingPlace(own, wanted, room), ...places.sort((a, b) => distance(a) - distance(b))].find((place) =>
    taken.every((other) => !shapesMeet({ ...own, ...place }, other)),
  )
  return free ?? { x: snapped(own.width / 2 + GRID), y: snapped(room.height + own.height / 2), angle: wanted.angle }
}

/** The room at this size, or larger if its objects need it. Doors stay in their walls. */
export function resizeRoom(room: FloorPlan, objects: readonly FloorObject[], asked: Size): FloorPlan {
  const inside = objects.filter(({ kind }) => kind !== "door")
  const { right, bottom } = boxAround(
    inside.flatMap((object) => cornersOf(object.kind === "round" ? { ...object, angle: 0 } : object)),
  )
  const size = {
    width: right > asked.width + GRID ? Math.ceil(right + NAME_ROOM.x) : asked.width,
    height: bottom > asked.height + GRID ? Math.ceil(bottom + NAME_ROOM.y) : asked.height,
  }
  const follow = (value: number, side: keyof Size): number =>
    value >= room[side] ? size[side] : Math.min(value, size[side])
  const items = room.items.map((item) =>
    item.kind === "door" ? { ...item, x: follow(item.x, "width"), y: follow(item.y, "height") } : item,
  )
  return { ...room, ...size, items }
}
