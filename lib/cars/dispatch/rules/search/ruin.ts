import { chance, type Dice, whole } from "@/lib/kernel/dice"
import type { Job } from "../model/jobs"
import type { Model } from "../model/model"
import type { Route } from "./route"
import type { Routes } from "./routes"

/** How many of a job's nearest are kept. */
const NEAREST = 60
const MOST_REMOVED = 10
const MOST_STRINGS = 4
const LONGEST_STRING = 6

/** How far apart two rides are, in minutes of driving and of the clock. */
function apart({ place, expected, from, to, roads }: Model, a: number, b: number): number {
  let sum = 0
  for (let side = 0; side < 2; side++) {
    const x = 2 * a + side
    const y = 2 * b + side
    const drive = roads.minutes[(place[x] as number) * roads.size + (place[y] as number)] as number
    const widest = Math.max((to[x] as number) - (from[x] as number), (to[y] as number) - (from[y] as number))
    const clock = Math.abs((expected[x] as number) - (expected[y] as number))
    sum += Math.min(drive, 1e9) + Math.max(clock / 4, clock - widest / 2)
  }
  return sum
}

/** Chooses the jobs that a step of the search takes out and puts back. */
export class Ruin {
  readonly chosen: number[] = []
  readonly isChosen: Uint8Array
  private readonly nearest: (readonly number[] | undefined)[]

  constructor(
    private readonly routes: Routes,
    private readonly dice: Dice,
  ) {
    this.isChosen = new Uint8Array(routes.model.jobs.length)
    this.nearest = routes.model.rides.map(() => undefined)
  }

  add(job: number): void {
    if (this.isChosen[job]) return
    this.isChosen[job] = 1
    this.chosen.push(job)
  }

  /** Chooses jobs around a ride: runs of stops from the routes near it, its nearest, any at all, or a whole route. */
  choose(seed: number): void {
    for (const job of this.chosen) this.isChosen[job] = 0
    this.chosen.length = 0
    const { model, shiftOf } = this.routes
    const kind = chance(this.dice)
    const count = 1 + whole(this.dice, Math.min(model.jobs.length, MOST_REMOVED))
    this.add(model.jobOfRide[seed] as number)
    if (kind < 0.55) this.strings(seed)
    else if (kind < 0.9) {
      for (const ride of this.nearestTo(seed)) {
        if (this.chosen.length > count) break
        if (chance(this.dice) < 0.75) this.add(model.jobOfRide[ride] as number)
      }
    } else if (kind < 0.98 || (shiftOf[seed] as number) < 0)
      for (let turn = 0; turn < count; turn++) this.add(whole(this.dice, model.jobs.length))
    else this.string(seed, 2 * MOST_REMOVED)
  }

  /** Takes the chosen jobs out. False if a route cannot do without them. */
  remove(): boolean {
    const { routes } = this
    for (const index of this.chosen) {
      const { firstRide, legs } = routes.model.jobs[index] as Job
      for (let ride = firstRide; ride < firstRide + legs.length; ride++) {
        const shift = routes.shiftOf[ride] as number
        if (shift >= 0 && !routes.remove(shift, this.isChosen)) return false
      }
    }
    return true
  }

  private nearestTo(seed: number): readonly number[] {
    const { model } = this.routes
    this.nearest[seed] ??= model.rides
      .map((_, ride) => ({ ride, distance: ride === seed ? -1 : apart(model, seed, ride) }))
      .sort((a, b) => a.distance - b.distance)
      .slice(0, NEAREST)
      .map(({ ride }) => ride)
    return this.nearest[seed]
  }

  private strings(seed: number): void {
    const count = 1 + whole(this.dice, MOST_STRINGS)
    const cut: number[] = []
    for (const ride of this.nearestTo(seed)) {
      const shift = this.routes.shiftOf[ride] as number
      if (shift < 0) {
        if (chance(this.dice) < 0.5) this.add(this.routes.model.jobOfRide[ride] as number)
      } else if (!cut.includes(shift) && chance(this.dice) < 0.8) {
        this.string(ride, 1 + whole(this.dice, LONGEST_STRING))
        if (cut.push(shift) === count) return
      }
    }
  }

  /** Chooses the jobs of `length` stops in a row, among them one of the ride. */
  private string(ride: number, length: number): void {
    const { nodes, size } = this.routes.routes[this.routes.shiftOf[ride] as number] as Route
    const position = nodes.indexOf(2 * ride + whole(this.dice, 2))
    const start = Math.max(1, Math.min(position - whole(this.dice, length), size - 1 - length))
    for (let stop = start; stop < Math.min(size - 1, start + length); stop++)
      this.add(this.routes.model.jobOfRide[(nodes[stop] as number) >> 1] as number)
  }
}
