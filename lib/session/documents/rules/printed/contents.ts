import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { DocumentInput } from "../../schema"
import type { CardFact } from "../../schema/cards"
import type { PrintedContents } from "../../schema/printed"
import { meetingOf, type Paper, peopleById, seatsOf, seatWords } from "../paper"
import { choicesOf } from "./choices"

type Seats = Extract<PrintedContents, { kind: "seats" }>["seats"]

/** Documents whose listed people are stored. Photo order and read-aloud lists are only working papers. */
const LISTED = ["seat-chart", "index", "table-plan", "sign-in"]

/**
 * The people on a chart, an index or a list of one meeting, with their seats as text. Null for documents whose contents
 * are not stored.
 */
export function seatsOn(paper: Paper, meetingId: string, kind: string, section: string): Seats | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting || !LISTED.includes(kind)) return null
  const people = peopleById(paper)
  const seats = seatsOf(paper, meetingId)
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
  const inSection =
    section === "" || !hall
      ? null
      : new Set(
          hallGeometry(hall.description)
            .seats.filter((seat) => seat.area === section)
            .map((seat) => seat.id),
        )
  const ids =
    kind === "sign-in" ? new Set([...meeting.chair, ...meeting.speak, ...meeting.attend]) : new Set(seats.keys())
  return [...ids].flatMap((id): Seats => {
    const person = people.get(id)
    const seat = seats.get(id)
    if (!person || (inSection && !(seat && inSection.has(seat.seatId)))) return []
    return [[id, person.name, seat ? seatWords(paper, seat) : ""]]
  })
}

/** The contents stored with a print; null when only the version is stored. */
export function contentsOf(
  paper: Paper,
  input: DocumentInput,
  cards: readonly CardFact[],
  removed: readonly string[],
): PrintedContents | null {
  const { kind, part, posts, section, meeting = "" } = input
  if (kind === "name-cards" || kind === "card-changes") {
    // The list of changes counts only when it contains nothing but removals, because then no cards are printed.
    if (kind === "card-changes" && (cards.length > 0 || removed.length === 0)) return null
    const kept = cards.map(({ id, name, post, seatId, seat }) => ({ id, name, post, seatId, seat }))
    const full = kind === "name-cards" && input.only === "all"
    return { kind: "cards", part, posts, cards: kept, full, removed: [...removed], choices: choicesOf(input) }
  }
  const seats = seatsOn(paper, meeting, kind, kind === "seat-chart" ? section : "")
  return seats && { kind: "seats", section: kind === "seat-chart" ? section : "", seats, choices: choicesOf(input) }
}
