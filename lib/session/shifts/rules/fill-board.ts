import type { Dice } from "@/lib/kernel/dice"
import type { Interval } from "@/lib/kernel/interval"
import { overlaps } from "@/lib/kernel/interval"
import type { RotaFacts, RotaShift } from "../schema"
import { isLive, minutesWorked, openPlaces, shiftsOfHolder } from "./conflicts"
import { pickAny } from "./turns"

/** A helper during the search. `fixed`: the shifts that they had before it. `minutes` counts those and their `turns`. */
export type Helper = {
  readonly id: string
  readonly index: number
  readonly fixed: readonly RotaShift[]
  readonly turns: Turn[]
  minutes: number
}

/** A shift with open places. `candidates`: those whom nothing that stood before the search keeps from it; `allows` says so by index. */
export type Gap = Interval & {
  readonly shift: RotaShift
  readonly candidates: Helper[]
  readonly allows: Uint8Array
  readonly turns: Turn[]
}

/** An open place. */
export type Turn = Interval & { readonly gap: Gap; readonly place: string; keeper: Helper | undefined }

/** The state of the search. `gaps` are in the order of their ends. */
export type Board = {
  readonly gaps: readonly Gap[]
  readonly turns: readonly Turn[]
  readonly keepers: readonly Helper[]
  readonly dice: Dice
}

/** A test whether a time overlaps any of `busy`. It must be asked in the order in which the times end. */
export function busySweep(busy: readonly Interval[]): (time: Interval) => boolean {
  const waiting = [...busy].sort((a, b) => b.from - a.from)
  let busyUntil = -Infinity
  return ({ from, to }) => {
    for (let next = waiting.at(-1); next && next.from < to; next = waiting.at(-1)) {
      busyUntil = Math.max(busyUntil, next.to)
      waiting.pop()
    }
    return busyUntil > from
  }
}

export function setUpBoard(facts: RotaFacts, now: number): Board {
  const keepers = [...new Set(facts.helperIds)].map(
    (id, index): Helper => ({
      id,
      index,
      fixed: shiftsOfHolder(facts, id),
      turns: [],
      minutes: minutesWorked(facts, id),
    }),
  )
  const gaps = facts.shifts
    .filter((shift) => isLive(shift, now) && openPlaces(shift) > 0)
    .sort((a, b) => a.to - b.to || b.from - a.from)
    .map(
      (shift): Gap => ({
        from: shift.from,
        to: shift.to,
        shift,
        candidates: [],
        allows: new Uint8Array(keepers.length),
        turns: [],
      }),
    )
  for (const helper of keepers) {
    const isBusy = busySweep([...helper.fixed, ...(facts.engagements.get(helper.id) ?? [])])
    for (const gap of gaps) {
      if (isBusy(gap)) continue
      gap.candidates.push(helper)
      gap.allows[helper.index] = 1
    }
  }
  for (const gap of gaps)
    while (gap.turns.length < Math.min(openPlaces(gap.shift), gap.candidates.length))
      gap.turns.push({ from: gap.from, to: gap.to, gap, place: gap.shift.place, keeper: undefined })
  return { gaps, turns: gaps.flatMap(({ turns }) => turns), keepers, dice: { state: 1 } }
}

export const minutesOf = (time?: Interval): number => (time ? time.to - time.from : 0)

export function fits(helper: Helper, gets: Turn, gives?: Turn): boolean {
  if (!gets.gap.allows[helper.index]) return false
  for (const own of helper.turns) if (own !== gives && overlaps(own, gets)) return false
  return true
}

export function give(turn: Turn, helper: Helper | undefined): void {
  if (turn.keeper) {
    const { turns } = turn.keeper
    turns[turns.indexOf(turn)] = turns[turns.length - 1] as Turn
    turns.pop()
    turn.keeper.minutes -= minutesOf(turn)
  }
  if (helper) {
    helper.turns.push(turn)
    helper.minutes += minutesOf(turn)
  }
  turn.keeper = helper
}

/** A run of turns that two helpers can exchange: all that either has in one stretch of time. */
export type Exchange = { readonly from: Helper; readonly to: Helper; readonly turns: readonly Turn[] }

const WIDENINGS = 8

/** The least exchange that brings a random turn to a random candidate, or null if one of the two cannot take the other's part. */
export function anyExchange(board: Board): Exchange | null {
  const turn = pickAny(board.dice, board.turns)
  const from = turn?.keeper
  const to = from && pickAny(board.dice, turn.gap.candidates)
  if (!to || from === to) return null
  const turns = [turn]
  let { from: start, to: end } = turn
  for (let widened = 0; widened < WIDENINGS; widened++) {
    const giver = widened % 2 === 0 ? to : from
    const taker = giver === to ? from : to
    const count = turns.length
    for (const own of giver.turns) {
      if (own.from >= end || own.to <= start || turns.includes(own)) continue
      if (!own.gap.allows[taker.index]) return null
      turns.push(own)
      start = Math.min(start, own.from)
      end = Math.max(end, own.to)
    }
    if (turns.length === count) return { from, to, turns }
  }
  return null
}

/** Doing it again takes it back. */
export function exchange({ from, to, turns }: Exchange): void {
  for (const turn of turns) give(turn, turn.keeper === from ? to : from)
}
