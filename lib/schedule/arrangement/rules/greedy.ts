import { chance, type Dice, whole } from "@/lib/kernel/dice"
import type { Assignment } from "../schema"
import type { Compiled } from "./compile"
import { HARD } from "./packed"
import { softAlone } from "./soft"
import { judge, judgeRoom, judgeTimes, put, type State } from "./state"

/** Orders meetings by difficulty: pinned, then those with few places, long ones and large ones. */
function inOrder(c: Compiled, dice: Dice): number[] {
  const places = (m: number): number => {
    let sum = 0
    for (let r = 0; r < c.rooms; r++) sum += (c.starts[m * c.rooms + r] as Int32Array).length
    return sum
  }
  const effort = c.problem.meetings.map(({ required, preferred, durationInGrains }, m) => {
    const people = required.length + preferred.length / 2 + 1
    const alone = places(m) <= 1 ? 1e9 : 0
    return alone + ((people * durationInGrains) / Math.max(1, places(m))) * (1 + 0.2 * chance(dice))
  })
  return [...effort.keys()].sort((a, b) => (effort[b] as number) - (effort[a] as number) || a - b)
}

/**
 * Places a meeting at the lowest cost: hard, then medium, then soft, then earliest. `times`: a buffer with one number
 * per grain.
 */
function putBest(s: State, m: number, times: Float64Array): void {
  const { c } = s
  judgeTimes(s, m, times)
  let best: { start: number; room: number; cost: number; soft: number } | null = null
  for (const room of c.roomsOf[m] as Int32Array) {
    for (const start of c.starts[m * c.rooms + room] as Int32Array) {
      const time = times[start] as number
      if (best && time > best.cost) continue
      const cost = time + HARD * judgeRoom(s, m, start, room)
      if (best && cost > best.cost) continue
      const soft = softAlone(c, m, start, room)
      if (best && cost === best.cost && soft >= best.soft) continue
      best = { start, room, cost, soft }
    }
  }
  if (best) put(s, m, best.start, best.room)
}

/** So many places are tried for a meeting when the time is up. */
const TRIES_IN_HASTE = 30

/** Places a meeting at the best of a few places that are drawn by lot. */
function putQuickly(s: State, m: number, dice: Dice): void {
  const { c } = s
  const rooms = c.roomsOf[m] as Int32Array
  let best = { start: 0, room: 0, cost: Number.POSITIVE_INFINITY }
  for (let tries = 0; tries < TRIES_IN_HASTE && best.cost > 0; tries++) {
    const room = rooms[whole(dice, rooms.length)] as number
    const starts = c.starts[m * c.rooms + room] as Int32Array
    const start = starts[whole(dice, starts.length)] as number
    const cost = judge(s, m, start, room)
    if (cost < best.cost) best = { start, room, cost }
  }
  put(s, m, best.start, best.room)
}

/** A problem with fewer places than this, over all meetings, is laid out with care however late it is: that takes no time. */
const FEW_PLACES = 1_000_000

/**
 * Creates a first plan in `s`. Meetings in `from` keep their place if it is still allowed; the others are placed one by
 * one, most difficult first. Once it `isLate`, the rest is placed in haste.
 */
export function layOut(s: State, dice: Dice, from: readonly (Assignment | null)[] = [], isLate?: () => boolean): void {
  const { c } = s
  const order = inOrder(c, dice)
  for (const m of order) {
    const at = from[m]
    if (at && at.room < c.rooms && c.allowed[m * c.rooms + at.room]?.[at.start]) put(s, m, at.start, at.room)
  }
  const times = new Float64Array(c.grains)
  const isLarge = c.meetings * c.rooms * c.grains > FEW_PLACES
  for (const m of order) {
    if ((s.start[m] as number) >= 0) continue
    if (isLarge && isLate?.()) putQuickly(s, m, dice)
    else putBest(s, m, times)
  }
}
