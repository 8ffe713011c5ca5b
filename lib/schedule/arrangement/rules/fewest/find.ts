import { type ClashContext, clashes } from "./clash"
import { type Cost, costOfMoving, costOfSpot, type Draft, FREE, firstUp, type Keeps, sum } from "./draft"
import type { Piece, PlacedPiece, Spot } from "./pieces"
import type { Places } from "./places"
import { smallestFirst } from "./queue"
import { roomToMove } from "./room-to-move"

export type FindInput = {
  ground: ClashContext
  places: Places
  /** Pieces that cannot stay, and pairs of which one cannot. */
  must: readonly number[]
  pairs: Pairs
  keeps: Keeps
  /** Nothing leaves its day. */
  sameDay: boolean
  /** Looks on for the plan in which meetings move least far. Takes longer. */
  nearest: boolean
  /** The last word on a plan: null = it is good, else the pieces that are still in conflict. */
  troubleIn: (placed: readonly PlacedPiece[]) => readonly number[] | null
  /** How many places are looked at before giving up. */
  most: number
}

/** How many looks it takes to write down a draft, and to judge a plan, for each of its meetings. */
const NOTED = 10
const JUDGED = 100
/** More places than this are not counted. */
const ENOUGH = 20

type Pairs = readonly (readonly [number, number])[]

/** Pairs of which one still has to move, without those that share a piece: each of them costs one more move. */
function apart(pairs: Pairs, placed: readonly PlacedPiece[], must: readonly number[]): Pairs {
  const taken = new Set([...placed.map((move) => move.piece), ...must])
  return pairs.filter(([first, other]) => {
    if (taken.has(first) || taken.has(other)) return false
    taken.add(first).add(other)
    return true
  })
}

/**
 * Finds the plan that costs least (see `Cost`): above all, in which the fewest pieces move. A piece moves only when something is
 * in its way, so drafts grow from what must move: each place found for one names those that must give way to it. Drafts are
 * taken up by what they cost at least, so the first complete one is the best. What belongs together moves together: the places of
 * a piece include those that keep its distance from one it is tied to. Null when there is no such plan or the effort is spent.
 */
export function findFewest(input: FindInput): readonly PlacedPiece[] | null {
  const { ground, pairs, keeps, troubleIn } = input
  const { pieces } = ground
  const { displaced, shiftsOf, spotsFor } = roomToMove(ground, input.places, input.sameDay)
  const queue = smallestFirst(firstUp(input.nearest))
  /** The effort so far, in places looked at. */
  let looks = 0
  const note = (placed: readonly PlacedPiece[], must: readonly number[], cost: Cost): void => {
    looks += NOTED
    const open = apart(pairs, placed, must)
    const later = open.map(([first, other]) => {
      const a = costOfMoving(pieces, [first])
      const b = costOfMoving(pieces, [other])
      return a.people < b.people ? a : b
    })
    queue.put({ placed, must, cost, atLeast: later.reduce(sum, cost), next: null })
  }
  /** What was placed last is looked at first: it is most likely to be in the way. */
  const stands = (placed: readonly PlacedPiece[], piece: number, spot: Spot): boolean => {
    looks += 1
    return !placed.some((_, at) => {
      const last = placed[placed.length - 1 - at] as PlacedPiece
      looks += 1
      return clashes(ground, piece, spot, last.piece, last.spot)
    })
  }

  /** How many places a piece has left, and the least that one costs where nobody else has to give way; null = none. */
  const outlook = ({ placed }: Draft, piece: number, moving: ReadonlySet<number>): [number, Cost | null] => {
    let [count, least]: [number, Cost | null] = [0, null]
    for (const spot of spotsFor(piece, placed)) {
      if (!stands(placed, piece, spot)) continue
      count += 1
      if (!displaced(piece, spot)?.every((index) => moving.has(index))) continue
      const { days, changed } = costOfSpot(pieces[piece] as Piece, spot, [], keeps)
      if (!least || days < least.days || (days === least.days && changed < least.changed))
        least = { ...FREE, days, changed }
      if (days + changed === 0 && count > ENOUGH) break
    }
    return [count, least]
  }

  /** Chooses the piece with the fewest places left, and sees what the draft will cost at least; null = a piece has no place. */
  const lookedAt = (draft: Draft): Draft | null => {
    const open = apart(pairs, draft.placed, draft.must)
    const moving = new Set([...draft.placed.map((move) => move.piece), ...draft.must, ...open.flat()])
    let next = -1
    let fewest = Number.POSITIVE_INFINITY
    let atLeast = draft.atLeast
    let crowded = false
    for (const piece of draft.must) {
      const [count, least] = outlook(draft, piece, moving)
      if (count === 0) return null
      if (count < fewest) [next, fewest] = [piece, count]
      if (least) atLeast = sum(atLeast, least)
      else crowded = true
    }
    for (const pair of open) {
      const ways = pair.map((piece) => outlook(draft, piece, moving)[1])
      if (ways.every((way) => way === null || way.days + way.changed > 0))
        atLeast = sum(atLeast, { ...FREE, changed: 1 })
    }
    // Somebody who has not moved yet has to: that costs more than all the rest.
    return { ...draft, next, atLeast: crowded ? sum(draft.atLeast, { ...FREE, moved: 1 }) : atLeast }
  }

  const grow = ({ placed, must, cost }: Draft, piece: number): void => {
    const rest = must.filter((other) => other !== piece)
    const moving = new Set([...placed.map((move) => move.piece), ...must])
    const shifts = shiftsOf(piece, placed)
    for (const spot of spotsFor(piece, placed)) {
      if (!stands(placed, piece, spot)) continue
      const more = (displaced(piece, spot) ?? []).filter((other) => !moving.has(other))
      const spotCost = costOfSpot(pieces[piece] as Piece, spot, shifts, keeps)
      note([...placed, { piece, spot }], [...rest, ...more], sum(sum(cost, spotCost), costOfMoving(pieces, more)))
    }
  }

  note([], input.must, costOfMoving(pieces, input.must))
  while (looks < input.most) {
    const draft = queue.take()
    if (!draft) return null
    const { placed, must, cost, next } = draft
    if (next !== null) grow(draft, next)
    else if (must.length > 0) {
      const seen = lookedAt(draft)
      if (seen) queue.put(seen)
    } else {
      looks += JUDGED * pieces.length
      const [open] = apart(pairs, placed, must)
      const trouble = open ?? troubleIn(placed)
      if (trouble === null) return placed
      const gone = new Set(placed.map((move) => move.piece))
      for (const index of trouble)
        if (pieces[index]?.free && !gone.has(index)) note(placed, [index], sum(cost, costOfMoving(pieces, [index])))
    }
  }
  return null
}
