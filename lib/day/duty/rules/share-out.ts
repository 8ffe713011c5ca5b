import { handOver, levelOut, pickAny, squareGrowth } from "@/lib/session/shifts/rules/turns"
import type { Burdens, DutyFacts, DutyRole, Shift } from "../schema"
import { BURDENS } from "../schema"
import { burdensOf, dutyLedger, spreadOf } from "./fairness"
import { hindranceBetween, isOffDuty, shiftsHeldBy } from "./fit"
import { unevennessWith } from "./spacing"

const WEIGHTS: Burdens = { all: 4, weekend: 4, holiday: 4, night: 1 }
/** The search looks whether it is done after each round of tries. */
const ROUNDS = 300
const TRIES = 2000
const SPREAD_TRIES = 8000

type Keeper = { readonly id: string; readonly counts: Burdens; readonly shifts: Set<Shift> }
type Turn = { readonly shift: Shift; readonly adds: Burdens; keeper?: Keeper }

/** By how much the square of somebody's count grows when they get one turn and give another. */
function growthIn(burden: keyof Burdens, { counts }: Keeper, gets?: Turn, gives?: Turn): number {
  return squareGrowth(counts[burden], (gets?.adds[burden] ?? 0) - (gives?.adds[burden] ?? 0))
}

/** By how much the weighted sum of squared counts grows. */
function growth(keeper: Keeper, gets?: Turn, gives?: Turn): number {
  let sum = 0
  for (const burden of BURDENS) sum += WEIGHTS[burden] * growthIn(burden, keeper, gets, gives)
  return sum
}

function give(turn: Turn, keeper: Keeper | undefined): void {
  for (const burden of BURDENS) {
    if (turn.keeper) turn.keeper.counts[burden] -= turn.adds[burden]
    if (keeper) keeper.counts[burden] += turn.adds[burden]
  }
  turn.keeper?.shifts.delete(turn.shift)
  keeper?.shifts.add(turn.shift)
  turn.keeper = keeper
}

/**
 * Gives new shifts to the members of a role: first in turn, then by moves and swaps that never make it less fair, until no two
 * people differ by more than one in any burden, and last by swaps that spread each person's shifts over the time. No rule is ever broken; a shift for which nobody was found has no holder. The same
 * facts give the same roster.
 */
export function shareOutShifts(facts: DutyFacts, role: DutyRole, open: readonly Shift[]): Shift[] {
  const keepers = [...dutyLedger(facts, role)].map(
    ([id, counts]): Keeper => ({ id, counts, shifts: new Set(shiftsHeldBy(facts, id)) }),
  )
  const turns = open.map((shift): Turn => ({ shift, adds: burdensOf([shift]) }))
  const fits = ({ id, shifts }: Keeper, { shift }: Turn, gives?: Turn): boolean => {
    for (const other of shifts)
      if (other !== gives?.shift && hindranceBetween(shift, other, facts.restMinutes)) return false
    return !isOffDuty(facts, id, shift)
  }
  // Of equals, whoever has waited longest comes first.
  const queue = new Set(keepers)
  for (const turn of turns) {
    const keeper = [...queue].sort((a, b) => growth(a, turn) - growth(b, turn)).find((member) => fits(member, turn))
    give(turn, keeper)
    if (keeper && queue.delete(keeper)) queue.add(keeper)
  }

  const dice = { state: 1 }
  const sharing = { fits, growth, give }
  for (let round = 0; round < ROUNDS; round++) {
    const level = Object.values(spreadOf(keepers.map(({ counts }) => counts))).every((spread) => spread <= 1)
    if (level && turns.every(({ keeper }) => keeper)) break
    levelOut(sharing, { turns, keepers, dice }, TRIES)
  }
  const period = { from: open[0]?.from ?? 0, to: open.at(-1)?.to ?? 0 }
  const rhythm = { ...period, usual: ((period.to - period.from) * keepers.length) / Math.max(1, open.length) }
  const startsOf = ({ shifts }: Keeper): number[] =>
    [...shifts]
      .map(({ from }) => from)
      .filter((from) => from > period.from - rhythm.usual && from < period.to + rhythm.usual)
  const starts = new Map(keepers.map((keeper) => [keeper, startsOf(keeper)]))
  const lessEven = (keeper: Keeper, gets?: Turn, gives?: Turn): number => {
    const costOf = (turn?: Turn): number =>
      turn ? unevennessWith(starts.get(keeper) ?? [], turn.shift.from, gives?.shift.from, rhythm) : 0
    return costOf(gets) - costOf(gives)
  }
  const trySpreading = (turn: Turn, to: Keeper | undefined, back: Turn | undefined, slack: number): void => {
    const from = turn.keeper
    if (!from || !to || from === to) return
    if (BURDENS.some((burden) => growthIn(burden, from, back, turn) + growthIn(burden, to, turn, back) > 0)) return
    if (lessEven(from, back, turn) + lessEven(to, turn, back) > slack) return
    if (handOver(sharing, turn, to, back)) starts.set(from, startsOf(from)).set(to, startsOf(to))
  }
  // Twice the usual distance between two shifts of one person, in turns.
  const reach = 2 * keepers.length
  const sweeps = Math.ceil(SPREAD_TRIES / Math.max(1, turns.length))
  for (let sweep = 1; sweep <= sweeps; sweep++) {
    // Early sweeps may make it a little worse, which leads out of dead ends.
    const slack = Math.max(0, 0.8 - sweep / sweeps)
    for (const [at, turn] of turns.entries()) {
      const back = pickAny(dice, turns.slice(at + 1, at + 1 + reach))
      trySpreading(turn, back?.keeper, back, slack)
      trySpreading(turn, pickAny(dice, keepers), undefined, slack)
    }
  }
  return turns.map(({ shift, keeper }) => ({ ...shift, holderId: keeper?.id ?? null }))
}
