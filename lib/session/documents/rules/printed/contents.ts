import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { Recent } from "@/lib/kernel/recent"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { DINNER_KINDS, type DocumentInput, documentInput } from "../../schema"
import type { CardFact } from "../../schema/cards"
import type { PrintedContents } from "../../schema/printed"
import { type Dinner, findDinner, guestHead, tableTitle, withHonorific } from "../dinner/dinner"
import { absencesOf, meetingOf, type Paper, peopleById, seatsOf, seatWords } from "../paper"
import { slipValues } from "../slips"
import { choicesOf } from "./choices"
import {
  cardValues,
  documentDigest,
  hashValues,
  honorificOn,
  marksOn,
  PROGRAMME_KINDS,
  type ProgrammeKind,
  sourceKey,
} from "./values"

type Seats = Extract<PrintedContents, { kind: "seats" }>["seats"]

/** Documents whose listed people are stored. Photo order and read-aloud lists are only working papers. */
const LISTED = ["seat-chart", "index", "table-plan", "sign-in"]

/**
 * What one of a dinner's papers says of each guest. A poster stays right when two guests swap seats at their table, while
 * a floor plan is outdated even by a table that has moved. Table cards have a line for each table instead.
 */
function dinnerLines(
  paper: Paper,
  { tables, meeting }: Dinner,
  kind: string,
  choices: PrintedContents["choices"],
): Seats {
  const people = peopleById(paper)
  const { heading, subtitle } = guestHead(paper, meeting, "table-cards")
  return tables.flatMap((table): Seats => {
    const title = tableTitle(paper, table)
    const guests = table.guests.map(({ id, seat }) => ({ id, seat, name: (id && people.get(id)?.name) || "" }))
    if (kind === "table-cards") {
      const names = choices.guests === "none" ? [] : guests.map(({ name }) => name).sort()
      const listed = choices.guests === "none" ? [] : table.guests
      const shown = listed.map(({ id, name }) => withHonorific(paper, id, name)).sort()
      const values = hashValues(table.id, heading, subtitle, shown)
      return [[table.id, table.label, fingerprint(JSON.stringify([title, names])), values]]
    }
    return guests.flatMap(({ id, name, seat }): Seats => {
      const place = kind === "poster" ? title : [title, seat.x.toFixed(1), seat.y.toFixed(1)].join(" ")
      if (id === null) return []
      const { usesWheelchair } = paper.diners?.get(id) ?? {}
      return [[id, name, place, hashValues(id, honorificOn(paper, id, name), marksOn(paper).get(id), usesWheelchair)]]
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
  const remarks = kind === "sign-in" ? absencesOf(paper, meeting).remarks : null
  return [...ids].flatMap((id): Seats => {
    const person = people.get(id)
    const seat = seats.get(id)
    if (!person || (inSection && !(seat && inSection.has(seat.seatId)))) return []
    return [
      [
        id,
        person.name,
        seat ? seatWords(paper, seat) : "",
        remarks ? hashValues(id, unitAndPost(person), person.duty, remarks.get(id)) : "",
      ],
    ]
  })
}

/** Working out everybody's schedule is slow, and the checks compare the same slips after every edit. */
const slipLines = new Recent<Seats>(4)

/** The contents of a document of the whole event, for all days and people. */
export function wholeContents(paper: Paper, kind: ProgrammeKind | "slips"): PrintedContents {
  const contents = { format: 2, kind: "seats", section: "", choices: {} } as const
  if (kind !== "slips") return { ...contents, seats: [], digest: documentDigest(paper, documentInput.parse({ kind })) }
  const key = sourceKey(paper, { kind })
  const linesOf = (): Seats => Array.from(slipValues(paper), ([id, values]) => [id, "", "", hashValues(id, values)])
  return { ...contents, seats: slipLines.get(key) ?? slipLines.set(key, linesOf()) }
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
    const kept = cards.map((card) => {
      const { group: _, ...named } = card
      return { ...named, values: cardValues(paper, card, input.cards) }
    })
    const full = kind === "name-cards" && input.only === "all"
    return {
      format: 2,
      kind: "cards",
      part,
      posts,
      cards: kept,
      full,
      removed: [...removed],
      choices: choicesOf(input),
    }
  }
  const whole = [...PROGRAMME_KINDS, "slips" as const].find((own) => own === kind)
  if (whole) return wholeContents(paper, whole)
  const choices = choicesOf(input)
  const own = { section: kind === "seat-chart" ? section : "", choices }
  const seats = seatsOn(paper, meeting, kind, own.section, choices)
  if (!seats) return null
  // Table cards are printed again one by one, so their lines decide.
  const again = documentInput.parse({ ...choices, kind, section: own.section, meeting })
  return {
    format: 2,
    kind: "seats",
    ...own,
    seats,
    ...(kind !== "table-cards" && { digest: documentDigest(paper, again) }),
  }
}
