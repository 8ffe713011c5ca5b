import { chance, type Dice } from "@/lib/kernel/dice"
import { officeCost, timePenalty } from "./office"
import type { Route } from "./route"
import type { Routes } from "./routes"
import { scan } from "./scan"

/**
 * A ride's pick-up goes after the stop at `first`, and its drop-off after the stop at `second`. That adds at least `least` to the
 * cost, and probably `guess`.
 */
type Place = { shift: number; first: number; second: number; least: number; guess: number }
export type Allows = (ride: number, shift: number) => boolean

/**
 * The office's rules are dear to test, so only the likeliest places are tried: `tests` if one of them fits, else up to `failures`.
 * For both legs in one car, `outward` places of the way out are tried with the way back.
 */
const HASTY = { tests: 5, failures: 30, outward: 3 }
const CAREFUL = { tests: 40, failures: 2000, outward: 24 }

const likeliestFirst = (a: Place, b: Place): number => a.guess - b.guess

/** Writes the route with the ride into the workspace, and returns its size. */
export function stage(routes: Routes, ride: number, shift: number, first: number, second: number): number {
  const { nodes, size } = routes.routes[shift] as Route
  const staged = routes.work.nodes
  for (let position = 0; position <= first; position++) staged[position] = nodes[position] as number
  staged[first + 1] = 2 * ride
  for (let position = first + 1; position <= second; position++) staged[position + 1] = nodes[position] as number
  staged[second + 2] = 2 * ride + 1
  for (let position = second + 1; position < size; position++) staged[position + 2] = nodes[position] as number
  return size + 2
}

/** What the ride adds to the cost at this place, by the exact test. */
function exactly(all: Routes, ride: number, shift: number, first: number, second: number): number {
  const { work, model, routes } = all
  const size = stage(all, ride, shift, first, second)
  if (!work.fits(shift, size)) return Infinity
  return (model.hasOfficeRules ? officeCost(work, shift, size) : work.distance) - (routes[shift] as Route).cost
}

/** The penalty of a stop after this position, if the stops around it keep their times. */
function likelyPenalty(routes: Routes, node: number, shift: number, position: number): number {
  const { times, size } = routes.routes[shift] as Route
  const from = position === 0 ? -Infinity : (times[position] as number)
  return timePenalty(routes.model, node, from, position === size - 2 ? Infinity : (times[position + 1] as number))
}

/** Finds the cheapest place for a ride. With `dice`, it overlooks a share of the places, so that a search does not repeat itself. */
export class Places {
  dice: Dice | null = null
  overlooked = 0
  /** While set, a place that passes the quick tests is taken to fit. */
  trusts = false
  /** The best place so far, and what it adds to the cost. */
  extra = Infinity
  shift = -1
  first = 0
  second = 0
  /** While set, the places that pass the quick tests are only listed here. */
  private listed: Place[] | null = null

  constructor(private readonly routes: Routes) {}

  get tries(): typeof HASTY {
    return this.dice ? HASTY : CAREFUL
  }

  /** Whether the ride has a place that adds less than `ceiling`. */
  find(ride: number, allows: Allows | undefined, ceiling: number): boolean {
    this.extra = ceiling
    if (!this.routes.model.hasOfficeRules) this.scanAll(ride, allows)
    else {
      const { tests, failures } = this.tries
      let tried = 0
      for (const { shift, first, second, least } of this.placesOf(ride, allows)) {
        if (least >= this.extra) continue
        if (tried++ >= (this.extra < ceiling ? tests : failures)) break
        this.prefer(shift, first, second, exactly(this.routes, ride, shift, first, second))
      }
    }
    return this.extra < ceiling
  }

  private scanAll(ride: number, allows?: Allows): void {
    const count = this.routes.routes.length
    // Equal cars take turns in being asked first.
    const start = this.dice ? Math.floor(chance(this.dice) * count) : 0
    for (let turn = 0; turn < count; turn++) {
      const shift = start + turn < count ? start + turn : start + turn - count
      if (!allows || allows(ride, shift)) scan(this.routes, ride, shift, this)
    }
  }

  placesOf(ride: number, allows?: Allows): Place[] {
    const places: Place[] = []
    this.listed = places
    this.scanAll(ride, allows)
    this.listed = null
    return places.sort(likeliestFirst)
  }

  private prefer(shift: number, first: number, second: number, extra: number): void {
    if (!(extra < this.extra)) return
    this.extra = extra
    this.shift = shift
    this.first = first
    this.second = second
  }

  /** Weighs a place that has passed the quick tests, and adds at least `least`. */
  consider(ride: number, shift: number, first: number, second: number, least: number): void {
    if (this.dice && chance(this.dice) < this.overlooked) return
    if (this.listed) {
      const guess =
        least +
        likelyPenalty(this.routes, 2 * ride, shift, first) +
        likelyPenalty(this.routes, 2 * ride + 1, shift, second)
      this.listed.push({ shift, first, second, least, guess })
    } else this.prefer(shift, first, second, this.trusts ? least : exactly(this.routes, ride, shift, first, second))
  }
}
