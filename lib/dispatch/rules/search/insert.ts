import { chance, type Dice } from "@/lib/arrangement/rules/dice"
import type { Job } from "../model/jobs"
import type { Shift } from "../model/shifts"
import { officeCost } from "./office"
import type { Route, Routes } from "./routes"
import { TOLERANCE } from "./timeline"

/** A ride's pick-up goes after the stop at `first`, and its drop-off after the stop at `second`. */
type Position = { readonly first: number; readonly second: number }

/** For both legs in one car, this many positions of the way out are tried with the way back. */
const OUTWARD_TRIES = 24

/** Finds the cheapest place for rides. With `dice`, it overlooks a share of the places, so that a search does not repeat itself. */
export class Inserter {
  dice: Dice | null = null
  overlooked = 0
  /** The best place so far, and what it adds to the cost. */
  private extra = Infinity
  private shift = -1
  private first = 0
  private second = 0
  /** While set, every place that fits is listed here, and none is preferred. */
  private listed: (Position & { readonly extra: number })[] | null = null

  constructor(readonly routes: Routes) {}

  /** Puts all legs of a job where they cost least, in shifts that `allows` lets them. False, and no change, if one has no place. */
  insert(job: Job, allows?: (ride: number, shift: number) => boolean): boolean {
    const { routes } = this
    const out = job.firstRide
    if (job.legs.length === 1) return this.insertRide(out, allows)
    if (!job.waits) {
      if (!this.findRide(out, allows)) return false
      const { shift } = this
      const before = routes.orderOf(shift)
      this.place(out, shift, this.first, this.second)
      if (this.insertRide(out + 1, allows)) return true
      routes.setOrder(shift, before)
      if (this.dice) return false
    }
    return this.insertTogether(job, allows)
  }

  private findRide(ride: number, allows?: (ride: number, shift: number) => boolean): boolean {
    const count = this.routes.routes.length
    // Equal cars take turns in being asked first.
    const start = this.dice ? Math.floor(chance(this.dice) * count) : 0
    this.extra = Infinity
    for (let turn = 0; turn < count; turn++) {
      const shift = start + turn < count ? start + turn : start + turn - count
      if (!allows || allows(ride, shift)) this.scan(ride, shift)
    }
    return this.extra < Infinity
  }

  private insertRide(ride: number, allows?: (ride: number, shift: number) => boolean): boolean {
    return this.findRide(ride, allows) && this.place(ride, this.shift, this.first, this.second)
  }

  private insertTogether(job: Job, allows?: (ride: number, shift: number) => boolean): boolean {
    const { routes } = this
    const out = job.firstRide
    const index = routes.model.jobOfRide[out] as number
    let best = { extra: Infinity, shift: -1, order: [] as number[] }
    for (let shift = 0; shift < routes.routes.length; shift++) {
      if (allows && !(allows(out, shift) && allows(out + 1, shift))) continue
      const before = routes.orderOf(shift)
      const { cost } = routes.routes[shift] as Route
      const outward: (Position & { readonly extra: number })[] = []
      routes.work.halfPlaced = index
      this.listed = outward
      this.extra = Infinity
      this.scan(out, shift)
      this.listed = null
      for (const { first, second } of outward.sort((a, b) => a.extra - b.extra).slice(0, OUTWARD_TRIES)) {
        routes.work.halfPlaced = index
        this.place(out, shift, first, second)
        routes.work.halfPlaced = -1
        const spent = (routes.routes[shift] as Route).cost - cost
        const toBeat = best.extra - spent
        this.extra = toBeat
        this.scan(out + 1, shift)
        if (this.extra < toBeat) {
          const size = this.stage(out + 1, shift, this.first, this.second)
          best = { extra: spent + this.extra, shift, order: Array.from(routes.work.nodes.subarray(1, size - 1)) }
        }
        routes.setOrder(shift, before)
      }
      routes.work.halfPlaced = -1
    }
    return best.shift >= 0 && routes.setOrder(best.shift, best.order)
  }

  private place(ride: number, shift: number, first: number, second: number): boolean {
    return this.routes.adopt(shift, this.stage(ride, shift, first, second))
  }

  /** Writes the route with the ride into the workspace, and returns its size. */
  private stage(ride: number, shift: number, first: number, second: number): number {
    const { nodes, size } = this.routes.routes[shift] as Route
    const staged = this.routes.work.nodes
    for (let position = 0; position <= first; position++) staged[position] = nodes[position] as number
    staged[first + 1] = 2 * ride
    for (let position = first + 1; position <= second; position++) staged[position + 1] = nodes[position] as number
    staged[second + 2] = 2 * ride + 1
    for (let position = second + 1; position < size; position++) staged[position + 2] = nodes[position] as number
    return size + 2
  }

  /** The exact test of a place that has passed the quick ones. */
  private consider(ride: number, shift: number, first: number, second: number): void {
    if (this.dice && chance(this.dice) < this.overlooked) return
    const { work, model, routes } = this.routes
    const size = this.stage(ride, shift, first, second)
    if (!work.fits(shift, size)) return
    const extra = (model.hasOfficeRules ? officeCost(work, shift, size) : work.distance) - (routes[shift] as Route).cost
    if (!(extra < this.extra)) return
    if (this.listed) this.listed.push({ first, second, extra })
    else {
      this.extra = extra
      this.shift = shift
      this.first = first
      this.second = second
    }
  }

  /** Walks the places of a ride in a route. Seats, the route's earliest and latest times and its leeway rule out most at once. */
  private scan(ride: number, shift: number): void {
    const { model } = this.routes
    const { place, service } = model
    const { minutes, metres, size: places } = model.roads
    const route = this.routes.routes[shift] as Route
    const { nodes, early, late, aboard, leeway, size } = route
    const pickUp = 2 * ride
    const origin = place[pickUp] as number
    const goal = place[pickUp + 1] as number
    const opens = model.from[pickUp] as number
    const due = (model.to[pickUp + 1] as number) + TOLERANCE
    const closes = Math.min((model.to[pickUp] as number) + TOLERANCE, due)
    const arrivesFrom = model.from[pickUp + 1] as number
    const boarding = service[pickUp] as number
    const alighting = service[pickUp + 1] as number
    const span = (model.span[ride] as number) + TOLERANCE
    const others = (model.shifts[shift] as Shift).seats - (model.load[pickUp] as number) + TOLERANCE
    // The distance from stop to stop is the least that a route can cost.
    const floor = route.distance - route.cost
    for (let first = 0; first < size - 1; first++) {
      if ((late[first + 1] as number) + TOLERANCE < opens) continue
      if ((early[first] as number) > closes) return
      if ((aboard[first] as number) > others) continue
      const before = (place[nodes[first] as number] as number) * places
      const after = place[nodes[first + 1] as number] as number
      const approach = minutes[before + origin] as number
      let time = (early[first] as number) + (service[nodes[first] as number] as number) + approach
      if (time < opens) time = opens
      if (time > closes) continue
      // From here on, `row` is the stop after which the drop-off is tried, and `time` is when the car can leave it.
      let row = origin * places
      let added = floor + (metres[before + origin] as number) - (metres[before + after] as number)
      let longer = approach + boarding - (minutes[before + after] as number)
      let ridden = boarding
      time += boarding
      for (let second = first; ; ) {
        const next = nodes[second + 1] as number
        const onward = place[next] as number
        const toGoal = minutes[row + goal] as number
        const fromGoal = alighting + (minutes[goal * places + onward] as number)
        const arrival = Math.max(time + toGoal, arrivesFrom)
        const limit = (late[second + 1] as number) + TOLERANCE
        const room = (leeway[second] as number) + TOLERANCE
        if (
          arrival <= due &&
          arrival + fromGoal <= limit &&
          ridden + toGoal <= span &&
          longer + toGoal + fromGoal <= room
        )
          if (
            added + (metres[row + goal] as number) + (metres[goal * places + onward] as number) <
            this.extra - TOLERANCE
          )
            this.consider(ride, shift, first, second)
        if (++second === size - 1 || (aboard[second] as number) > others) break
        const drive = minutes[row + onward] as number
        added += metres[row + onward] as number
        time += drive
        if (time < (early[second] as number)) time = early[second] as number
        if (time > limit || time > due || longer + drive > room || added >= this.extra) break
        time += service[next] as number
        ridden += drive + (service[next] as number)
        if (ridden > span) break
        row = onward * places
        added -= metres[row + (place[nodes[second + 1] as number] as number)] as number
        longer = -(minutes[row + (place[nodes[second + 1] as number] as number)] as number)
      }
    }
  }
}
