import type { HallDoor, HallGeometry } from "../schema"
import { cornersOf, type Rectangle } from "./floor-plan/turn"

/** Drawing units for one seat unit, across and down. */
type Scale = { readonly x: number; readonly y: number }

/** The SVG path around a table, a fixture or a zone. Corners are turned before they are scaled, so chairs stay at their table. */
export function outlinePath(thing: Rectangle & { readonly shape?: "round" | "long" }, scale: Scale): string {
  const scaled = (x: number, y: number): string =>
    `${Math.round(x * scale.x * 100) / 100} ${Math.round(y * scale.y * 100) / 100}`
  if (thing.shape !== "round")
    return `M${cornersOf(thing)
      .map(({ x, y }) => scaled(x, y))
      .join("L")}z`
  const { x, y, width, height } = thing
  const half = (to: number): string => `A${scaled(width / 2, height / 2)} 0 0 1 ${scaled(to, y)}`
  return `M${scaled(x - width / 2, y)}${half(x + width / 2)}${half(x - width / 2)}z`
}

/** How far inside its wall the name of a door stands. */
const FROM_WALL = 0.6
/** A longer name does not fit between a side wall and the seats. */
const LONGEST_UPRIGHT = 4

/** The centre of a door's name, inside the drawing, and its turn: along a side wall unless there is room for it upright. */
export function placeDoorName(
  { name, x, y, side }: HallDoor,
  { width, height, zones }: Pick<HallGeometry, "width" | "height" | "zones">,
): { name: string; x: number; y: number; angle: number } {
  const inside = (value: number, length: number): number => Math.max(FROM_WALL, Math.min(length - FROM_WALL, value))
  const isTurned = (side === "left" || side === "right") && (zones !== undefined || name.length > LONGEST_UPRIGHT)
  return { name, x: inside(x, width), y: inside(y, height), angle: isTurned ? (side === "left" ? -90 : 90) : 0 }
}
