import type { CardFact, CardReason, CardTask, StaleCards } from "../../schema/cards"
import type { PrintedContents, PrintedRecord } from "../../schema/printed"
import type { Paper } from "../paper"
import { cardValues } from "./values"

type PrintedCards = Extract<PrintedContents, { kind: "cards" }>
type CardPrint = PrintedCards & { record: PrintedRecord }
type Held = PrintedCards["cards"][number]

/** By the id of a print, the paper from which it would be printed now. A print without one is compared by names and seats alone. */
export type PresentPapers = ReadonlyMap<string, Paper>

/** For a print that has no record of its meal marks: whether this person has given a dish or a diet since it was made. */
export const mayHaveOldMark = ({ createdAt }: PrintedRecord, id: string, paper?: Paper): boolean =>
  (paper?.diners?.get(id)?.givenAt ?? createdAt) > createdAt

/** The cards of one meeting currently in the hall. A later card of a person replaces the earlier one. */
function heldCards(prints: readonly CardPrint[]): Map<string, Held & { record: PrintedRecord }> {
  const cards = new Map<string, Held & { record: PrintedRecord }>()
  for (const print of prints) {
    if (print.full) for (const [id, { seatId }] of [...cards]) if (inPart(print, seatId)) cards.delete(id)
    for (const id of print.removed) cards.delete(id)
    for (const card of print.cards) cards.set(card.id, { ...card, record: print.record })
  }
  return cards
}

/** The printed cards of one meeting, oldest first. */
const cardPrints = (records: readonly PrintedRecord[]): CardPrint[] =>
  [...records]
    .sort((a, b) => a.createdAt.getTime() - b.createdAt.getTime())
    .flatMap((record) => (record.contents?.kind === "cards" ? [{ ...record.contents, record }] : []))

const inPart = ({ part }: PrintedCards, seatId: string): boolean =>
  part === "all" || (part === "stage") === seatId.startsWith("stage/")

/**
 * Compares the printed cards of one meeting with the plan. Returns cards with a changed
 * printed value, missing cards, and cards of people who no longer sit there. Considers only the parts printed
 * before: if only the stage has cards, none are missing in the hall. `now`: all cards of the meeting in walking order.
 * Without any print, nothing is outdated.
 */
export function staleCards(
  records: readonly PrintedRecord[],
  now: readonly CardFact[],
  papers?: PresentPapers,
): StaleCards {
  const prints = cardPrints(records)
  const printed = heldCards(prints)
  const covered = (seatId: string): boolean => prints.some((print) => print.full && inPart(print, seatId))
  const sitting = new Map(now.filter((card) => covered(card.seatId)).map((card) => [card.id, card]))
  const print = [...sitting.values()].flatMap((card): CardTask[] => {
    const found = printed.get(card.id)
    if (!found) return [{ card, before: null, why: ["new"] }]
    const { record, values: _, ...before } = found
    const why = differences(before, card)
    const paper = papers?.get(record.id)
    if (paper) why.push(...otherDifferences(found, card, paper, why))
    return why.length > 0 ? [{ card, before, why }] : []
  })
  const remove = [...printed.values()]
    .filter((card) => !sitting.has(card.id))
    .map(({ id, name, seat, seatId }) => ({ id, name, seat, seatId }))
  return { print, remove }
}

function differences(before: Held, now: CardFact): CardReason[] {
  const why: CardReason[] = []
  if (before.name !== now.name) why.push("name")
  if (before.seatId !== now.seatId || before.seat !== now.seat) why.push("seat")
  if (before.post !== now.post) why.push("post")
  return why
}

/** `known`: how the card differs otherwise. The small print is for whoever places a card, so one that is only carried keeps it. */
function otherDifferences(
  { values, record }: Held & { record: PrintedRecord },
  card: CardFact,
  paper: Paper,
  known: readonly CardReason[],
): CardReason[] {
  if (!values) return mayHaveOldMark(record, card.id, paper) ? ["meal"] : []
  const { mark, title, edge } = cardValues(paper, card, record.contents?.choices.cards ?? "")
  const why: CardReason[] = []
  if (values.mark !== mark) why.push("meal")
  if (values.title !== title || (values.edge !== edge && known.length === 0)) why.push("details")
  return why
}

/** The choices (size, ground) of the last complete set of cards, so that new cards match. */
export const cardChoices = (records: readonly PrintedRecord[]): Readonly<Record<string, string>> => {
  const { part: _, ...choices } = cardPrints(records)
    .filter((print) => print.full)
    .reduce<Record<string, string>>((_, print) => print.choices, {})
  return choices
}

/** Whether the last cards of a meeting show posts, so that reprints match; null = none printed. */
export const postsPrinted = (records: readonly PrintedRecord[]): PrintedCards["posts"] | null =>
  cardPrints(records).at(-1)?.posts ?? null

/**
 * The changes for the list that accompanies new cards: the outdated cards now, or those before the last print of
 * changed cards.
 */
export function changesToList(
  records: readonly PrintedRecord[],
  now: readonly CardFact[],
  papers?: PresentPapers,
): StaleCards {
  const stale = staleCards(records, now, papers)
  if (stale.print.length + stale.remove.length > 0) return stale
  const last = records
    .filter(({ contents }) => contents?.kind === "cards")
    .reduce<PrintedRecord | null>(
      (newest, print) => (newest && newest.createdAt >= print.createdAt ? newest : print),
      null,
    )
  const changed = last?.contents?.kind === "cards" && !last.contents.full
  return changed
    ? staleCards(
        records.filter((record) => record !== last),
        now,
        papers,
      )
    : stale
}
