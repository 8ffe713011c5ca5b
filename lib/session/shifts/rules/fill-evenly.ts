import type { Board, Helper, Turn } from "./fill-board"
import { countTries, fits, give, minutesOf } from "./fill-board"
import { levelOut, squareGrowth } from "./turns"

const growth = ({ minutes }: Helper, gets?: Turn, gives?: Turn): number =>
  squareGrowth(minutes, minutesOf(gets) - minutesOf(gives))

export function evenOut(board: Board): void {
  const filled = { ...board, turns: board.turns.filter(({ keeper }) => keeper) }
  levelOut({ fits, growth, give }, filled, countTries(filled, 100))
}
