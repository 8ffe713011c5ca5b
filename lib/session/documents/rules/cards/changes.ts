import type { CardChangesDocument, CardReason, CardTask, OrderedCard, StaleCards } from "../../schema/cards"
import { headOf, meetingOf, type Paper, peopleById, placeWords, timeWords, toldApart } from "../paper"

/**
 * 换牌单: the cards to change, numbered in walking order, with boxes to tick: cards to remove, to place or to move.
 * Removals come first, so that no seat ever has two cards. Null when there is nothing to change.
 */
export function cardChangesDocument(paper: Paper, meetingId: string, stale: StaleCards): CardChangesDocument | null {
  const meeting = meetingOf(paper, meetingId)
  const { t } = paper
  const { lines, total } = listCardChanges(paper, stale)
  if (!meeting || lines.length === 0) return null
  const subtitle = [timeWords(paper, meeting), placeWords(paper, meeting.roomId)].filter(Boolean).join(" · ")
  return {
    head: headOf(paper, t("title.cardChanges", { meeting: meeting.title }), subtitle),
    columns: {
      number: t("column.number"),
      seat: t("column.seat"),
      name: t("column.name"),
      what: t("cards.what"),
    },
    rows: lines.map(({ id, seat, name, what }, index) => ({
      number: index + 1,
      seat,
      name: id === null ? name : cardName(paper, id, name),
      what,
    })),
    total,
  }
}

/** `stale` with the `ordered` steps, if these lead to the paper's chart. Those of another version would mislead. */
export function withOrderedCards(
  { plan }: Paper,
  meetingId: string,
  stale: StaleCards,
  ordered: readonly OrderedCard[] = [],
): StaleCards {
  const chart = plan.seating.find((other) => other.meetingId === meetingId)
  const wanted = new Map<string | null, string | undefined>(
    chart?.seats.map((seat) => [seat.participationId, seat.seatId]),
  )
  wanted.set(null, chart?.hallId)
  const ends = new Map(ordered.map(({ id, to }) => [id, to]))
  return ends.size > 0 && [...ends].every(([id, to]) => (wanted.get(id) ?? null) === to) ? { ...stale, ordered } : stale
}

/**
 * The lines of the list of changes. A card that a task moves may no longer stand where it was printed for, so the task's steps
 * replace what the prints say of its seat.
 */
export function listCardChanges(
  { t }: Pick<Paper, "t">,
  { print, remove, ordered = [] }: StaleCards,
): { lines: OrderedCard[]; total: string } {
  const ids = new Set(ordered.map(({ id }) => id))
  const isNewHall = ids.has(null)
  const removed = remove
    .filter(({ id }) => !isNewHall && !ids.has(id))
    .map(({ id, seat, name }) => ({ id, to: null, seat, name, what: t("cards.remove") }))
  const placed = print.flatMap((task) => {
    const { id, seatId, seat, name } = task.card
    const covered: CardReason[] = ids.has(id) ? ["seat", "new"] : isNewHall ? ["seat"] : []
    const why = task.why.filter((reason) => !covered.includes(reason))
    return why.length > 0 ? [{ id, to: seatId, seat, name, what: taskWords({ t }, { ...task, why }) }] : []
  })
  const lines = [...removed, ...ordered, ...placed]
  const ends = [...new Map(lines.map(({ id, to }) => [id, to])).values()]
  const taken = ends.filter((to) => to === null).length
  return { lines, total: isNewHall ? "" : t("cards.total", { print: ends.length - taken, remove: taken }) }
}

/** The name on a card, told apart from namesakes unless the person has left the plan or has another name by now. */
export const cardName = (paper: Paper, id: string, name: string): string =>
  peopleById(paper).get(id)?.name === name ? toldApart(paper, id) : name

/** What to do with one card and why: "新放", "从3排5座移来；姓名原为“王伟”". */
export function taskWords({ t }: Pick<Paper, "t">, { before, why }: CardTask): string {
  const say: Record<CardReason, () => string> = {
    new: () => t("cards.why.new"),
    name: () => t("cards.why.name", { before: before?.name ?? "" }),
    seat: () => t("cards.why.seat", { before: before?.seat ?? "" }),
    meal: () => t("cards.why.meal"),
    details: () => t("cards.why.details"),
    post: () => t("cards.why.post"),
  }
  return why.map((reason) => say[reason]()).join(t("cards.and"))
}
