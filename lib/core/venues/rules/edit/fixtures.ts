import type { HallDescription } from "../../schema"
import type { PlacedFixture } from "../../schema/hall-parts"
import { drawnHall } from "../geometry"
import { changePart } from "./parts"

/** A point in the drawing, as seen from the hall. */
export type Point = { x: number; y: number }

const tenth = (value: number): number => Math.round(value * 10) / 10

/** The part that contains a point: the nearest one that begins above it, or the stage. */
export function areaAt(description: HallDescription, point: Point): string | null {
  const { geometry, origins } = drawnHall(description)
  const { stage } = geometry
  if (stage && point.y < stage.y + stage.height) return "stage"
  let best: { area: string; y: number; far: number } | null = null
  for (const [area, { x, y }] of origins) {
    if (area === "stage") continue
    const far = Math.abs(point.x - x)
    const above = y <= point.y + 1
    const nearer = !best || (above && (y > best.y || (y === best.y && far < best.far)))
    if (nearer) best = { area, y, far }
  }
  return best?.area ?? (stage ? "stage" : null)
}

/** Converts a point of the drawing to the coordinates of a part. */
export function inPart(description: HallDescription, area: string, point: Point): Point {
  const origin = drawnHall(description).origins.get(area) ?? { x: 0, y: 0 }
  return { x: tenth(point.x - origin.x), y: tenth(point.y - origin.y) }
}

/** Adds a fixture at a point. */
export function placeFixture(
  description: HallDescription,
  { kind, name }: Pick<PlacedFixture, "kind" | "name">,
  point: Point,
): HallDescription {
  const area = areaAt(description, point)
  if (area === null) return description
  const at = inPart(description, area, point)
  return changePart(description, area, (part) => ({
    ...part,
    fixtures: [...(part.fixtures ?? []), { kind, name, ...at }],
  }))
}

/** The area and index of the nth fixture of the geometry. */
function fixtureAt(description: HallDescription, index: number): { area: string; place: number } | null {
  const { fixtures } = drawnHall(description).geometry
  const found = fixtures[index]
  if (!found) return null
  const first = fixtures.findIndex((fixture) => fixture.area === found.area)
  return { area: found.area, place: index - first }
}

/** Changes or removes the nth fixture of the hall's geometry. */
export function changeFixture(
  description: HallDescription,
  index: number,
  change: ((fixture: PlacedFixture) => PlacedFixture) | null,
): HallDescription {
  const at = fixtureAt(description, index)
  if (!at) return description
  return changePart(description, at.area, (part) => ({
    ...part,
    fixtures: (part.fixtures ?? []).flatMap((fixture, place) =>
      place !== at.place ? [fixture] : change ? [change(fixture)] : [],
    ),
  }))
}

/** Moves the nth fixture. Distances in seats, rounded to tenths. */
export const moveFixture = (description: HallDescription, index: number, by: Point): HallDescription =>
  changeFixture(description, index, (fixture) => ({
    ...fixture,
    x: tenth(fixture.x + by.x),
    y: tenth(fixture.y + by.y),
  }))

/** Adds a door at a point. Its position determines the side. */
export function placeDoor(description: HallDescription, name: string, point: Point): HallDescription {
  const drawn = drawnHall(description)
  const area = areaAt(description, point)
  if (area === null || area === "stage") return description
  const seats = drawn.geometry.seats.filter((seat) => seat.area === area)
  const left = Math.min(...seats.map((seat) => seat.x))
  const right = Math.max(...seats.map((seat) => seat.x))
  const bottom = Math.max(...seats.map((seat) => seat.y))
  const side = point.x < left ? "left" : point.x > right ? "right" : point.y > bottom ? "back" : "front"
  const at = inPart(description, area, point)
  const sections = description.sections.map((section, index) =>
    String(index) === area
      ? { ...section, doors: [...(section.doors ?? []), { name, ...at, side } as const] }
      : section,
  )
  return { ...description, sections }
}
