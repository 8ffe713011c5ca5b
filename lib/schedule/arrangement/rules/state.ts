import type { Assignment, RealRules } from "../schema"
import type { Compiled } from "./compile"
import { countHold, holdFrom, holdTo } from "./holds"
import { HARD } from "./packed"
import { mayStand } from "./real-score"

/**
 * A plan during the search. `crowd` contains for each meeting and grain how many of its people are busy, hard and
 * medium packed. Evaluating a place only sums up as many numbers as the meeting has grains; only moves need updates.
 */
export type State = {
  c: Compiled
  /** −1 = not placed yet. */
  start: Int32Array
  room: Int32Array
  /** `meeting * row + grain`, packed. */
  crowd: Float64Array
  /** `room * row + grain`: the number of holds on a room, including set-up and clear-away. */
  held: Int32Array
  /** Linked lists of meetings by start: first per grain, next and previous per meeting; −1 = none. */
  first: Int32Array
  next: Int32Array
  previous: Int32Array
}

export function stateOf(c: Compiled): State {
  return {
    c,
    start: new Int32Array(c.meetings).fill(-1),
    room: new Int32Array(c.meetings).fill(-1),
    crowd: new Float64Array(c.meetings * c.row),
    held: new Int32Array(c.rooms * c.row),
    first: new Int32Array(c.row).fill(-1),
    next: new Int32Array(c.meetings).fill(-1),
    previous: new Int32Array(c.meetings).fill(-1),
  }
}

/**
 * Updates the other meetings when a meeting's people move from one period to another (both half-open). One pass handles
 * both, because their rows are far apart in memory.
 */
function countPeople(s: State, m: number, leftFrom: number, leftTo: number, from: number, to: number): void {
  const { c, crowd } = s
  const { row } = c
  const partners = c.partners[m] as Int32Array
  const sharing = c.sharing[m] as Float64Array
  for (let k = 0; k < partners.length; k++) {
    const base = (partners[k] as number) * row
    const people = sharing[k] as number
    for (let at = base + leftFrom; at < base + leftTo; at++) crowd[at] = (crowd[at] as number) - people
    for (let at = base + from; at < base + to; at++) crowd[at] = (crowd[at] as number) + people
  }
}

function unlink({ start, first, next, previous }: State, m: number): void {
  const before = previous[m] as number
  const behind = next[m] as number
  if (before < 0) first[start[m] as number] = behind
  else next[before] = behind
  if (behind >= 0) previous[behind] = before
}

function link({ first, next, previous }: State, m: number, start: number): void {
  const head = first[start] as number
  next[m] = head
  previous[m] = -1
  if (head >= 0) previous[head] = m
  first[start] = m
}

/** Places a meeting, wherever it was before. The overlap with its old time needs no update. */
export function put(s: State, m: number, start: number, room: number): void {
  const was = s.start[m] as number
  const length = s.c.duration[m] as number
  if (was >= 0) countHold(s.c, s.held, m, was, s.room[m] as number, -1)
  countHold(s.c, s.held, m, start, room, 1)
  s.room[m] = room
  if (was === start) return
  if (was < 0) countPeople(s, m, 0, 0, start, start + length)
  else if (start > was)
    countPeople(s, m, was, Math.min(was + length, start), Math.max(was + length, start), start + length)
  else countPeople(s, m, Math.max(was, start + length), was + length, start, Math.min(start + length, was))
  if (was >= 0) unlink(s, m)
  link(s, m, start)
  s.start[m] = start
}

/** The cost of a time for a meeting, packed: its own, and that of busy people. */
function judgeTime({ c, crowd }: State, m: number, start: number): number {
  const at = m * c.row + start
  const end = at + (c.duration[m] as number)
  let sum = c.alone[at] as number
  for (let k = at; k < end; k++) sum += crowd[k] as number
  return sum
}

/** The same for all starts at once, with a sliding window: `into[start]`. */
export function judgeTimes({ c, crowd }: State, m: number, into: Float64Array): void {
  const length = c.duration[m] as number
  const base = m * c.row
  let sum = 0
  for (let k = base; k < base + length; k++) sum += crowd[k] as number
  for (let start = 0; start < c.grains; start++) {
    const at = base + start
    into[start] = sum + (c.alone[at] as number)
    sum += (crowd[at + length] as number) - (crowd[at] as number)
  }
}

/** The hard penalties of a room (0 or more), without those of people. */
export function judgeRoom(s: State, m: number, start: number, room: number): number {
  const { c, held } = s
  const from = holdFrom(c, m, start)
  const to = holdTo(c, m, start)
  const base = room * c.row
  let hard = c.roomHard[m * c.rooms + room] as number
  for (let k = base + from; k < base + to; k++) hard += held[k] as number
  if (s.room[m] === room) {
    const own = s.start[m] as number
    const shared = Math.min(to, holdTo(c, m, own)) - Math.max(from, holdFrom(c, m, own))
    if (shared > 0) hard -= shared
  }
  return c.real ? hard + realHard(s, c.real, m, start, room) : hard
}

/** The total hard and medium penalties of a meeting at a place, packed. Its current place does not matter. */
export function judge(s: State, m: number, start: number, room: number): number {
  return judgeTime(s, m, start) + HARD * judgeRoom(s, m, start, room)
}

/** The change in penalties when a placed meeting moves, packed. */
export function judgeChange(s: State, m: number, start: number, room: number): number {
  const was = s.start[m] as number
  const rooms = judgeRoom(s, m, start, room) - judgeRoom(s, m, was, s.room[m] as number)
  return was === start ? HARD * rooms : HARD * rooms + judgeTime(s, m, start) - judgeTime(s, m, was)
}

/**
 * The hard penalties of real plans only: places that are not allowed, and orders; minus room overlaps of related pairs.
 */
function realHard(s: State, real: RealRules, m: number, start: number, room: number): number {
  const { c } = s
  let hard = c.placeless.has(m) && !mayStand(real, m, { start, room }) ? (c.duration[m] as number) : 0
  const from = holdFrom(c, m, start)
  const to = holdTo(c, m, start)
  for (const other of c.related[m] as Int32Array) {
    if (s.room[other] !== room) continue
    const at = s.start[other] as number
    hard -= Math.max(0, Math.min(to, holdTo(c, other, at)) - Math.max(from, holdFrom(c, other, at)))
  }
  for (const { before, after, gapGrains, gapDays } of c.orders[m] ?? []) {
    const first = before === m ? start : (s.start[before] as number)
    const second = after === m ? start : (s.start[after] as number)
    if (first < 0 || second < 0) continue
    hard += Math.max(0, first + (c.duration[before] as number) + gapGrains - second)
    hard += Math.max(0, gapDays - (c.day[second] as number) + (c.day[first] as number))
  }
  return hard
}

/** The current plan. All meetings must be placed. */
export const assignmentsOf = (s: State): Assignment[] =>
  Array.from(s.start, (start, m) => ({ start, room: s.room[m] as number }))
