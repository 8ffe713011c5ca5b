import { groupedBy } from "@/lib/kernel/grouped"
import type { HallGeometry, Seat } from "../../schema"
import { atRoundTable } from "../seat-name"
import { type Box, boxAround, cornersOf } from "./turn"

/** Where a whole name is written, in seat units. A vertical one reads upwards. */
export type NamePlace = Box & {
  readonly lines: readonly string[]
  readonly align: "start" | "middle" | "end"
  readonly isVertical: boolean
}

/** The size of the type in seat units. */
export type NameType = { readonly widthOf: (text: string) => number; readonly lineHeight: number }

export const CHAIR_RADIUS = 0.45
const GAP = 0.15
const CELL = 4

/** A name on one line, then on two lines of about equal length. It is broken only after a space or a hyphen. */
function breaksOf(name: string, { widthOf }: NameType): string[][] {
  const pairs = Array.from(name.matchAll(/[ -](?=.)/g), ({ index }) => [
    name.slice(0, index + 1).trimEnd(),
    name.slice(index + 1),
  ])
  const [best] = pairs.sort((a, b) => Math.max(...a.map(widthOf)) - Math.max(...b.map(widthOf)))
  return best ? [[name], best] : [[name]]
}

/** The places that a name could have beside its chair, best first. */
function* placesBeside(seat: Seat, name: string, type: NameType, isVertical: boolean): Generator<NamePlace> {
  const turn = ((seat.angle ?? 0) * Math.PI) / 180
  const outX = -Math.sin(turn)
  const outY = Math.cos(turn)
  const reach = CHAIR_RADIUS + GAP
  for (const lift of [0, 0.5, 1, 2])
    for (const lines of breaksOf(name, type)) {
      const along = Math.max(...lines.map(type.widthOf))
      const across = lines.length * type.lineHeight
      const place = (left: number, top: number, align: NamePlace["align"], upright = false): NamePlace => ({
        left,
        top,
        right: left + (upright ? across : along),
        bottom: top + (upright ? along : across),
        lines,
        align,
        isVertical: upright,
      })
      const pushed = Math.sign(outY) * lift * type.lineHeight
      const side = outX > 0 ? "start" : "end"
      if (Math.abs(outX) > 0.5) {
        const middle = seat.y + outY * 0.3 + (Math.abs(outY) > 0.1 ? pushed : 0)
        yield place(outX > 0 ? seat.x + reach : seat.x - reach - along, middle - across / 2, side)
      } else if (isVertical) {
        yield place(
          seat.x - across / 2,
          outY > 0 ? seat.y + reach : seat.y - reach - along,
          outY > 0 ? "end" : "start",
          true,
        )
      } else {
        const top = (outY > 0 ? seat.y + reach : seat.y - reach - across) + pushed
        if (Math.abs(outX) < 0.1) yield place(seat.x - along / 2, top, "middle")
        else yield place(outX > 0 ? seat.x - CHAIR_RADIUS : seat.x + CHAIR_RADIUS - along, top, side)
      }
    }
}

/** In a row there is no space beside a seat, so the name must fit on it. */
function* placesOn({ x, y }: Seat, name: string, type: NameType): Generator<NamePlace> {
  for (const lines of breaksOf(name, type))
    if (Math.max(...lines.map(type.widthOf), lines.length * type.lineHeight) <= 2 * CHAIR_RADIUS) {
      const half = (lines.length * type.lineHeight) / 2
      yield {
        left: x - CHAIR_RADIUS,
        right: x + CHAIR_RADIUS,
        top: y - half,
        bottom: y + half,
        lines,
        align: "middle",
        isVertical: false,
      }
    }
}

const meet = (a: Box, b: Box): boolean => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** Boxes that are taken, by the cells of a grid. */
class TakenBoxes {
  private readonly cells = new Map<number, Box[]>()

  private *cellsOf({ left, right, top, bottom }: Box): Generator<number> {
    for (let x = Math.floor(left / CELL); x <= right / CELL; x++)
      for (let y = Math.floor(top / CELL); y <= bottom / CELL; y++) yield x * 4096 + y
  }

  add(box: Box): void {
    for (const cell of this.cellsOf(box)) this.cells.set(cell, [...(this.cells.get(cell) ?? []), box])
  }

  remove(box: Box): void {
    for (const cell of this.cellsOf(box))
      this.cells.set(cell, this.cells.get(cell)?.filter((other) => other !== box) ?? [])
  }

  isFree(box: Box): boolean {
    return [...this.cellsOf(box)].every((cell) => !this.cells.get(cell)?.some((other) => meet(box, other)))
  }
}

function takenByFurniture({ seats, tables, fixtures }: HallGeometry): TakenBoxes {
  const taken = new TakenBoxes()
  // The corners of a round thing's box are free, so a smaller square stands for it.
  const square = ({ x, y }: { x: number; y: number }, half: number): Box => ({
    left: x - half,
    right: x + half,
    top: y - half,
    bottom: y + half,
  })
  for (const seat of seats) taken.add(square(seat, CHAIR_RADIUS * 0.85))
  for (const table of tables)
    if (table.shape === "round") taken.add(square(table, table.width * 0.4))
    else if ((table.angle ?? 0) % 90 === 0) taken.add(boxAround(cornersOf(table)))
  for (const fixture of fixtures) taken.add(boxAround(cornersOf(fixture)))
  return taken
}

/** A name with the space that it keeps free on both sides. */
const padded = (box: Box, { lineHeight }: NameType): Box => ({
  ...box,
  left: box.left - lineHeight / 4,
  right: box.right + lineHeight / 4,
})

type Room = { geometry: HallGeometry; names: ReadonlyMap<string, string>; taken: TakenBoxes; margin: number }

/** The names of one table's seats, or null if one has no room. A name wider than `widest` goes on two lines if it can. */
function placeTable(
  { geometry, names, taken, margin }: Room,
  seats: readonly Seat[],
  type: NameType,
  widest: number,
): Map<string, NamePlace> | null {
  const isInside = ({ left, right, top, bottom }: Box): boolean =>
    left >= -margin && top >= -margin && right <= geometry.width + margin && bottom <= geometry.height + margin
  const isWide = (box: Box): number => Number(box.right - box.left > widest)
  const placeAll = (isVertical: boolean): Map<string, NamePlace> | null => {
    const own = new Map<string, NamePlace>()
    const isFree = (box: Box): boolean =>
      isInside(box) && taken.isFree(box) && ![...own.values()].some((other) => meet(padded(other, type), box))
    for (const seat of seats) {
      const all = [...placesBeside(seat, names.get(seat.id) ?? "", type, isVertical)]
      const place = all.sort((a, b) => isWide(a) - isWide(b)).find(isFree)
      if (!place) return null
      own.set(seat.id, place)
    }
    return own
  }
  const isLong = geometry.tables.find(({ id }) => id === seats[0]?.table)?.shape === "long"
  return placeAll(false) ?? (isLong ? placeAll(true) : null)
}

/** Places table after table. */
function placeInTurn(
  geometry: HallGeometry,
  names: ReadonlyMap<string, string>,
  type: NameType,
  { margin, widest }: { margin: number; widest: number },
): Map<string, NamePlace> {
  const room = { geometry, names, margin, taken: takenByFurniture(geometry) }
  const places = new Map<string, NamePlace>()
  const named = geometry.seats.filter(({ id }) => names.has(id))
  for (const seats of groupedBy(named.filter(atRoundTable), (seat) => seat.table).values())
    for (const [seatId, place] of placeTable(room, seats, type, widest) ?? []) {
      places.set(seatId, place)
      room.taken.add(padded(place, type))
    }
  for (const seat of named.filter((candidate) => !atRoundTable(candidate))) {
    const [place] = placesOn(seat, names.get(seat.id) ?? "", type)
    if (place) places.set(seat.id, place)
  }
  return places
}

/**
 * Places the names of seated people, by seat id, so that none touches another name, a chair or a table. Names are never
 * shortened: a table whose names do not all fit at this size of type gets none. `margin`: the space outside the walls,
 * which is used last.
 */
export function placeNames(
  geometry: HallGeometry,
  names: ReadonlyMap<string, string>,
  type: NameType,
  margin = 0,
): Map<string, NamePlace> {
  let best = new Map<string, NamePlace>()
  // A long line of one table can take the space that its neighbour needs.
  for (const outside of margin > 0 ? [0, margin] : [0])
    for (const widest of [Number.POSITIVE_INFINITY, 4.5, 3.5, 2.5]) {
      const places = placeInTurn(geometry, names, type, { margin: outside, widest })
      if (places.size > best.size) best = places
      // If no table has room, shorter lines will not help enough.
      if (best.size >= names.size || (best.size === 0 && widest < 4)) return best
    }
  return best
}

/** `step` is the index of its type. */
export type GrownPlace = NamePlace & { readonly step: number }

/**
 * Enlarges the names that `placeNames` has placed at the first of `types`. All tables take a step before any takes the
 * next, so that none takes its neighbour's room. A table stays at the last type that fits and that `accepts` allows.
 */
export function growNames(
  geometry: HallGeometry,
  names: ReadonlyMap<string, string>,
  smallest: ReadonlyMap<string, NamePlace>,
  types: readonly NameType[],
  accepts: (seats: readonly Seat[], places: ReadonlyMap<string, NamePlace>) => boolean = () => true,
): Map<string, GrownPlace> {
  const room = { geometry, names, margin: 0, taken: takenByFurniture(geometry) }
  const grown = new Map<string, GrownPlace>()
  const boxes = new Map<string, Box>()
  const boxesOf = (seats: readonly Seat[]): Box[] => seats.flatMap(({ id }) => boxes.get(id) ?? [])
  const placed = geometry.seats.filter(({ id }) => smallest.has(id))
  let growing = [...groupedBy(placed, (seat) => seat.table).values()]
  for (const [step, type] of types.entries())
    growing = growing.filter((seats) => {
      for (const box of boxesOf(seats)) room.taken.remove(box)
      const own = step === 0 ? smallest : placeTable(room, seats, type, Number.POSITIVE_INFINITY)
      const hasGrown = own !== null && (step === 0 || accepts(seats, own))
      for (const { id } of seats) {
        const place = hasGrown && own.get(id)
        if (!place) continue
        grown.set(id, { ...place, step })
        boxes.set(id, padded(place, type))
      }
      for (const box of boxesOf(seats)) room.taken.add(box)
      return hasGrown
    })
  return grown
}
