import { chance, type Dice, whole } from "@/lib/kernel/dice"
import type { Route } from "./route"
import type { Routes } from "./routes"

/** The stop of the route after which the car is empty, nearest to `time` from position `least` on. */
function cutNear({ nodes, early, late, size }: Route, time: number, least: number): number {
  let best = size - 2
  let nearest = Infinity
  let rides = 0
  for (let position = 0; position < size - 1; position++) {
    if (position > 0) rides += (nodes[position] as number) & 1 ? -1 : 1
    if (rides > 0 || position < least) continue
    const off = Math.max((early[position] as number) - time, time - (late[position + 1] as number), 0)
    // Among the cuts whose slack holds the time, the one whose own time is nearest.
    const distance = off + Math.abs((early[position] as number) - time) / 16
    if (distance >= nearest) continue
    nearest = distance
    best = position
  }
  return best
}

/** The route `own` with its stops after `start`, up to `end`, replaced by those of `other`. */
function spliced(own: Route, start: number, end: number, other: Route, otherStart: number, otherEnd: number): number[] {
  const order: number[] = []
  for (let position = 1; position <= start; position++) order.push(own.nodes[position] as number)
  for (let position = otherStart + 1; position <= otherEnd; position++) order.push(other.nodes[position] as number)
  for (let position = end + 1; position < own.size - 1; position++) order.push(own.nodes[position] as number)
  return order
}

/**
 * Two cars, both empty at about `time`, swap the rest of their day, or a part of it. Taking rides out and putting them back one by
 * one would hardly ever find this. False if a rule is broken; the routes must then be rolled back.
 */
export function exchangeTails(routes: Routes, a: number, b: number, time: number, dice: Dice): boolean {
  const first = routes.routes[a] as Route
  const second = routes.routes[b] as Route
  const startA = cutNear(first, time, 0)
  const startB = cutNear(second, time, 0)
  let endA = first.size - 2
  let endB = second.size - 2
  if (startA < endA && chance(dice) < 0.4) {
    const until = first.early[startA + 1 + whole(dice, endA - startA)] as number
    endA = cutNear(first, until, startA + 1)
    endB = cutNear(second, first.early[endA] as number, startB)
  }
  const orderA = spliced(first, startA, endA, second, startB, endB)
  const orderB = spliced(second, startB, endB, first, startA, endA)
  if (!routes.setOrder(a, orderA)) return false
  if (routes.setOrder(b, orderB)) return true
  // The first route holds rides of the second, which must therefore be rolled back too.
  routes.setOrder(b, [])
  return false
}
