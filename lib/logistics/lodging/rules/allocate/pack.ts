import { type Board, remember, type Sleeper, type Spot } from "./board"
import type { Draw } from "./floors"
import { chooseAround, chooseRoom, oneOf, refill } from "./refill"

/**
 * The search goes through these stages until one lodges somebody more. `lean`: 1 leaves short stays waiting, which fit more easily, and
 * -1 long ones, which frees more beds. `moves`: how many more may be out of their rooms meanwhile.
 */
const STAGES = [
  { lean: 0, moves: 1, heat: 0.3 },
  { lean: 1, moves: 3, heat: 0.5 },
  { lean: -1, moves: 6, heat: 0.5 },
  { lean: 1, moves: Number.POSITIVE_INFINITY, heat: 1 },
  { lean: 0, moves: Number.POSITIVE_INFINITY, heat: 4 },
] as const

const nightsWaiting = (guests: readonly Sleeper[]): number => guests.reduce((sum, { from, to }) => sum + to - from, 0)

function step(board: Board, draw: Draw): () => void {
  const waiting: Sleeper[] = []
  for (let count = 1 + Math.floor(draw() * 5); count > 0; count--) {
    const guest = oneOf(board.waiting, draw)
    if (guest && !waiting.includes(guest)) waiting.push(guest)
  }
  const rooms: Spot[] = []
  const [guest] = waiting
  if (guest) {
    const stepFree = guest.stepFree && draw() < 0.8
    if (stepFree || draw() < 0.5) chooseRoom(board.rooms, rooms, draw, (room) => room.stepFree || !stepFree)
    chooseAround(board, guest, rooms, 4, draw)
  }
  return refill(board, rooms, waiting, true, draw)
}

/** Lodges as many as it can, whatever becomes of floors. It ends when only `fewest` wait, or when `patience` work has brought nothing. */
export function pack(board: Board, fewest: number, patience: number, draw: Draw): void {
  let best = { leftOut: board.leftOut, moved: board.moved, waiting: board.waiting.length, at: board.work }
  let restore = remember(board, board.guests)
  while (best.waiting > fewest) {
    const stage = STAGES[Math.floor(((board.work - best.at) / patience) * STAGES.length)]
    if (!stage) break
    const strain = (): number => board.blocked + (stage.lean && 2 * stage.lean * nightsWaiting(board.waiting))
    const before = { leftOut: board.leftOut, strain: strain() }
    const takeBack = step(board, draw)
    if (board.leftOut < best.leftOut) {
      best = { leftOut: board.leftOut, moved: board.moved, waiting: board.waiting.length, at: board.work }
      restore = remember(board, board.guests)
    } else if (
      board.leftOut > before.leftOut ||
      board.moved > best.moved + stage.moves ||
      strain() - before.strain > -stage.heat * Math.log(draw())
    )
      takeBack()
  }
  restore()
}
