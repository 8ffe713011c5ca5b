import { baseNode, type Model } from "../model/model"
import { Timeline } from "./timeline"

/** The arrays in which routes are tried, so that the search allocates nothing. */
export class Workspace {
  readonly line: Timeline
  /** The stops of the route that is tried, with the base at both ends. */
  readonly nodes: Int32Array
  /** The earliest times of those stops, under the plain rules. */
  readonly early: Float64Array
  /** For each ride, the point of its pick-up on the timeline. */
  readonly boarded: Int32Array
  /** For each point of the timeline under the office's rules: its time, the drive to it, and the rests on that drive. */
  readonly times: Float64Array
  readonly drive: Float64Array
  readonly rests: Int32Array
  readonly spare: Float64Array
  /** The distance of the route that was tried last. */
  distance = 0
  /** How many stops were timed so far: a measure of work that is the same on every machine. */
  effort = 0
  /** A job whose car waits, and whose way back is not in the route yet. */
  halfPlaced = -1

  constructor(readonly model: Model) {
    const capacity = 3 * model.rides.length + 3
    this.line = new Timeline(capacity)
    this.nodes = new Int32Array(capacity)
    this.early = new Float64Array(capacity)
    this.boarded = new Int32Array(model.rides.length)
    this.times = new Float64Array(capacity)
    this.drive = new Float64Array(capacity)
    this.rests = new Int32Array(capacity)
    this.spare = new Float64Array(capacity)
  }

  /** Puts the stops into `nodes`, and returns their number with the base at both ends. */
  stage(shift: number, order: readonly number[]): number {
    const { nodes } = this
    nodes[0] = baseNode(this.model, shift)
    nodes.set(order, 1)
    nodes[order.length + 1] = nodes[0]
    return order.length + 2
  }

  /** Whether the first `size` of `nodes` keep the plain rules: seats, windows, longest rides and the longest route. */
  fits(shift: number, size: number): boolean {
    const { line, nodes, boarded, model } = this
    const { place, from, to, service, load, span } = model
    const { minutes, metres, size: places } = model.roads
    const { seats, maxMinutes } = model.shifts[shift] as Model["shifts"][number]
    let last = nodes[0] as number
    let aboard = 0
    let distance = 0
    this.effort += size
    line.size = size
    line.limits = 0
    line.from[0] = from[last] as number
    line.to[0] = to[last] as number
    line.limit(0, size - 1, maxMinutes)
    for (let point = 1; point < size; point++) {
      const node = nodes[point] as number
      const way = (place[last] as number) * places + (place[node] as number)
      distance += metres[way] as number
      line.gap[point] = (service[last] as number) + (minutes[way] as number)
      line.from[point] = from[node] as number
      line.to[point] = to[node] as number
      last = node
      if (point === size - 1) break
      aboard += load[node] as number
      if (aboard > seats + 1e-9) return false
      if (node & 1) line.limit(boarded[node >> 1] as number, point, span[node >> 1] as number)
      else boarded[node >> 1] = point
    }
    this.distance = distance
    return line.earliest(this.early)
  }
}
