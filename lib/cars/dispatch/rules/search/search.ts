import { chance, type Dice } from "@/lib/kernel/dice"
import type { Job } from "../model/jobs"
import { Inserter } from "./insert"
import { Moves, weigh } from "./moves"
import type { Orders, Routes } from "./routes"

/** The temperatures of a round, as shares of the distance per ride. */
const HOT = 0.6
const COLD = 0.03
/** A round of annealing has this many steps for each pair of rides. */
const STEPS_PER_PAIR = 30
const SHORTEST_ROUND = 200
const ROUNDS = 12
/** In this first part of a round, a plan that leaves some out is steered towards those that were left out longest. */
const SQUEEZING = 0.4

function unservedIn(routes: Routes): number[] {
  const { jobs } = routes.model
  return [...jobs.keys()].filter((job) => !routes.serves(jobs[job] as Job))
}

/** The unserved jobs from the last to be placed to the first: the weightiest go first, and among equals the earliest. */
function inFirstOrder(routes: Routes): number[] {
  const { jobs, expected } = routes.model
  const start = (job: number): number => expected[2 * (jobs[job] as Job).firstRide] as number
  return unservedIn(routes).sort((a, b) => (jobs[a] as Job).weight - (jobs[b] as Job).weight || start(b) - start(a))
}

function distancePerRide({ routes, shiftOf }: Routes): number {
  const distance = routes.reduce((sum, route) => sum + (route.size > 2 ? route.distance : 0), 0)
  return distance / Math.max(1, shiftOf.filter((shift) => shift >= 0).length)
}

/**
 * Large neighbourhood search: each step takes some jobs out and puts them back, and simulated annealing decides whether to keep
 * the result. Serving more always beats driving less. Each round starts hot from the best plan.
 */
export class Search {
  steps = 0
  best: { readonly orders: Orders; readonly missing: number; readonly cost: number }
  private readonly dice: Dice
  private readonly moves: Moves
  /** The jobs that the first plan has not tried yet, the next one last. */
  private readonly untried: number[]
  private unserved: number[] = []
  private cost = 0
  private missing = 0
  private readonly absences: Float64Array
  private round = { number: 0, step: 0, progress: 0, scale: 0, squeezes: true }

  constructor(
    readonly routes: Routes,
    seed: number,
  ) {
    this.dice = { state: seed | 0 }
    this.moves = new Moves(routes, this.dice)
    this.absences = new Float64Array(routes.model.jobs.length)
    this.untried = inFirstOrder(routes)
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

  /** Takes steps. `progress` is the share of the time that is spent: the last round cools in what is left. */
  advance(steps: number, progress: number): void {
    const length = Math.max(SHORTEST_ROUND, STEPS_PER_PAIR * this.routes.model.rides.length ** 2)
    for (let turn = 0; turn < steps && !this.done; turn++) {
      if (!this.hasPlan) {
        new Inserter(this.routes).insert(this.routes.model.jobs[this.untried.pop() as number] as Job)
        this.routes.commit()
        if (this.hasPlan) this.begin(0, progress)
        continue
      }
      const { round } = this
      const byClock = (progress - round.progress) / (1 - round.progress || 1)
      const phase = Math.min(1, Math.max(round.step / length, byClock))
      if (round.squeezes && phase > SQUEEZING) {
        round.squeezes = false
        if (this.missing > this.best.missing) this.restart(this.best.orders)
      }
      this.step(round.scale * HOT * (COLD / HOT) ** phase)
      this.steps++
      if (++round.step >= length) this.begin(round.number + 1, progress)
    }
  }

  private restart(orders: Orders): void {
    this.routes.load(orders)
    this.unserved = unservedIn(this.routes)
    this.missing = weigh(this.routes, this.unserved, null)
    this.cost = this.routes.cost()
  }

  private begin(number: number, progress: number): void {
    this.restart(number > 0 ? this.best.orders : this.routes.orders())
    this.keepIfBest()
    this.round = { number, step: 0, progress, scale: distancePerRide(this.routes), squeezes: true }
  }

  private keepIfBest(): void {
    const { missing, cost, best } = this
    if (missing < best.missing || (missing === best.missing && cost < best.cost - 1e-7))
      this.best = { orders: this.routes.orders(), missing, cost }
  }

  private step(temperature: number): void {
    const { routes, dice, moves, absences, unserved: before } = this
    const { squeezes } = this.round
    const limit = this.cost - temperature * Math.log(1 - chance(dice))
    const unserved = chance(dice) < 0.15 ? moves.exchange(before) : moves.rebuild(before, limit, squeezes)
    if (unserved) {
      const missing = weigh(routes, unserved, null)
      const cost = routes.cost()
      const relieves = squeezes && weigh(routes, unserved, absences) < weigh(routes, before, absences)
      if (missing < this.missing || relieves || (missing === this.missing && cost < limit)) {
        routes.commit()
        this.unserved = unserved
        this.missing = missing
        this.cost = cost
        this.keepIfBest()
      }
    }
    routes.rollBack()
    for (const job of this.unserved) absences[job] = (absences[job] as number) + 1
  }
}
