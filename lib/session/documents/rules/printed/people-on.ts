import type { DocumentInput } from "../../schema"
import type { StaleCards } from "../../schema/cards"
import { cardFacts } from "../cards/facts"
import { findDinner } from "../dinner/dinner"
import { meetingOf, type Paper, seatsOf } from "../paper"
import { sessionsWithLists } from "../programme/session-lists"

/**
 * Ids of the people a document names, for the audit log. `stale`: the cards that are outdated. `only`: the people whose
 * slips, or the tables whose cards, are printed; undefined = all.
 */
export function peopleOn(
  paper: Paper,
  input: DocumentInput,
  stale?: StaleCards,
  only?: ReadonlySet<string>,
): readonly string[] {
  const { plan } = paper
  const meeting = meetingOf(paper, input.meeting ?? "")
  switch (input.kind) {
    case "slips":
      return plan.people.map(({ id }) => id).filter((id) => only?.has(id) ?? true)
    case "session-lists":
      return [
        ...new Set(
          sessionsWithLists(paper, input.day).flatMap(({ chair, speak, attend }) => [...chair, ...speak, ...attend]),
        ),
      ]
    case "schedule":
    case "programme-grid":
    case "room-signs":
      return [...new Set(plan.meetings.flatMap(({ chair, speak }) => [...chair, ...speak]))]
    case "schedule-picture":
      return []
    case "table-cards": {
      const tables = input.guests === "listed" ? (findDinner(paper, input.meeting ?? "")?.tables ?? []) : []
      const guests = tables.filter(({ id }) => only?.has(id) ?? true).flatMap((table) => table.guests)
      return guests.map(({ id }) => id).filter((id) => id !== null)
    }
    case "sign-in":
    case "photo":
      return meeting ? [...new Set([...meeting.chair, ...meeting.speak, ...meeting.attend])] : []
    case "card-changes":
      return [
        ...new Set([
          ...(stale?.print.map(({ card }) => card.id) ?? []),
          ...(stale?.remove.map(({ id }) => id) ?? []),
          ...(stale?.ordered?.flatMap(({ id }) => id ?? []) ?? []),
        ]),
      ]
    case "name-cards":
      return input.only === "changed"
        ? (stale?.print.map(({ card }) => card.id) ?? [])
        : (cardFacts(paper, input.meeting ?? "", input)?.map(({ id }) => id) ?? [])
    default:
      return [...seatsOf(paper, input.meeting ?? "").keys()]
  }
}
