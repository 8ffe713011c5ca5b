import type { Job } from "../model/jobs"
import { type Allows, Places, stage } from "./places"
import type { Route } from "./route"
import type { Routes } from "./routes"

/** Puts jobs into the routes. */
export class Inserter {
  readonly places: Places
  /** A place that adds this much to the cost, or more, counts as none. */
  ceiling = Infinity

  constructor(private readonly routes: Routes) {
    this.places = new Places(routes)
  }

  /** Puts all legs of a job where they cost least, in shifts that `allows` lets them. False, and no change, if one has no place. */
  insert(job: Job, allows?: Allows): boolean {
    const { routes, places } = this
    const out = job.firstRide
    if (job.legs.length === 1) return this.insertRide(out, allows)
    if (!job.waits) {
      if (!places.find(out, allows, this.ceiling)) return false
      const { shift } = places
      const before = (routes.routes[shift] as Route).order()
      this.place(out, shift, places.first, places.second)
      if (this.insertRide(out + 1, allows)) return true
      routes.setOrder(shift, before)
      if (places.dice) return false
    }
    return this.insertTogether(job, allows)
  }

  private insertRide(ride: number, allows?: Allows): boolean {
    const { places } = this
    if (!this.routes.model.hasOfficeRules) {
      // The quick tests are seldom wrong, so only their best place gets the exact one.
      places.trusts = true
      const found = places.find(ride, allows, this.ceiling)
      places.trusts = false
      if (!found) return false
      if (this.place(ride, places.shift, places.first, places.second)) return true
    }
    return places.find(ride, allows, this.ceiling) && this.place(ride, places.shift, places.first, places.second)
  }

  private insertTogether(job: Job, allows?: Allows): boolean {
    const { routes, places } = this
    const out = job.firstRide
    const index = routes.model.jobOfRide[out] as number
    let best = { extra: Infinity, shift: -1, order: [] as number[] }
    for (let shift = 0; shift < routes.routes.length; shift++) {
      if (allows && !(allows(out, shift) && allows(out + 1, shift))) continue
      const before = (routes.routes[shift] as Route).order()
      const { cost } = routes.routes[shift] as Route
      const isThis: Allows = (_, tried) => tried === shift
      let tries = places.tries.outward
      places.extra = best.extra
      for (const { first, second } of places.placesOf(out, isThis).slice(0, places.tries.failures)) {
        routes.work.halfPlaced = index
        const fits = this.place(out, shift, first, second)
        routes.work.halfPlaced = -1
        if (!fits) continue
        const spent = (routes.routes[shift] as Route).cost - cost
        if (places.find(out + 1, isThis, best.extra - spent)) {
          const size = stage(this.routes, out + 1, shift, places.first, places.second)
          best = { extra: spent + places.extra, shift, order: Array.from(routes.work.nodes.subarray(1, size - 1)) }
        }
        routes.setOrder(shift, before)
        if (--tries === 0) break
      }
    }
    return best.shift >= 0 && routes.setOrder(best.shift, best.order)
  }

  private place(ride: number, shift: number, first: number, second: number): boolean {
    return this.routes.adopt(shift, stage(this.routes, ride, shift, first, second))
  }
}
