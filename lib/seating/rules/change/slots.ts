import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { FillingOrder } from "../../schema/orders"
import { type GridSeat, sectionGrids } from "../grid"
import { fillingSequence, middleOf } from "../orders/filling"
import { inBands } from "../rotation/bands"
import type { Turn } from "../rotation/turn"
import type { Run } from "./best-runs"

/** A hall seat (not on the stage) with its position in rows and columns. */
type SlotPlace = GridSeat & {
  area: number
  rowSeats: readonly GridSeat[]
  columnSeats: readonly GridSeat[]
  rowBehind: readonly GridSeat[]
}
/** The hall's seats in the form a change needs, built once per hall. */
export type SlotMap = { seatOf: ReadonlyMap<string, Seat>; placeOf: ReadonlyMap<string, SlotPlace> }

const known = new WeakMap<HallGeometry, SlotMap>()

export function slotMap(geometry: HallGeometry): SlotMap {
  const old = known.get(geometry)
  if (old) return old
  const made = newSlotMap(geometry)
  known.set(geometry, made)
  return made
}

function newSlotMap(geometry: HallGeometry): SlotMap {
  const grids = sectionGrids(geometry, (seat) => !seat.blocked)
  const placeOf = new Map<string, SlotPlace>()
  for (const [area, { rows, columns }] of grids.entries()) {
    for (const [index, rowSeats] of rows.entries()) {
      const rowBehind = rows[index + 1] ?? []
      for (const place of rowSeats) {
        const columnSeats = columns[place.column] ?? []
        placeOf.set(place.seat.id, { ...place, area, rowSeats, columnSeats, rowBehind })
      }
    }
  }
  return { seatOf: new Map(geometry.seats.map((seat) => [seat.id, seat])), placeOf }
}

export const byColumns = (order: FillingOrder): boolean => /columns/iu.test(order)
const fromCentre = (order: FillingOrder): boolean => order.startsWith("centre")

/** How a list runs through a block. `turn`: in bands, for rotated lists. */
export type Walk = { order: FillingOrder; turn: Turn | null }

/**
 * The seats `own` as runs, in the order in which the list runs through the whole block (including seats of people who
 * do not move), section by section. `full`: runs after which the block continues in the same column.
 */
export function runsOf(
  slots: SlotMap,
  block: readonly string[],
  own: ReadonlySet<string>,
  { order, turn }: Walk,
): { runs: Run[]; full: boolean[] } {
  const known = block.flatMap((seatId) => slots.placeOf.get(seatId) ?? [])
  const middle = middleOf(known)
  const areas = [...new Set(known.map((seat) => seat.area))].sort((a, b) => a - b)
  const by = byColumns(order) ? "column" : "row"
  const cut = areas.flatMap((area) => {
    const runs: SlotPlace[][] = []
    const sequence = fillingSequence(
      known.filter((seat) => seat.area === area),
      order,
      middle,
    )
    for (const seat of turn ? inBands(sequence, turn) : sequence) {
      const run = runs.at(-1)
      if (run && run[0]?.[by] === seat[by]) run.push(seat)
      else runs.push([seat])
    }
    return runs
  })
  const runs = cut.map((run): Run => {
    const backwards = (run[0]?.row ?? 0) > (run.at(-1)?.row ?? 0)
    const open = fromCentre(order) ? "end" : by === "row" ? "both" : backwards ? "start" : "end"
    return { slots: run.flatMap(({ seat }) => (own.has(seat.id) ? [seat.id] : [])), open }
  })
  const last = new Map(cut.map((run, index) => [lineOf(run[0]), index]))
  const full = cut.map((run, index) => by === "column" && last.get(lineOf(run[0])) !== index)
  return { runs, full }
}

const lineOf = (place: SlotPlace | undefined): string => `${place?.area}/${place?.column}`

/**
 * When only a few seats are needed, rows get at most this many free seats at each end; the last row gets all it needs.
 */
const FEW = 3

/**
 * Adds free seats to the runs for `wanted` more people than there are slots: at the end of columns, or at both ends of
 * rows, and if that is not enough, the nearest free seats of the row behind the last one.
 */
export function withSpare(
  slots: SlotMap,
  { runs, full }: { runs: readonly Run[]; full: readonly boolean[] },
  order: FillingOrder,
  wanted: number,
  isFree: (seat: Seat) => boolean,
): Run[] {
  if (wanted <= 0) return [...runs]
  const more = runs.map((run, index) => {
    const limit = byColumns(order) || index === runs.length - 1 ? wanted : Math.min(FEW, wanted)
    if (fromCentre(order) || full[index] || run.slots.length === 0) return run
    return widened(slots, run, byColumns(order), limit, isFree)
  })
  const count = (all: readonly Run[]): number => all.reduce((sum, run) => sum + run.slots.length, 0)
  const missing = wanted - (count(more) - count(runs))
  const end = slots.placeOf.get(more.at(-1)?.slots.at(-1) ?? "")
  if (missing <= 0 || !end) return more
  const used = new Set(more.flatMap((run) => run.slots))
  const x = end.seat.x
  const behind = end.rowBehind
    .filter(({ seat }) => isFree(seat) && !used.has(seat.id))
    .sort((a, b) => Math.abs(a.seat.x - x) - Math.abs(b.seat.x - x))
    .slice(0, missing)
    .sort((a, b) => a.column - b.column)
  return behind.length > 0 ? [...more, { slots: behind.map(({ seat }) => seat.id), open: "end" }] : more
}

/** A column with the free seats behind it, or a row with those at both ends, in the direction of the run. */
function widened(
  slots: SlotMap,
  { slots: run, open }: Run,
  column: boolean,
  limit: number,
  isFree: (seat: Seat) => boolean,
): Run {
  const place = slots.placeOf.get(run[0] ?? "")
  const line = (column ? place?.columnSeats : place?.rowSeats) ?? []
  const index = (seatId: string | undefined): number => line.findIndex(({ seat }) => seat.id === seatId)
  const first = index(run[0])
  const last = index(run.at(-1))
  const forwards = open === "start" ? false : last >= first
  const low = Math.min(first, last)
  const high = Math.max(first, last)
  const above = freeFrom(line, high + 1, 1, limit, isFree)
  const below = column ? [] : freeFrom(line, low - 1, -1, limit, isFree)
  const before = forwards ? [...below].reverse() : [...above].reverse()
  return { slots: [...before, ...run, ...(forwards ? above : below)], open }
}

function freeFrom(
  seats: readonly GridSeat[],
  start: number,
  step: 1 | -1,
  limit: number,
  isFree: (seat: Seat) => boolean,
): string[] {
  const found: string[] = []
  for (let at = start; found.length < limit; at += step) {
    const seat = seats[at]?.seat
    if (!seat || !isFree(seat)) break
    found.push(seat.id)
  }
  return found
}
