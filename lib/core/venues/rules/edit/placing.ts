import type { HallDescription, HallGeometry } from "../../schema"
import { drawnHall } from "../geometry"
import { areaAt, inPart, type Point } from "./fixtures"
import type { MakeKey } from "./parts"
import { addExtra } from "./seats"

/** Adds a seat at a point (of the drawing, as seen from the hall), in the nearest row. */
export function placeSeat(description: HallDescription, point: Point, makeKey: MakeKey): HallDescription {
  const area = areaAt(description, point)
  if (area === null) return description
  const { seats } = drawnHall(description).geometry
  let best = { row: 0, far: Number.POSITIVE_INFINITY }
  for (const seat of seats) {
    if (seat.area !== area) continue
    const far = Math.hypot(seat.x - point.x, 2 * (seat.y - point.y))
    if (far < best.far) best = { row: seat.rowIndex, far }
  }
  return addExtra(description, area, best.row, { key: makeKey(), ...inPart(description, area, point) })
}

/** The index of the topmost fixture at a point; −1 when there is none. */
export function fixtureUnder({ fixtures }: HallGeometry, point: Point): number {
  for (let index = fixtures.length - 1; index >= 0; index--) {
    const fixture = fixtures[index]
    if (
      fixture &&
      Math.abs(fixture.x - point.x) <= fixture.width / 2 &&
      Math.abs(fixture.y - point.y) <= fixture.height / 2
    )
      return index
  }
  return -1
}

/** The seats whose centre lies in the rectangle between two points. */
export function seatsBetween({ seats }: HallGeometry, a: Point, b: Point): string[] {
  const left = Math.min(a.x, b.x)
  const right = Math.max(a.x, b.x)
  const top = Math.min(a.y, b.y)
  const bottom = Math.max(a.y, b.y)
  return seats.filter(({ x, y }) => x >= left && x <= right && y >= top && y <= bottom).map((seat) => seat.id)
}
