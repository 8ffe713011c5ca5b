import type { Shift } from "../model/shifts"
import { carPenalty } from "./office"
import type { Route } from "./route"
import type { Routes } from "./routes"
import { TOLERANCE } from "./timeline"

/** A ride is put around at most this many other stops, so that a route of thousands is walked in linear time. */
const MOST_STOPS_BETWEEN = 100

/** Is told each place that passes the quick tests and could add less than `extra` to the cost. */
export type PlaceJudge = {
  readonly extra: number
  readonly consider: (ride: number, shift: number, first: number, second: number, least: number) => void
}

/** Walks the places of a ride in a route. Seats, the route's earliest and latest times and its leeway rule out most at once. */
export function scan(routes: Routes, ride: number, shift: number, judge: PlaceJudge): void {
  const { model } = routes
  const { place, service } = model
  const { minutes, metres, size: places } = model.roads
  const route = routes.routes[shift] as Route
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
  const { seats, vehicle } = model.shifts[shift] as Shift
  const others = seats - (model.load[pickUp] as number) + TOLERANCE
  // The ride may save the route its drives home in between, but hardly a penalty.
  const floor = route.distance - route.driven + (model.hasOfficeRules ? carPenalty(model, ride, vehicle) : 0)
  const soonest = opens + boarding - TOLERANCE
  let first = 0
  while (first < size - 1 && (late[first + 1] as number) < soonest) first++
  for (; first < size - 1; first++) {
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
      const limit = (late[second + 1] as number) + TOLERANCE
      const room = (leeway[second] as number) + TOLERANCE
      const least = added + (metres[row + goal] as number) + (metres[goal * places + onward] as number)
      if (least < judge.extra - TOLERANCE) {
        const toGoal = minutes[row + goal] as number
        const fromGoal = alighting + (minutes[goal * places + onward] as number)
        const arrival = Math.max(time + toGoal, arrivesFrom)
        const isInTime = arrival <= due && arrival + fromGoal <= limit
        if (isInTime && ridden + toGoal <= span && longer + toGoal + fromGoal <= room)
          judge.consider(ride, shift, first, second, least)
      }
      if (++second === size - 1 || second - first > MOST_STOPS_BETWEEN || (aboard[second] as number) > others) break
      const drive = minutes[row + onward] as number
      added += metres[row + onward] as number
      time += drive
      if (time < (early[second] as number)) time = early[second] as number
      if (time > limit || time > due || longer + drive > room || added >= judge.extra) break
      time += service[next] as number
      ridden += drive + (service[next] as number)
      if (ridden > span) break
      row = onward * places
      added -= metres[row + (place[nodes[second + 1] as number] as number)] as number
      longer = -(minutes[row + (place[nodes[second + 1] as number] as number)] as number)
    }
  }
}
