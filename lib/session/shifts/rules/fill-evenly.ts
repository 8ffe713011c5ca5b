import type { Board, Exchange, Helper, Turn } from "./fill-board"
import { anyExchange, exchange, fits, give, minutesOf } from "./fill-board"
import type { Sharing } from "./turns"
import { levelOut, squareGrowth } from "./turns"

/** A shorter pause is no break, and no time to go elsewhere (minutes). */
const BREAK = 15
/** Each minute of an unbroken stretch beyond this is a strain. */
const LONG_STRETCH = 240
/** A change of place without a break is as much of a strain as so many of those minutes. */
const HURRY = 60

const ROUNDS = 20
const IDLE_ROUNDS = 4
/** A board with fewer places gets as many tries as one with so many. */
const SMALL_BOARD = 100

/** A stage tries so often for each place, but reads no more than `mostWork` entries of the helpers' lists. */
type Effort = { readonly perTurn: number; readonly mostWork: number }
const LEVELLING: Effort = { perTurn: 100, mostWork: 5_000_000 }
const EASING: Effort = { perTurn: 40, mostWork: 600_000 }

function countTries({ turns, keepers }: Board, { perTurn, mostWork }: Effort): number {
  const longest = Math.max(0, ...keepers.map((helper) => helper.turns.length + helper.fixed.length))
  return Math.min(Math.max(turns.length, SMALL_BOARD) * perTurn, mostWork / (longest + 8))
}

function strainOf({ fixed, turns }: Helper, gets?: Turn, gives?: Turn): number {
  const shifts = [...fixed, ...turns.filter((turn) => turn !== gives), ...(gets ? [gets] : [])]
  let strain = 0
  let from = 0
  let to = -Infinity
  let place = ""
  for (const shift of shifts.sort((a, b) => a.from - b.from)) {
    if (shift.from - to >= BREAK) from = shift.from
    else if (shift.place !== place) strain += HURRY
    strain += Math.max(0, shift.to - Math.max(from + LONG_STRETCH, to))
    to = Math.max(to, shift.to)
    place = shift.place
  }
  return strain
}

/** By how much an exchange makes the sum of the squared minutes grow. */
function unevennessOf({ from, to, turns }: Exchange): number {
  let moved = 0
  for (const turn of turns) moved += turn.keeper === from ? minutesOf(turn) : -minutesOf(turn)
  return squareGrowth(from.minutes, -moved) + squareGrowth(to.minutes, moved)
}

/** Makes an exchange that is for the worse, and takes it back unless a second one more than makes up for it. */
function tryDetour(board: Board, first: Exchange, unevenness: number): void {
  exchange(first)
  const second = anyExchange(board)
  exchange(second && unevenness + unevennessOf(second) < 0 ? second : first)
}

const BY_MINUTES: Sharing<Helper, Turn> = {
  fits,
  give,
  growth: ({ minutes }, gets, gives) => squareGrowth(minutes, minutesOf(gets) - minutesOf(gives)),
}

/** Only turns of one length are swapped, so everybody's minutes stay. */
const BY_STRAIN: Sharing<Helper, Turn> = {
  fits,
  give,
  growth: (helper, gets, gives) =>
    gets && minutesOf(gets) === minutesOf(gives) && fits(helper, gets, gives)
      ? strainOf(helper, gets, gives) - strainOf(helper)
      : Infinity,
}

/** Runs rounds of tries until a cost is nil or has stopped falling. */
function lower(board: Board, effort: Effort, costOf: (helper: Helper) => number, round: (tries: number) => void): void {
  const tries = Math.ceil(countTries(board, effort) / ROUNDS)
  let least = Infinity
  for (let done = 0, idle = 0; done < ROUNDS; done++) {
    const cost = board.keepers.reduce((sum, helper) => sum + costOf(helper), 0)
    idle = cost < least ? 0 : idle + 1
    least = Math.min(least, cost)
    if (cost === 0 || idle === IDLE_ROUNDS) return
    round(tries)
  }
}

/** Evens out the minutes worked, and then eases the strain where that leaves them as even. The same places stay filled. */
export function evenOut(whole: Board): void {
  const board = { ...whole, turns: whole.turns.filter(({ keeper }) => keeper) }
  lower(
    board,
    LEVELLING,
    ({ minutes }) => minutes ** 2,
    (tries) => {
      levelOut(BY_MINUTES, board, tries)
      for (let tried = 0; tried < tries; tried++) {
        const swap = anyExchange(board)
        if (!swap) continue
        const unevenness = unevennessOf(swap)
        if (unevenness <= 0) exchange(swap)
        else if (tried % 4 === 0) tryDetour(board, swap, unevenness)
      }
    },
  )
  lower(board, EASING, strainOf, (tries) => {
    levelOut(BY_STRAIN, board, tries)
    for (let tried = 0; tried < tries; tried++) {
      const swap = anyExchange(board)
      if (!swap) continue
      const unevenness = unevennessOf(swap)
      if (unevenness > 0) continue
      const before = strainOf(swap.from) + strainOf(swap.to)
      exchange(swap)
      if (unevenness === 0 && strainOf(swap.from) + strainOf(swap.to) > before) exchange(swap)
    }
  })
}
