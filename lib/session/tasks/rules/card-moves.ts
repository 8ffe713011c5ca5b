import { groupedBy } from "@/lib/kernel/grouped"

/**
 * `card`: see `cardKey`. `from` and `to` are seat ids, which are equal for a card that is only printed again.
 * `part`: the number of the list in which the move reached the owner. From then on it may have been carried out.
 * `isUnpublished`: its change waits for a version, and so does the message about it.
 */
export type TaskCardMove = { card: string; from: string | null; to: string | null; part?: number; isUnpublished?: true }

/** `isUntouched`: none of its moves has reached an owner. */
export type CardTaskHistory = { id: string; isUntouched: boolean; moves: readonly TaskCardMove[] }

export const cardKey = (meetingId: string, participationId: string): string => `${meetingId} ${participationId}`

export const meetingOfCard = (card: string): string => card.slice(0, card.indexOf(" "))

/** Stands for the person in the step that lays all cards of a meeting in its new hall. Its `from` and `to` are hall ids. */
export const ALL_CARDS = "*"

export const isHallChange = ({ card }: Pick<TaskCardMove, "card">): boolean => card.endsWith(` ${ALL_CARDS}`)

const findNewHalls = (steps: readonly TaskCardMove[]): Set<string> =>
  new Set(steps.filter(isHallChange).map(({ card }) => meetingOfCard(card)))

/** A task's steps with the `added` ones. A new hall ends the published steps of its meeting. */
export function withAddedSteps(steps: readonly TaskCardMove[], added: readonly TaskCardMove[]): TaskCardMove[] {
  const ended = findNewHalls(added)
  return [...steps.filter((step) => step.isUnpublished || !ended.has(meetingOfCard(step.card))), ...added]
}

/** Whoever lays all cards by the present chart needs no step for a single card. */
function withoutCoveredSteps(steps: readonly TaskCardMove[]): TaskCardMove[] {
  const covered = findNewHalls(steps)
  return steps.filter((step) => isHallChange(step) || !covered.has(meetingOfCard(step.card)))
}

const isReprint = ({ from, to }: TaskCardMove): boolean => from === to

export const isAcceptedMove = ({ part }: TaskCardMove): boolean => part !== undefined

export const isPublishedMove = ({ isUnpublished }: TaskCardMove): boolean => !isUnpublished

/** A task's steps once its published ones have reached its owner. */
export function asAcceptedSteps(steps: readonly TaskCardMove[]): TaskCardMove[] {
  const next = steps.reduce((last, { part = 0 }) => Math.max(last, part), 0) + 1
  return steps.map((step) => (step.isUnpublished ? step : { ...step, part: step.part ?? next }))
}

/** A task's steps once a version is out: each card's count as published up to the one that ends on its `publishedSeat`. */
export function asPublishedSteps(
  steps: readonly TaskCardMove[],
  publishedSeat: (card: string) => string | null,
): TaskCardMove[] {
  const lastPublished = new Map<string, number>()
  for (const [at, { card, to }] of steps.entries()) if (to === publishedSeat(card)) lastPublished.set(card, at)
  return steps.map((step, at) => {
    const { isUnpublished: _, ...published } = step
    return at <= (lastPublished.get(step.card) ?? -1) ? published : step
  })
}

/** What is left of several changes: within each part, a card goes from where it stands to its last seat, and is printed again once at most. */
export const netCardMoves = (steps: readonly TaskCardMove[]): TaskCardMove[] =>
  [
    ...groupedBy(
      withoutCoveredSteps(steps),
      ({ card, part, isUnpublished }) => `${card} ${part} ${isUnpublished}`,
    ).values(),
  ].flatMap((own) => {
    const [first] = own
    if (!first) return []
    const { from } = first
    const to = own.at(-1)?.to ?? null
    const needsReprint = from !== null && to !== null && own.some(isReprint)
    return [...(from === to ? [] : [{ ...first, to }]), ...(needsReprint ? [{ ...first, from: to, to }] : [])]
  })

/** A task's steps once one of its changes is undone. `back`: the way back. A reprint has no way back, so it is struck out unless it was accepted. */
export function withUndoneSteps(steps: readonly TaskCardMove[], back: readonly TaskCardMove[]): TaskCardMove[] {
  const result = [...steps]
  for (const move of back) {
    const at = isReprint(move) ? result.findLastIndex((step) => step.card === move.card && isReprint(step)) : -1
    if (at < 0 || isAcceptedMove(result[at] ?? move)) result.push(move)
    else result.splice(at, 1)
  }
  return result
}

/** A task's steps when somebody else makes the `moves` at once. Only the cards that its owner may have moved stay on its list. */
export function withDeclinedSteps(steps: readonly TaskCardMove[], moves: readonly TaskCardMove[]): TaskCardMove[] {
  const accepted = new Set(steps.filter(isAcceptedMove).map(({ card }) => card))
  return [...steps, ...moves].filter(({ card }) => accepted.has(card) || !moves.some((move) => move.card === card))
}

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
