import type { CardChangesDocument, CardReason, CardTask, StaleCards } from "../../schema/cards"
import { headOf, meetingOf, type Paper, peopleById, placeWords, timeWords, toldApart } from "../paper"

/**
 * 换牌单: the cards to change, numbered in walking order, with boxes to tick: cards to remove, to place or to move.
 * Removals come first, so that no seat ever has two cards. Null when there is nothing to change.
 */
export function cardChangesDocument(paper: Paper, meetingId: string, stale: StaleCards): CardChangesDocument | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting || stale.print.length + stale.remove.length === 0) return null
  const { t } = paper
  const lines = [
    ...stale.remove.map(({ id, seat, name }) => ({ seat, name: cardName(paper, id, name), what: t("cards.remove") })),
    ...stale.print.map((task) => ({
      seat: task.card.seat,
      name: cardName(paper, task.card.id, task.card.name),
      what: taskWords(paper, task),
    })),
  ]
  const subtitle = [timeWords(paper, meeting), placeWords(paper, meeting.roomId)].filter(Boolean).join(" · ")
  return {
    head: headOf(paper, t("title.cardChanges", { meeting: meeting.title }), subtitle),
    columns: {
      number: t("column.number"),
      seat: t("column.seat"),
      name: t("column.name"),
      what: t("cards.what"),
    },
    rows: lines.map((line, index) => ({ number: index + 1, ...line })),
    total: t("cards.total", { print: stale.print.length, remove: stale.remove.length }),
  }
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
    post: () => t("cards.why.post"),
  }
  return why.map((reason) => say[reason]()).join(t("cards.and"))
}
