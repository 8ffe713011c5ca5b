import type { FloorObject } from "../../schema/floor-plan"
import type { Placement } from "../../schema/hall-parts"
import { hasSeats } from "./objects"
import { cornersOf, type Rectangle, turnedAbout } from "./turn"

type Shape = Rectangle & Pick<FloorObject, "kind">

/** Things that only touch do not overlap. */
const TOUCH = 0.05

/** A point as seen from the middle of a rectangle, with the rectangle upright. */
function within(shape: Rectangle, { x, y }: Placement): Placement {
  const upright = turnedAbout({ ...shape, angle: 360 - (shape.angle ?? 0) }, { x, y })
  return { x: upright.x - shape.x, y: upright.y - shape.y }
}

function circleMeets(circle: Shape, other: Shape): boolean {
  const radius = circle.width / 2 - TOUCH
  if (other.kind === "round") return Math.hypot(circle.x - other.x, circle.y - other.y) < radius + other.width / 2
  const { x, y } = within(other, circle)
  return Math.hypot(Math.max(0, Math.abs(x) - other.width / 2), Math.max(0, Math.abs(y) - other.height / 2)) < radius
}

/** True if all corners of `other` lie beyond one side of `shape`. */
function liesBeyond(shape: Shape, other: Shape): boolean {
  const corners = cornersOf(other).map((corner) => within(shape, corner))
  return [-1, 1].some(
    (side) =>
      corners.every(({ x }) => side * x > shape.width / 2 - TOUCH) ||
      corners.every(({ y }) => side * y > shape.height / 2 - TOUCH),
  )
}

export function shapesMeet(a: Shape, b: Shape): boolean {
  const reach = (Math.hypot(a.width, a.height) + Math.hypot(b.width, b.height)) / 2
  if (Math.abs(a.x - b.x) > reach || Math.abs(a.y - b.y) > reach) return false
  if (a.kind === "round") return circleMeets(a, b)
  return b.kind === "round" ? circleMeets(b, a) : !liesBeyond(a, b) && !liesBeyond(b, a)
}

function standsOn(object: Shape, stage: Shape): boolean {
  const { x, y } = within(stage, object)
  return stage.kind === "stage" && Math.abs(x) < stage.width / 2 && Math.abs(y) < stage.height / 2
}

/** One of two must have seats, and a table may stand on a stage. */
const isInTheWay = (a: FloorObject, b: FloorObject): boolean =>
  a.id !== b.id && (hasSeats(a) || hasSeats(b)) && shapesMeet(a, b) && !standsOn(a, b) && !standsOn(b, a)

/** The ids of an object and of those in its way; empty if none is. */
export function findOverlapsOf(object: FloorObject, others: readonly FloorObject[]): Set<string> {
  const ids = others.filter((other) => isInTheWay(object, other)).map(({ id }) => id)
  return new Set(ids.length > 0 ? [object.id, ...ids] : [])
}

/** The ids of all objects that are in another's way. */
export const findOverlaps = (objects: readonly FloorObject[]): Set<string> =>
  new Set(objects.filter(hasSeats).flatMap((object) => [...findOverlapsOf(object, objects)]))
