import { baseNode, type Model } from "../model/model"
import type { Workspace } from "./workspace"

/** A ride past more stops than this is left to the exact test: writing the leeway of many such rides costs more than it saves. */
const LONG_RIDE = 24

/** The stops of a shift, with its base at both ends, and what tells quickly whether another stop could fit. */
export class Route {
  size = 2
  /** The distance from stop to stop, the one with the drives home in between, and that with all penalties. */
  distance = 0
  driven = 0
  cost = 0
  readonly nodes: Int32Array
  readonly early: Float64Array
  readonly late: Float64Array
  /** Under the office's rules, the time of each stop as it would be driven. */
  readonly times: Float64Array
  /** The passengers after each stop. */
  readonly aboard: Float64Array
  /** How many minutes longer the way after each stop may become before a ride, or the route, is too long. */
  readonly leeway: Float64Array

  constructor(capacity: number) {
    this.nodes = new Int32Array(capacity)
    this.early = new Float64Array(capacity)
    this.late = new Float64Array(capacity)
    this.times = new Float64Array(capacity)
    this.aboard = new Float64Array(capacity)
    this.leeway = new Float64Array(capacity)
  }

  /** The stops without the base. */
  order(): number[] {
    const order: number[] = []
    for (let position = 1; position < this.size - 1; position++) order.push(this.nodes[position] as number)
    return order
  }

  /** Becomes the route that the workspace has just found to keep all rules. */
  take(work: Workspace, shift: number, cost: number): void {
    const { model, line } = work
    const { size } = this
    this.driven = work.distance
    if (model.hasOfficeRules) {
      for (let point = 1, position = 1; position < size - 1; point++)
        if (line.node[point] !== line.node[0]) this.times[position++] = work.times[point] as number
      work.fits(shift, size)
    }
    const { nodes, early, aboard, leeway } = this
    this.distance = work.distance
    this.cost = cost
    line.latest(this.late)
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
      if (first > 0 && last - first > LONG_RIDE) continue
      const left = (line.span[limit] as number) - (line.sum[last] as number) + (line.sum[first] as number)
      for (let position = first; position < last; position++)
        if (left < (leeway[position] as number)) leeway[position] = left
    }
  }

  /** A car that stays at home costs nothing, whatever the table says of the way from its base to itself. */
  clear(model: Model, shift: number): true {
    const base = baseNode(model, shift)
    const { metres, size } = model.roads
    this.nodes.fill(base, 0, 2)
    this.early.fill(model.from[base] as number, 0, 2)
    this.late.fill(model.to[base] as number, 0, 2)
    this.aboard[0] = 0
    this.leeway[0] = Infinity
    this.distance = metres[(model.place[base] as number) * (size + 1)] as number
    this.driven = 0
    this.cost = 0
    return true
  }

  mark(shiftOf: Int32Array, shift: number): void {
    const { nodes, size } = this
    for (let position = 1; position < size - 1; position++) shiftOf[(nodes[position] as number) >> 1] = shift
  }

  unmark(shiftOf: Int32Array, shift: number): void {
    const { nodes, size } = this
    for (let position = 1; position < size - 1; position++) {
      const ride = (nodes[position] as number) >> 1
      if (shiftOf[ride] === shift) shiftOf[ride] = -1
    }
  }
}
