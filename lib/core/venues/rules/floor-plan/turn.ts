import type { Placement } from "../../schema/hall-parts"

/** Turns something clockwise about a centre, by that centre's angle. Its own angle turns with it. */
export function turnedAbout<T extends Placement>({ x, y, angle = 0 }: Placement, thing: T): T {
  if (angle % 360 === 0) return thing
  const sin = Math.sin((angle * Math.PI) / 180)
  const cos = Math.cos((angle * Math.PI) / 180)
  const dx = thing.x - x
  const dy = thing.y - y
  return {
    ...thing,
    x: x + dx * cos - dy * sin,
    y: y + dx * sin + dy * cos,
    angle: ((thing.angle ?? 0) + angle + 360) % 360,
  }
}

export type Box = { readonly left: number; readonly top: number; readonly right: number; readonly bottom: number }

/** The smallest upright box around these points. */
export function boxAround(points: readonly { x: number; y: number }[]): Box {
  const [first = { x: 0, y: 0 }] = points
  const box = { left: first.x, right: first.x, top: first.y, bottom: first.y }
  for (const { x, y } of points) {
    box.left = Math.min(box.left, x)
    box.right = Math.max(box.right, x)
    box.top = Math.min(box.top, y)
    box.bottom = Math.max(box.bottom, y)
  }
  return box
}

export type Rectangle = Placement & { readonly width: number; readonly height: number }

/** The corners of a turned rectangle, clockwise. */
export const cornersOf = (shape: Rectangle): Placement[] =>
  [-1, 1, 1, -1].map((side, corner) =>
    turnedAbout(shape, {
      x: shape.x + (side * shape.width) / 2,
      y: shape.y + ((corner < 2 ? -1 : 1) * shape.height) / 2,
    }),
  )
