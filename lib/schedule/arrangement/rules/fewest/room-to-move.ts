import { type ClashContext, clashes } from "./clash"
import type { Piece, PlacedPiece, Spot } from "./pieces"
import type { Places } from "./places"

const isSame = (a: Spot, b: Spot): boolean => a.from === b.from && a.room === b.room

/** Those that would have to give way to a piece at a place if they stood where they are now; null = one of them cannot. */
export function displacedBy(context: ClashContext) {
  const known = new Map<string, readonly number[] | null>()
  return (piece: number, spot: Spot): readonly number[] | null => {
    const key = `${piece} ${spot.from} ${spot.room}`
    const found = known.get(key)
    if (found !== undefined) return found
    let others: number[] | null = []
    for (const [other, { now, free }] of context.pieces.entries()) {
      if (other === piece || !clashes(context, piece, spot, other, now)) continue
      if (!free) {
        others = null
        break
      }
      others.push(other)
    }
    known.set(key, others)
    return others
  }
}

/** Where pieces may go while others have been placed already. `sameDay`: nothing leaves its day. */
export function roomToMove(context: ClashContext, places: Places, sameDay: boolean) {
  const { pieces } = context
  const displaced = displacedBy(context)
  const usable = new Map<number, readonly Spot[]>()
  /** How far pieces have moved that this one follows or precedes. */
  const shiftsOf = (piece: number, placed: readonly PlacedPiece[]): number[] =>
    placed.flatMap((move) => {
      const tie = context.tie(piece, move.piece)
      const together = tie !== null && (tie.before !== null || tie.after !== null || tie.inside !== 0 || tie.inStep)
      return together ? [move.spot.from - (pieces[move.piece] as Piece).now.from] : []
    })
  /** The places at which all that would have to give way can do so. */
  const mayStand = (piece: number, spot: Spot): boolean =>
    (!sameDay || spot.day === (pieces[piece] as Piece).now.day) && displaced(piece, spot) !== null
  const spotsFor = (piece: number, placed: readonly PlacedPiece[]): readonly Spot[] => {
    const known = usable.get(piece) ?? places.of(piece).filter((spot) => mayStand(piece, spot))
    usable.set(piece, known)
    const { now } = pieces[piece] as Piece
    const along = shiftsOf(piece, placed).flatMap((shift) => places.at(piece, now.from + shift, now.room) ?? [])
    const more = along.filter((spot) => ![now, ...known].some((other) => isSame(other, spot)) && mayStand(piece, spot))
    return more.length === 0 ? known : [...more, ...known]
  }
  return { displaced, shiftsOf, spotsFor }
}
