import { fingerprint } from "@/lib/kernel/fingerprint"
import { isSame } from "@/lib/kernel/same"
import type { StaleCards } from "../../schema/cards"
import type { PrintedRecord, StaleSheet } from "../../schema/printed"
import { cardFacts } from "../cards/facts"
import type { Paper } from "../paper"
import { seatsOn } from "./contents"
import { type PresentPapers, postsPrinted, staleCards } from "./stale-cards"
import { differingLines, staleSheets } from "./stale-sheets"

/**
 * All prints of one meeting that no longer match the plan. The plan must be in the office's language, because
 * the contents of prints are stored in it. `records`: the prints of this meeting.
 */
export function staleOf(
  paper: Paper,
  meetingId: string,
  records: readonly PrintedRecord[],
  papers?: PresentPapers,
): { cards: StaleCards; sheets: StaleSheet[] } {
  const posts = postsPrinted(records)
  const cards = posts === null ? null : cardFacts(paper, meetingId, { part: "all", posts })
  return {
    cards: staleCards(records, cards ?? [], papers),
    sheets: staleSheets(
      records,
      ({ id, kind }, { section, choices }) => seatsOn(papers?.get(id) ?? paper, meetingId, kind, section, choices),
      papers,
    ),
  }
}

/** The ids of the tables whose cards are missing or differ from the newest print with these choices. `records`: newest first. */
export function changedTables(
  paper: Paper,
  meetingId: string,
  choices: Readonly<Record<string, string>>,
  records: readonly PrintedRecord[],
): Set<string> {
  const last = records.find(
    ({ kind, contents }) => kind === "table-cards" && isSame(contents?.choices, choices),
  )?.contents
  const now = seatsOn(paper, meetingId, "table-cards", "", choices) ?? []
  return new Set(differingLines(last?.kind === "seats" ? last.seats : [], now).map(([id]) => id))
}

/** How many cards and sheets are outdated, with a mark for each that tells it from any other mistake. */
export const staleCounts = ({ cards, sheets }: ReturnType<typeof staleOf>) => ({
  cards: cards.print.length + cards.remove.length,
  sheets: sheets.length,
  marks: [
    ...cards.print.map(({ card, before }) => [
      card.id,
      card.name,
      card.post,
      card.seatId,
      before?.name,
      before?.seatId,
    ]),
    ...cards.remove.map(({ id, seatId }) => [id, seatId]),
    ...sheets.map(({ print, people, names }) => [print.id, people, names]),
  ].map((facts) => fingerprint(JSON.stringify(facts))),
})
