import { chance, type Dice, whole } from "@/lib/kernel/dice"
import type { Tour, TourPlan, TourProblem, TourStop } from "../../schema/tours"
import type { Effort } from "../plan"
import { type TourModel, tourModelOf } from "./model"
import { Tours } from "./state"

const STEPS_PER_STOP = 40
const MOST_STEPS = 5000
const NEAREST = 80
/** The temperatures, as shares of the minutes of travel per stop. */
const HOT = 1
const COLD = 0.02

/** The stops still to do that are nearest to each, worked out when first asked for. */
function nearestIn(
  { place, places, minutes }: TourModel,
  open: readonly number[],
): (stop: number) => readonly number[] {
  const known = new Map<number, readonly number[]>()
  return (stop) => {
    const row = (place[stop] as number) * places
    const away = (other: number): number =>
      other === stop ? -1 : Math.min(1e9, minutes[row + (place[other] as number)] as number)
    const nearest = known.get(stop) ?? [...open].sort((a, b) => away(a) - away(b)).slice(0, NEAREST)
    known.set(stop, nearest)
    return nearest
  }
}

/** Puts the stop where it costs least, if anywhere. `change` writes a slot. */
function insert(tours: Tours, stop: number, dice: Dice | null, change: (slot: number, order: number[]) => void): void {
  const found = tours.placeFor(stop, dice)
  if (!found) return
  const order = [...(tours.orders[found.slot] as number[])]
  order.splice(found.position, 0, stop)
  change(found.slot, order)
}

/** Takes runs of stops out of a few tours that pass near a stop, and puts them back. Returns the orders that it replaced. */
function rebuild(tours: Tours, near: readonly number[], dice: Dice): Map<number, number[]> {
  const replaced = new Map<number, number[]>()
  const change = (slot: number, order: number[]): void => {
    if (!replaced.has(slot)) replaced.set(slot, tours.orders[slot] as number[])
    tours.set(slot, order)
  }
  const count = 1 + whole(dice, 4)
  const removed = new Set<number>()
  for (const stop of near) {
    if (replaced.size === count || removed.size > 24) break
    const slot = tours.slotOf[stop] as number
    if (slot < 0) removed.add(stop)
    if (slot < 0 || replaced.has(slot)) continue
    const order = [...(tours.orders[slot] as number[])]
    const length = 1 + whole(dice, Math.min(order.length, chance(dice) < 0.1 ? 20 : 7))
    const start = Math.max(0, Math.min(order.indexOf(stop) - whole(dice, length), order.length - length))
    for (const taken of order.splice(start, length)) removed.add(taken)
    change(slot, order)
  }
  const shuffled = [...removed].map((stop) => ({ stop, key: chance(dice) })).sort((a, b) => a.key - b.key)
  for (const { stop } of shuffled) insert(tours, stop, dice, change)
  return replaced
}

function anneal(tours: Tours, open: readonly number[], steps: number, dice: Dice): void {
  const nearestTo = nearestIn(tours.model, open)
  const scale = Math.max(1, toursOf(tours).reduce((sum, tour) => sum + tour.travelMinutes, 0) / open.length)
  let cost = tours.cost()
  let best = { cost, orders: [...tours.orders] }
  for (let step = 0; step < steps; step++) {
    const limit = cost - scale * HOT * (COLD / HOT) ** (step / steps) * Math.log(1 - chance(dice))
    const replaced = rebuild(tours, nearestTo(open[whole(dice, open.length)] as number), dice)
    const reached = tours.cost()
    if (reached <= limit && [...replaced.keys()].every((slot) => tours.fits(slot))) cost = reached
    else for (const [slot, order] of replaced) tours.set(slot, order)
    if (cost < best.cost - 0.01) best = { cost, orders: [...tours.orders] }
  }
  for (const [slot, order] of best.orders.entries()) tours.set(slot, order)
}

function toursOf(tours: Tours): Tour[] {
  const { slots, stops } = tours.model
  return slots
    .map(({ teamId, day, done }, slot) => {
      const visited = [...done, ...(tours.orders[slot] as number[])].map((stop) => stops[stop] as TourStop)
      const arrivals = tours.arrivals(slot)
      const minutes = arrivals.pop() as number
      const travelMinutes = minutes - visited.reduce((sum, stop) => sum + stop.minutes, 0)
      return { team: teamId, day, stops: visited.map(({ id }) => id), arrivals, minutes, travelMinutes }
    })
    .filter((tour) => tour.stops.length > 0)
}

/**
 * Shares the stops among teams and days, and puts each tour in a short order. As many stops as possible are placed, as few as
 * possible change their tour, and then the teams travel little and work about equally long.
 */
export function planTours(problem: TourProblem, { seed = 1, steps }: Effort = {}): TourPlan {
  const model = tourModelOf(problem)
  const tours = new Tours(model)
  for (const [slot, order] of model.orders.entries()) {
    tours.set(slot, [...order])
    for (let kept = order.length - 1; !tours.fits(slot); kept--) tours.set(slot, order.slice(0, kept))
  }
  const choices = (stop: number): number => model.allowed[stop]?.length ?? 0
  const open = [...model.stops.keys()]
    .filter((stop) => choices(stop) > 0)
    .sort((a, b) => choices(a) - choices(b) || (model.place[a] as number) - (model.place[b] as number))
  const placeTheRest = (): void => {
    for (const stop of open)
      if (tours.slotOf[stop] === -1) insert(tours, stop, null, (slot, order) => tours.set(slot, order))
  }
  placeTheRest()
  if (open.length > 0)
    anneal(tours, open, steps ?? Math.min(MOST_STEPS, STEPS_PER_STOP * open.length), { state: seed | 0 })
  placeTheRest()
  const left = open.filter((stop) => tours.slotOf[stop] === -1).sort((a, b) => a - b)
  const withoutTime = left.map((stop) => ({ stop: (model.stops[stop] as TourStop).id, code: "no_time" as const }))
  return { tours: toursOf(tours), unplaced: [...model.unplaced, ...withoutTime], assumed: model.assumed }
}
