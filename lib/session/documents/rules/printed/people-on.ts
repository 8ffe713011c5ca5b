import type { DocumentAsk } from "../../schema"
import type { StaleCards } from "../../schema/cards"
import { cardFacts } from "../cards/facts"
import { meetingOf, type Paper, seatsOf } from "../paper"

/**
 * Ids of the people a document names, for the audit log. `stale`: the cards that are outdated. `slips`: whose slips are
 * printed; undefined = everybody's.
 */
export function peopleOn(
  paper: Paper,
  ask: DocumentAsk,
  stale?: StaleCards,
  slips?: ReadonlySet<string>,
): readonly string[] {
  const { plan } = paper
  const meeting = meetingOf(paper, ask.meeting ?? "")
  switch (ask.kind) {
    case "slips":
      return plan.people.map(({ id }) => id).filter((id) => slips?.has(id) ?? true)
    case "schedule":
      return [...new Set(plan.meetings.flatMap(({ chair, speak }) => [...chair, ...speak]))]
    case "sign-in":
    case "photo":
      return meeting ? [...new Set([...meeting.chair, ...meeting.speak, ...meeting.attend])] : []
    case "card-changes":
      return [
        ...new Set([...(stale?.print.map(({ card }) => card.id) ?? []), ...(stale?.remove.map(({ id }) => id) ?? [])]),
      ]
    case "name-cards":
      return ask.only === "changed"
        ? (stale?.print.map(({ card }) => card.id) ?? [])
        : (cardFacts(paper, ask.meeting ?? "", ask)?.map(({ id }) => id) ?? [])
    default:
      return [...seatsOf(paper, ask.meeting ?? "").keys()]
  }
}
