import { chance, type Dice, whole } from "@/lib/kernel/dice"
import type { Job } from "../model/jobs"
import { exchangeTails } from "./exchange"
import { Inserter } from "./insert"
import type { Route } from "./route"
import type { Routes } from "./routes"
import { Ruin } from "./ruin"

/** What it weighs to leave these jobs unserved, each with its factor. */
export function weigh(routes: Routes, jobs: readonly number[], factors: Float64Array | null): number {
  let sum = 0
  for (const job of jobs) sum += (routes.model.jobs[job] as Job).weight * (factors ? 1 + (factors[job] as number) : 1)
  return sum
}

/** The changes that a search tries. Each gets the unserved jobs, and returns those after it, or null if it has failed. */
export class Moves {
  private readonly inserter: Inserter
  private readonly ruin: Ruin
  private readonly keys: Float64Array

  constructor(
    private readonly routes: Routes,
    private readonly dice: Dice,
  ) {
    this.inserter = new Inserter(routes)
    this.inserter.places.dice = dice
    this.ruin = new Ruin(routes, dice)
    this.keys = new Float64Array(routes.model.jobs.length)
  }

  exchange(before: number[]): number[] | null {
    const { routes, dice } = this
    const ride = whole(dice, routes.shiftOf.length)
    const own = routes.shiftOf[ride] as number
    const other = whole(dice, routes.routes.length)
    if (own < 0 || own === other) return null
    const { nodes, early } = routes.routes[own] as Route
    const time = early[nodes.indexOf(2 * ride + whole(dice, 2))] as number
    return exchangeTails(routes, own, other, time, dice) ? before : null
  }

  /** Gives up as soon as the cost passes `limit`, unless the step could serve more. */
  rebuild(before: number[], limit: number, mayServeLess: boolean): number[] | null {
    const { routes, dice, ruin, inserter } = this
    const { jobs, expected } = routes.model
    const left = before.length > 0 && chance(dice) < 0.3 ? before[whole(dice, before.length)] : undefined
    const seed = left === undefined ? whole(dice, routes.shiftOf.length) : (jobs[left] as Job).firstRide
    ruin.choose(seed)
    if (!ruin.remove()) return null
    const { changed } = routes
    if (changed.length > 1 && chance(dice) < 0.25) {
      const a = whole(dice, changed.length)
      const b = (a + 1 + whole(dice, changed.length - 1)) % changed.length
      if (!exchangeTails(routes, changed[a] as number, changed[b] as number, expected[2 * seed] as number, dice))
        return null
    }
    inserter.places.overlooked = chance(dice) < 0.5 ? 0.02 : 0.15
    const unserved = before.filter((job) => !ruin.isChosen[job])
    const missingBefore = weigh(routes, before, null)
    let missing = weigh(routes, unserved, null)
    for (const job of this.inTurn(ruin.chosen, left)) {
      inserter.ceiling = missingBefore === 0 ? limit - routes.cost() : Infinity
      if (inserter.insert(jobs[job] as Job)) continue
      unserved.push(job)
      missing += (jobs[job] as Job).weight
      if (missing > missingBefore && (missingBefore === 0 || !mayServeLess)) return null
    }
    return unserved
  }

  /** Sorts the jobs for putting back: by chance, by time in either direction, or the largest first. `first` leads. */
  private inTurn(chosen: number[], first: number | undefined): number[] {
    const { dice, keys } = this
    const { jobs, expected, load } = this.routes.model
    const kind = chance(dice)
    for (const [count, job] of chosen.entries()) {
      const node = 2 * (jobs[job] as Job).firstRide
      const time = expected[node] as number
      const byKind = kind < 0.6 ? 0 : kind < 0.75 ? time : kind < 0.9 ? -time : -(load[node] as number)
      const key = job === first ? -Infinity : byKind + chance(dice)
      keys[job] = key
      let position = count
      for (; position > 0 && (keys[chosen[position - 1] as number] as number) > key; position--)
        chosen[position] = chosen[position - 1] as number
      chosen[position] = job
    }
    return chosen
  }
}
