import { withOrderedCards } from "../rules/cards/changes"
import { cardFacts } from "../rules/cards/facts"
import type { Paper } from "../rules/paper"
import { choicesOf } from "../rules/printed/choices"
import { changedTables } from "../rules/printed/stale"
import { changesToList, postsPrinted, staleCards } from "../rules/printed/stale-cards"
import { translateCards } from "../rules/printed/worded"
import type { DocumentInput } from "../schema"
import type { CardFact, LoadOrderedCards, StaleCards } from "../schema/cards"
import { type LoadPaper, loadPapersOf } from "./present-values"
import { printedRecords } from "./prints"
import { staleWhole } from "./stale-whole"

/** The people whose slips, or the tables whose cards, are outdated. Undefined for other documents. */
export async function loadChangedParts(kept: Paper, asked: DocumentInput): Promise<ReadonlySet<string> | undefined> {
  const eventId = kept.plan.event.id
  const { kind, meeting = "" } = asked
  if (kind === "table-cards")
    return changedTables(kept, meeting, choicesOf(asked), await printedRecords(eventId, meeting))
  return kind === "slips" && !kept.release ? (await staleWhole(eventId)).slips : undefined
}

export type Cards = { ask: DocumentInput; stale: StaleCards | undefined; facts: readonly CardFact[] }

/**
 * The cards to print, and which printed ones are outdated. Changed cards use the same choice of posts as the first
 * ones. Stored contents are in the office's language, printed text is in the reader's.
 */
export async function cardsToPrint(
  paper: Paper,
  kept: Paper,
  loadPaper: LoadPaper,
  asked: DocumentInput,
  loadOrdered?: LoadOrderedCards,
): Promise<Cards> {
  if (asked.kind !== "name-cards" && asked.kind !== "card-changes") return { ask: asked, stale: undefined, facts: [] }
  const meetingId = asked.meeting ?? ""
  if (asked.kind === "name-cards" && asked.only === "all")
    return { ask: asked, stale: undefined, facts: cardFacts(kept, meetingId, asked) ?? [] }
  const records = await printedRecords(paper.plan.event.id, meetingId)
  const ask = { ...asked, posts: postsPrinted(records) ?? asked.posts }
  const all = { part: "all", posts: ask.posts } as const
  const now = cardFacts(kept, meetingId, all) ?? []
  const cardPrints = records.filter(({ contents }) => contents?.kind === "cards")
  const papers = await loadPapersOf(loadPaper, cardPrints)
  const found = (ask.kind === "card-changes" ? changesToList : staleCards)(records, now, papers)
  const ordered = ask.kind === "card-changes" ? await loadOrdered?.(paper.plan.event.id, meetingId, paper.locale) : []
  const stale = withOrderedCards(paper, meetingId, translateCards(kept, paper, meetingId, found), ordered)
  return { ask, stale, facts: found.print.map((task) => task.card) }
}
