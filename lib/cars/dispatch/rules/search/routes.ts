import type { Job } from "../model/jobs"
import type { Model } from "../model/model"
import { officeCost } from "./office"
import { Route } from "./route"
import { Workspace } from "./workspace"

/** The stops of each shift, without the base. */
export type Orders = readonly (readonly number[])[]

/** A route for each shift. Changes since the last `commit` can be taken back. */
export class Routes {
  readonly work: Workspace
  readonly routes: Route[]
  /** For each ride its shift, or -1. */
  readonly shiftOf: Int32Array
  readonly changed: number[] = []
  /** For a changed shift its route as committed; for any other, a route to write into. */
  private readonly reserve: Route[]
  private readonly isChanged: Uint8Array

  constructor(
    readonly model: Model,
    orders: Orders = [],
  ) {
    this.work = new Workspace(model)
    this.routes = model.shifts.map(() => new Route(8))
    this.reserve = model.shifts.map(() => new Route(8))
    this.isChanged = new Uint8Array(model.shifts.length)
    this.shiftOf = new Int32Array(model.rides.length).fill(-1)
    this.load(orders)
  }

  /** Replaces all routes. One that breaks a rule stays empty. */
  load(orders: Orders): void {
    for (const shift of this.routes.keys()) this.setOrder(shift, [])
    for (const [shift, order] of orders.entries()) this.setOrder(shift, order)
    this.commit()
  }

  orders(): Orders {
    return this.routes.map((route) => route.order())
  }

  cost(): number {
    let sum = 0
    for (const route of this.routes) sum += route.cost
    return sum
  }

  serves(job: Job): boolean {
    return (this.shiftOf[job.firstRide] as number) >= 0
  }

  setOrder(shift: number, order: readonly number[]): boolean {
    return this.adopt(shift, this.work.stage(shift, order))
  }

  /** Makes the stops of the workspace the route of the shift. False, and no change, if they break a rule. */
  adopt(shift: number, size: number): boolean {
    const { work, model } = this
    if (size === 2) return this.open(shift, size).clear(model, shift)
    if (!work.fits(shift, size)) return false
    const cost = model.hasOfficeRules ? officeCost(work, shift, size) : work.distance
    if (cost === Infinity) return false
    const route = this.open(shift, size)
    route.take(work, shift, cost)
    route.mark(this.shiftOf, shift)
    return true
  }

  /** Takes the marked jobs out of the shift. False if the rest breaks a rule, as a way without a stop can be the slower one. */
  remove(shift: number, isRemoved: Uint8Array): boolean {
    const { nodes, size } = this.routes[shift] as Route
    const kept = this.work.nodes
    let count = 0
    for (let position = 0; position < size; position++) {
      const node = nodes[position] as number
      const isStop = position > 0 && position < size - 1
      if (!isStop || !isRemoved[this.model.jobOfRide[node >> 1] as number]) kept[count++] = node
    }
    return count === size || this.adopt(shift, count)
  }

  commit(): void {
    for (const shift of this.changed) this.isChanged[shift] = 0
    this.changed.length = 0
  }

  rollBack(): void {
    for (const shift of this.changed) this.routes[shift]?.unmark(this.shiftOf, shift)
    for (const shift of this.changed) this.swap(shift).mark(this.shiftOf, shift)
    this.commit()
  }

  private swap(shift: number): Route {
    const route = this.reserve[shift] as Route
    this.reserve[shift] = this.routes[shift] as Route
    this.routes[shift] = route
    return route
  }

  /** A route of this size to write the shift into. */
  private open(shift: number, size: number): Route {
    this.routes[shift]?.unmark(this.shiftOf, shift)
    if (!this.isChanged[shift]) {
      this.isChanged[shift] = 1
      this.changed.push(shift)
      this.swap(shift)
    }
    if ((this.routes[shift] as Route).nodes.length < size) this.routes[shift] = new Route(2 * size)
    const route = this.routes[shift] as Route
    route.size = size
    return route
  }
}
