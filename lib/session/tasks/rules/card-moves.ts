/** `card`: see `cardKey`. `from` and `to` are seat ids, which are equal for a card that is only printed again. */
export type TaskCardMove = { card: string; from: string | null; to: string | null }

/** `isUntouched`: nobody has accepted the task or carried it out. */
export type CardTaskHistory = { id: string; isUntouched: boolean; moves: readonly TaskCardMove[] }

export const cardKey = (meetingId: string, participationId: string): string => `${meetingId} ${participationId}`

/** Whether the cards of `moves` still stand on the `wanted` seats, because nobody has moved them. `history`: oldest first. */
export function areCardsInPlace(
  moves: readonly TaskCardMove[],
  history: readonly CardTaskHistory[],
  wanted: ReadonlyMap<string, string | null>,
): boolean {
  const pending = new Map<string, TaskCardMove>()
  for (const task of history) {
    for (const move of task.moves) {
      const earlier = pending.get(move.card)
      if (task.isUntouched)
        pending.set(move.card, earlier && earlier.to === move.from ? { ...earlier, to: move.to } : move)
      else pending.delete(move.card)
    }
  }
  return (
    moves.length > 0 &&
    moves.every(({ card, from, to }) => from !== to && pending.get(card)?.from === (wanted.get(card) ?? null))
  )
}
