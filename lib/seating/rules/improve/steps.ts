import type { Constraint, ConstraintKind, ConstraintVerdict } from "../../schema/constraint"
import { closeTo, splitBlock, tooClose } from "../constraints/breaches"
import { inBlock, membersOf } from "../constraints/placed"
import type { SeatRule } from "../constraints/seat-rules"
import { type Board, bestStep, wayBetween } from "./board"
import { gather } from "./gather"
import { type Change, weightOf } from "./score"

/** Applies a step; `who`: the people it is for. */
type Take = (changes: readonly Change[] | null, who: readonly string[]) => boolean
type Step<K extends ConstraintKind> = (
  board: Board,
  constraint: Extract<Constraint, { kind: K }>,
  verdict: ConstraintVerdict,
  take: Take,
  rules: readonly SeatRule[],
) => void

/** Tries a step for a person, unless it has failed before. */
function attempt(board: Board, { id }: Constraint, person: string, step: () => boolean): void {
  const key = `${id}\n${person}`
  if (!board.stuck.has(key) && !step()) board.stuck.add(key)
}

/** Moves everybody who violates a rule for single people to the best seat it allows. */
const bySeat = (
  board: Board,
  constraint: Constraint,
  verdict: ConstraintVerdict,
  take: Take,
  rules: readonly SeatRule[],
): void => {
  // Few seats are allowed, and the same ones for many people.
  const allowed = new Map<string, readonly number[]>()
  for (const id of verdict.participationIds) {
    const own = rules.filter((rule) => rule.people.has(id))
    const now = board.placed.seatOf.get(id)
    if (now === undefined || own.every((rule) => rule.allowed[now] === 1)) continue
    const key = own.map((rule) => rules.indexOf(rule)).join()
    const seats = allowed.get(key) ?? board.usable.filter((seat) => own.every((rule) => rule.allowed[seat] === 1))
    allowed.set(key, seats)
    attempt(board, constraint, id, () => take(bestStep(board, id, seats, weightOf(constraint)), [id]))
  }
}

/** Repairs a violated requirement as far as single steps can. Every step improves the plan as a whole. */
export const STEPS: { [K in ConstraintKind]: Step<K> | null } = {
  zone: bySeat,
  keepOut: bySeat,
  near: bySeat,
  votingSeats: bySeat,
  tellers: bySeat,
  reserve: null,
  nextTo: (board, { people }, _, take) => {
    take(gather(board, people, true), people)
  },
  together: (board, { people }, _, take) => {
    take(gather(board, people), people)
  },
  apart: (board, constraint, { participationIds }, take) => {
    const { index, seatOf } = board.placed
    for (const id of participationIds) {
      const close = closeTo(board.placed, id, constraint.people, constraint.distance).length
      if (close === 0) continue
      const others = constraint.people.flatMap((other) => (other === id ? [] : (seatOf.get(other) ?? [])))
      const far = (seat: number): boolean => {
        const at = index.seats[seat]
        return at !== undefined && others.every((other) => !tooClose(at, index.seats[other] ?? at, constraint.distance))
      }
      attempt(board, constraint, id, () =>
        take(bestStep(board, id, board.usable.filter(far), weightOf(constraint) * close), [id]),
      )
    }
  },
  contiguous: (board, constraint, _, take) => {
    for (const [group, members] of membersOf(constraint.groups, board.placed.company)) {
      for (const id of splitBlock(board.placed, group, members).people) {
        attempt(board, constraint, id, () => {
          const away = new Set(splitBlock(board.placed, group, members).people)
          if (!away.has(id)) return true
          const main = inBlock(board.placed, members).filter((member) => !away.has(member.id))
          const seats = new Set(main.map((member) => board.placed.seatOf.get(member.id) as number))
          const beside = new Set([...seats].flatMap((seat) => board.placed.index.around[seat] ?? []))
          const edge = [...beside].filter((seat) => !seats.has(seat) && board.open.has(seat))
          return take(bestStep(board, id, edge, weightOf(constraint)), [])
        })
      }
    }
  },
  headsInFront: (board, constraint, { participationIds }, take) => {
    const { seats } = board.placed.index
    const { company } = board.placed
    const members = membersOf(
      participationIds.map((id) => company.personOf.get(id)?.groupId ?? ""),
      company,
    )
    for (const id of participationIds) {
      const group = company.personOf.get(id)?.groupId ?? ""
      const own = inBlock(board.placed, members.get(group) ?? [])
      const rows = own.map((member) => seats[board.placed.seatOf.get(member.id) as number]?.rowIndex ?? 0)
      const first = Math.min(...rows)
      const wanted = own
        .map((member) => board.placed.seatOf.get(member.id) as number)
        .filter((seat) => seats[seat]?.rowIndex === first && board.open.has(seat))
      attempt(board, constraint, id, () => take(bestStep(board, id, wanted, weightOf(constraint)), [id]))
    }
  },
  noLoneSeat: (board, constraint, { seatIds }, take) => {
    for (const seatId of seatIds) {
      const seat = board.placed.index.at.get(seatId) as number
      take(closeGap(board, seat, weightOf(constraint)), [])
    }
  },
}

const TRIED = 40

/** Moves somebody of the block to its single empty seat. Tries the farthest people first, because they leave no gap. */
function closeGap(board: Board, seat: number, worth: number): readonly Change[] | null {
  const { placed, score, fixed } = board
  const left = placed.company.personOf.get(placed.takenBy[placed.index.left[seat] as number] ?? "")
  if (placed.takenBy[seat] !== null || !left) return null
  const likely = board
    .unitOf(left.id)
    .filter((id) => placed.seatOf.has(id) && !fixed.has(id) && score.rulesOf(id).length === 0)
    .map((id) => ({ id, way: wayBetween(placed, placed.seatOf.get(id) as number, seat) }))
    .sort((a, b) => b.way - a.way || (a.id < b.id ? -1 : 1))
    .slice(0, TRIED)
  let best: { changes: readonly Change[]; gain: number } | null = null
  for (const { id } of likely) {
    const changes = [{ id, to: seat }]
    const gain = score.gain(changes, best?.gain ?? 0)
    if (gain > (best?.gain ?? 0)) best = { changes, gain }
    if (best && best.gain >= worth) break
  }
  return best?.changes ?? null
}
