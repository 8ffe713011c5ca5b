import { chance, type Dice, whole } from "@/lib/arrangement/rules/dice"
import type { Job } from "../model/jobs"
import { exchangeTails } from "./exchange"
import { Inserter } from "./insert"
import type { Orders, Route, Routes } from "./routes"
import { Ruin } from "./ruin"

/** The temperatures of a round, as shares of the distance per ride. */
const HOT = 0.25
const COLD = 0.01
/** A round of annealing has this many steps for each pair of rides. */
const STEPS_PER_PAIR = 30
const SHORTEST_ROUND = 200
const ROUNDS = 12
/** In this first part of a round, a plan that leaves some out is steered towards those that were left out longest. */
const SQUEEZING = 0.4

/**
 * Large neighbourhood search: each step takes some jobs out and puts them back, and simulated annealing decides whether to keep
 * the result. Serving more always beats driving less. Each round starts hot from the best plan.
 */
export class Search {
  steps = 0
  best: { readonly orders: Orders; readonly missing: number; readonly cost: number }
  private readonly dice: Dice
  private readonly inserter: Inserter
  private readonly ruin: Ruin
  /** The jobs that the first plan has not tried yet, the next one last. */
  private readonly untried: number[]
  private unserved: number[] = []
  private cost = 0
  private missing = 0
  private readonly absences: Float64Array
  private readonly keys: Float64Array
  private round = { number: 0, step: 0, progress: 0, scale: 0, squeezes: true }

  constructor(
    readonly routes: Routes,
    seed: number,
  ) {
    const { jobs, expected } = routes.model
    const start = (job: number): number => expected[2 * (jobs[job] as Job).firstRide] as number
    this.dice = { state: seed | 0 }
    this.inserter = new Inserter(routes)
    this.ruin = new Ruin(routes, this.dice)
    this.absences = new Float64Array(jobs.length)
    this.keys = new Float64Array(jobs.length)
    this.untried = [...jobs.keys()]
      .filter((job) => !routes.serves(jobs[job] as Job))
      .sort((a, b) => (jobs[a] as Job).weight - (jobs[b] as Job).weight || start(b) - start(a))
    this.best = { orders: routes.orders(), missing: Infinity, cost: Infinity }
    if (this.untried.length === 0) this.begin(0, 0)
  }

  /** Whether the first plan is whole. Until then, each step places one job. */
  get hasPlan(): boolean {
    return this.untried.length === 0
  }

  /** Whether more steps are not worth their time. */
  get done(): boolean {
    const { jobs, shifts } = this.routes.model
    return jobs.length === 0 || shifts.length === 0 || this.round.number >= ROUNDS
  }

  /** The best routes so far. */
  orders(): Orders {
    return this.hasPlan ? this.best.orders : this.routes.orders()
  }

  /** Takes steps. `progress` is the share of the time that is spent: the last round cools in what is left. */
  advance(steps: number, progress: number): void {
    const length = Math.max(SHORTEST_ROUND, STEPS_PER_PAIR * this.routes.model.rides.length ** 2)
    for (let turn = 0; turn < steps && !this.done; turn++) {
      if (!this.hasPlan) {
        this.inserter.insert(this.routes.model.jobs[this.untried.pop() as number] as Job)
        this.routes.commit()
        if (this.hasPlan) this.begin(0, progress)
        continue
      }
      const { round } = this
      const byClock = (progress - round.progress) / (1 - round.progress || 1)
      const phase = Math.min(1, Math.max(round.step / length, byClock))
      if (round.squeezes && phase > SQUEEZING) {
        round.squeezes = false
        if (this.missing > this.best.missing) this.returnToBest()
      }
      this.step(round.scale * HOT * (COLD / HOT) ** phase)
      this.steps++
      if (++round.step >= length) this.begin(round.number + 1, progress)
    }
  }

  private returnToBest(): void {
    this.routes.load(this.best.orders)
    this.measure()
  }

  private measure(): void {
    const { jobs } = this.routes.model
    this.unserved = [...jobs.keys()].filter((job) => !this.routes.serves(jobs[job] as Job))
    this.missing = this.weigh(this.unserved, null)
    this.cost = this.routes.cost()
  }

  private begin(number: number, progress: number): void {
    const { routes } = this
    if (number > 0) this.returnToBest()
    else this.measure()
    this.keepIfBest()
    const distance = routes.routes.reduce((sum, route) => sum + (route.size > 2 ? route.distance : 0), 0)
    const rides = routes.shiftOf.filter((shift) => shift >= 0).length
    this.round = { number, step: 0, progress, scale: distance / Math.max(1, rides), squeezes: true }
    this.inserter.dice = this.dice
  }

  private keepIfBest(): void {
    const { missing, cost, best } = this
    if (missing < best.missing || (missing === best.missing && cost < best.cost - 1e-7))
      this.best = { orders: this.routes.orders(), missing, cost }
  }

  private weigh(jobs: readonly number[], factors: Float64Array | null): number {
    let sum = 0
    for (const job of jobs)
      sum += (this.routes.model.jobs[job] as Job).weight * (factors ? 1 + (factors[job] as number) : 1)
    return sum
  }

  private step(temperature: number): void {
    const { routes, dice } = this
    const limit = this.cost - temperature * Math.log(1 - chance(dice))
    const unserved = chance(dice) < 0.15 ? this.exchange() : this.rebuild()
    if (unserved) {
      const missing = this.weigh(unserved, null)
      const cost = routes.cost()
      const relieves =
        this.round.squeezes && this.weigh(unserved, this.absences) < this.weigh(this.unserved, this.absences)
      if (missing < this.missing || relieves || (missing === this.missing && cost < limit)) {
        routes.commit()
        this.unserved = unserved
        this.missing = missing
        this.cost = cost
        this.keepIfBest()
      }
    }
    routes.rollBack()
    for (const job of this.unserved) this.absences[job] = (this.absences[job] as number) + 1
  }

  /** Returns the unserved jobs, or null if the step has failed. */
  private exchange(): number[] | null {
    const { routes, dice } = this
    const ride = whole(dice, routes.shiftOf.length)
    const own = routes.shiftOf[ride] as number
    const other = whole(dice, routes.routes.length)
    if (own < 0 || own === other) return null
    const { nodes, early } = routes.routes[own] as Route
    const time = early[nodes.indexOf(2 * ride + whole(dice, 2))] as number
    return exchangeTails(routes, own, other, time, dice) ? this.unserved : null
  }

  private rebuild(): number[] | null {
    const { routes, dice, ruin, inserter } = this
    const { jobs, expected } = routes.model
    const left =
      this.unserved.length > 0 && chance(dice) < 0.3 ? this.unserved[whole(dice, this.unserved.length)] : undefined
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
    inserter.overlooked = chance(dice) < 0.5 ? 0.02 : 0.15
    const unserved = this.unserved.filter((job) => !ruin.isChosen[job])
    let missing = this.weigh(unserved, null)
    for (const job of this.inTurn(ruin.chosen, left)) {
      if (inserter.insert(jobs[job] as Job)) continue
      unserved.push(job)
      missing += (jobs[job] as Job).weight
      if (missing > this.missing && (this.missing === 0 || !this.round.squeezes)) return null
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
