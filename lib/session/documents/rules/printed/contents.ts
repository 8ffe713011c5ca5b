import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { DINNER_KINDS, type DocumentInput } from "../../schema"
import type { CardFact } from "../../schema/cards"
import type { PrintedContents } from "../../schema/printed"
import { type Dinner, findDinner, tableTitle } from "../dinner/dinner"
import { meetingOf, type Paper, peopleById, seatsOf, seatWords } from "../paper"
import { choicesOf } from "./choices"

type Seats = Extract<PrintedContents, { kind: "seats" }>["seats"]

/** Documents whose listed people are stored. Photo order and read-aloud lists are only working papers. */
const LISTED = ["seat-chart", "index", "table-plan", "sign-in"]

/**
 * What one of a dinner's papers says of each guest. A poster stays right when two guests swap seats at their table, while
 * a floor plan is outdated even by a table that has moved. Table cards have a line for each table instead.
 */
function dinnerLines(paper: Paper, { tables }: Dinner, kind: string, choices: PrintedContents["choices"]): Seats {
  const people = peopleById(paper)
  return tables.flatMap((table): Seats => {
    const title = tableTitle(paper, table)
    const guests = table.guests.map(({ id, seat }) => ({ id, seat, name: (id && people.get(id)?.name) || "" }))
    if (kind === "table-cards") {
      const names = choices.guests === "none" ? [] : guests.map(({ name }) => name).sort()
      return [[table.id, table.label, fingerprint(JSON.stringify([title, names]))]]
    }
    return guests.flatMap(({ id, name, seat }): Seats => {
      const place = kind === "poster" ? title : [title, seat.x.toFixed(1), seat.y.toFixed(1)].join(" ")
      return id === null ? [] : [[id, name, place]]
    })
  })
}

/**
 * The people on a chart, an index or a list of one meeting, with their seats as text. Null for documents whose contents
 * are not stored.
 */
export function seatsOn(
  paper: Paper,
  meetingId: string,
  kind: string,
  section: string,
  choices: PrintedContents["choices"],
): Seats | null {
  if (DINNER_KINDS.some((own) => own === kind)) {
    const dinner = findDinner(paper, meetingId)
    return dinner && dinnerLines(paper, dinner, kind, choices)
  }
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
  const seats = seatsOn(paper, meeting, kind, kind === "seat-chart" ? section : "", choicesOf(input))
  return seats && { kind: "seats", section: kind === "seat-chart" ? section : "", seats, choices: choicesOf(input) }
}
