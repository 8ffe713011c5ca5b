import type { Participant } from "@/lib/core/people/schema"
import { oncePer } from "@/lib/kernel/recent"
import { blockOf } from "../constraints/breaches"
import type { PlacedPeople } from "../constraints/placed"
import { type Change, HARD, type Score } from "./score"

/** `applied`: the number of changes at which it was made. */
type Outline = { applied: number; seats: readonly number[]; edge?: readonly number[] }

/** A plan during improvement: who can move, and which seats are usable. */
export type Board = {
  placed: PlacedPeople
  score: Score
  fixed: ReadonlySet<string>
  /** The ids of everybody in a person's block (delegation, or other category). */
  unitOf: (id: string) => readonly string[]
  /** All usable seats of the hall, empty or taken; `open` as a set. */
  usable: readonly number[]
  open: ReadonlySet<number>
  /** Attempts that failed. They are not repeated. */
  stuck: Set<string>
  outlines: Map<readonly string[], Outline>
}

export function boardOf(placed: PlacedPeople, score: Score, fixed: ReadonlySet<string>): Board {
  const units = new Map<string, string[]>()
  const unitById = new Map<string, readonly string[]>()
  for (const person of placed.company.people) {
    const unit = units.get(blockOf(person)) ?? []
    if (unit.length === 0) units.set(blockOf(person), unit)
    unit.push(person.id)
    unitById.set(person.id, unit)
  }
  const usable = placed.index.seats.flatMap((seat, at) =>
    seat.area === "stage" || seat.blocked || placed.kept[at] === 1 ? [] : [at],
  )
  const unitOf = (id: string): readonly string[] => unitById.get(id) ?? []
  return { placed, score, fixed, unitOf, usable, open: new Set(usable), stuck: new Set(), outlines: new Map() }
}

/** Tells for each seat whether the hard rules for this person alone allow it. Accessible seats are for wheelchair users. */
export function allowedFor({ placed, score }: Board, id: string): (seat: number) => boolean {
  const { wheelchair } = placed.company.personOf.get(id) as Participant
  const hard = score.rulesOf(id).filter(({ weight }) => weight >= HARD)
  return (seat) =>
    (wheelchair || !placed.index.seats[seat]?.accessible) && hard.every(({ rule }) => rule.allowed[seat] === 1)
}

export const maySit = (board: Board, id: string, seat: number): boolean => allowedFor(board, id)(seat)

/** Moves a person to a seat. Whoever sits there takes the seat left behind. Null when that person must stay. */
function stepTo({ placed, fixed }: Board, id: string, seat: number): Change[] | null {
  const other = placed.takenBy[seat] ?? null
  const from = placed.seatOf.get(id)
  if (other === id || from === undefined) return null
  if (other === null) return [{ id, to: seat }]
  return fixed.has(other)
    ? null
    : [
        { id, to: seat },
        { id: other, to: from },
      ]
}

/** The distance of two seats. A row counts as three seats, another floor as very far. */
export function wayBetween({ index }: PlacedPeople, a: number, b: number): number {
  const from = index.seats[a]
  const to = index.seats[b]
  if (!from || !to) return Number.MAX_SAFE_INTEGER
  const floors = from.area === to.area ? 0 : 10_000
  return floors + Math.abs(from.x - to.x) + 3 * Math.abs(from.y - to.y)
}

/**
 * True when the person would still be next to their delegation on that seat. A quick check before anything is counted,
 * to skip moves that split a block for too little gain.
 */
function keepsTouch({ placed, score }: Board, id: string, seat: number, worth: number): boolean {
  if (score.blockWorth(id) <= worth) return true
  const group = placed.company.personOf.get(id)?.groupId
  for (const next of placed.index.around[seat] ?? []) {
    const other = placed.takenBy[next]
    if (other !== null && other !== undefined && other !== id) {
      if (placed.company.personOf.get(other)?.groupId === group) return true
    } else if (placed.kept[next] === 1) return true
  }
  return false
}

/** The seats of a block, and the usable seats around them once they are asked for. Cached until somebody moves. */
function outlineOf({ placed, score, outlines }: Board, unit: readonly string[]): Outline {
  const known = outlines.get(unit)
  if (known?.applied === score.applied()) return known
  const seats = unit.map((id) => placed.seatOf.get(id) ?? -1).filter((seat) => seat >= 0)
  const outline = { applied: score.applied(), seats }
  outlines.set(unit, outline)
  return outline
}

function edgeOf(board: Board, unit: readonly string[]): readonly number[] {
  const outline = outlineOf(board, unit)
  if (outline.edge) return outline.edge
  const around = new Set<number>()
  for (const seat of outline.seats) for (const next of board.placed.index.around[seat] ?? []) around.add(next)
  outline.edge = [...around].filter((seat) => board.open.has(seat))
  return outline.edge
}

/** The maximum number of seats tried in each round of the search around a person. */
const TRIED = 60

/** Many people want the same seats. */
const setOf = oncePer((seats: readonly number[]) => new Set(seats))

/**
 * The best step that brings a person to one of the wanted seats: first within their own delegation, then to an empty
 * seat, then anywhere. Takes the first step without other costs; null when no step improves the plan. `wanted`: usable
 * seats. `worth`: the maximum gain.
 */
export function bestStep(board: Board, id: string, wanted: readonly number[], worth: number): readonly Change[] | null {
  const { placed, score, fixed } = board
  const from = placed.seatOf.get(id)
  if (from === undefined || fixed.has(id)) return null
  const unit = board.unitOf(id)
  const isAllowed = allowedFor(board, id)
  const isWanted = setOf(wanted)
  const suits = (seat: number): boolean => seat !== from && isWanted.has(seat) && isAllowed(seat)
  const own = () => outlineOf(board, unit).seats.filter(suits)
  // Who must stay with their block looks only around it, however large the hall is.
  let beyond: number[] | undefined
  const further = () => {
    beyond ??= (score.blockWorth(id) > worth ? edgeOf(board, unit) : wanted).filter(suits)
    return beyond
  }
  const mayGo = (seat: number): boolean => {
    if (!keepsTouch(board, id, seat, worth)) return false
    const other = placed.takenBy[seat] ?? null
    return (
      other === null || (board.unitOf(other) !== unit && !fixed.has(other) && keepsTouch(board, other, from, worth))
    )
  }
  const empty = () => further().filter((seat) => placed.takenBy[seat] === null && mayGo(seat))
  const taken = () => further().filter((seat) => placed.takenBy[seat] !== null && mayGo(seat))
  for (const circle of [own, empty, taken]) {
    const near = circle()
      .map((seat) => ({ seat, way: wayBetween(placed, from, seat) }))
      .sort((a, b) => a.way - b.way || a.seat - b.seat)
      .slice(0, TRIED)
    let best: { changes: readonly Change[]; gain: number } | null = null
    for (const { seat } of near) {
      const changes = stepTo(board, id, seat)
      if (!changes || (changes[1] && !maySit(board, changes[1].id, from))) continue
      const gain = score.gain(changes, best?.gain ?? 0)
      if (gain > (best?.gain ?? 0)) best = { changes, gain }
      if (best && best.gain >= worth) break
    }
    if (best) return best.changes
  }
  return null
}
