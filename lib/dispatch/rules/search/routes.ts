import type { Job } from "../model/jobs"
import { baseNode, type Model } from "../model/model"
import { officeCost } from "./office"
import { Workspace } from "./workspace"

/** The stops of a shift, with its base at both ends, and what tells quickly whether another stop could fit. */
export class Route {
  size = 2
  /** The distance from stop to stop, and the cost with all that the office's rules add. */
  distance = 0
  cost = 0
  readonly nodes: Int32Array
  readonly early: Float64Array
  readonly late: Float64Array
  /** The passengers after each stop. */
  readonly aboard: Float64Array
  /** How many minutes longer the way after each stop may become before a ride, or the route, is too long. */
  readonly leeway: Float64Array

  constructor(capacity: number) {
    this.nodes = new Int32Array(capacity)
    this.early = new Float64Array(capacity)
    this.late = new Float64Array(capacity)
    this.aboard = new Float64Array(capacity)
    this.leeway = new Float64Array(capacity)
  }
}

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

  orderOf(shift: number): number[] {
    const { nodes, size } = this.routes[shift] as Route
    const order: number[] = []
    for (let position = 1; position < size - 1; position++) order.push(nodes[position] as number)
    return order
  }

  orders(): Orders {
    return this.routes.map((_, shift) => this.orderOf(shift))
  }

  cost(): number {
    let sum = 0
    for (const route of this.routes) sum += route.cost
    return sum
  }

  serves(job: Job): boolean {
    return (this.shiftOf[job.firstRide] as number) >= 0
  }

  /** Puts the stops into the workspace, and returns their number with the base at both ends. */
  stage(shift: number, order: readonly number[]): number {
    const { nodes } = this.work
    nodes[0] = baseNode(this.model, shift)
    nodes.set(order, 1)
    nodes[order.length + 1] = nodes[0]
    return order.length + 2
  }

  setOrder(shift: number, order: readonly number[]): boolean {
    return this.adopt(shift, this.stage(shift, order))
  }

  /** Makes the stops of the workspace the route of the shift. False, and no change, if they break a rule. */
  adopt(shift: number, size: number): boolean {
    const { work, model } = this
    if (size === 2) return this.clear(shift)
    if (!work.fits(shift, size)) return false
    const { distance, line } = work
    const cost = model.hasOfficeRules ? officeCost(work, shift, size) : distance
    if (cost === Infinity) return false
    if (model.hasOfficeRules) work.fits(shift, size)
    const route = this.open(shift, size)
    const { nodes, early, aboard, leeway } = route
    route.distance = distance
    route.cost = cost
    line.latest(route.late)
    let passengers = 0
    for (let position = 0; position < size; position++) {
      const node = work.nodes[position] as number
      passengers += model.load[node] as number
      nodes[position] = node
      early[position] = work.early[position] as number
      aboard[position] = passengers
      leeway[position] = Infinity
    }
    for (let limit = 0; limit < line.limits; limit++) {
      const first = line.first[limit] as number
      const last = line.last[limit] as number
      const left = (line.span[limit] as number) - (line.sum[last] as number) + (line.sum[first] as number)
      for (let position = first; position < last; position++)
        if (left < (leeway[position] as number)) leeway[position] = left
    }
    this.mark(route, shift)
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
    for (const shift of this.changed) this.unmark(this.routes[shift] as Route, shift)
    for (const shift of this.changed) this.mark(this.swap(shift), shift)
    this.commit()
  }

  private swap(shift: number): Route {
    const route = this.reserve[shift] as Route
    this.reserve[shift] = this.routes[shift] as Route
    this.routes[shift] = route
    return route
  }

  private mark({ nodes, size }: Route, shift: number): void {
    for (let position = 1; position < size - 1; position++) this.shiftOf[(nodes[position] as number) >> 1] = shift
  }

  private unmark({ nodes, size }: Route, shift: number): void {
    for (let position = 1; position < size - 1; position++) {
      const ride = (nodes[position] as number) >> 1
      if (this.shiftOf[ride] === shift) this.shiftOf[ride] = -1
    }
  }

  /** A route of this size to write the shift into. */
  private open(shift: number, size: number): Route {
    this.unmark(this.routes[shift] as Route, shift)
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

  /** A car that stays at home costs nothing, whatever the table says of the way from its base to itself. */
  private clear(shift: number): true {
    const route = this.open(shift, 2)
    const base = baseNode(this.model, shift)
    const { metres, size } = this.model.roads
    route.nodes.fill(base, 0, 2)
    route.early.fill(this.model.from[base] as number, 0, 2)
    route.late.fill(this.model.to[base] as number, 0, 2)
    route.aboard[0] = 0
    route.leeway[0] = Infinity
    route.distance = metres[(this.model.place[base] as number) * (size + 1)] as number
    route.cost = 0
    return true
  }
}
