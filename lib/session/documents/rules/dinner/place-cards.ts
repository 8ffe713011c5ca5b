import { spacedName } from "@/lib/core/names/rules/normalise"
import type { DocumentInput, SmallCardFormat } from "../../schema"
import type { CardFact } from "../../schema/cards"
import type { PlaceCardsDocument } from "../../schema/dinner"
import { cardFacts } from "../cards/facts"
import { ems, nameLines, POINTS_PER_MM } from "../fit"
import { meetingOf, type Paper, peopleById, shortAddition } from "../paper"
import { findDinner, guestHead, markMeals, sheetOf, withHonorific } from "./dinner"

/** Both leave room for crop marks on A4 and on Letter. */
const CARDS: Record<SmallCardFormat, PlaceCardsDocument["card"]> = {
  tent: { width: 90, height: 41, fold: true, columns: 2, rows: 3 },
  flat: { width: 85, height: 49, fold: false, columns: 2, rows: 5 },
}
/** Millimetres beside the name, and its largest size in points by the number of lines. */
const PADDING = 8
const SIZES = [22, 18, 13]
/** Points. A name that would be smaller on one line is broken. */
const SMALL = 17

function setName(name: string, width: number): { lines: readonly string[]; size: number } {
  // A double surname stays on one line if that costs little. `nameLines` does not break at U+2010.
  const ways = [name.replaceAll("-", "\u2010"), name]
    .flatMap((form) => nameLines(form, "serif", "ordinary"))
    .map((way) => {
      const lines = way.lines.map((line) => line.replaceAll("\u2010", "-"))
      const widest = Math.max(...lines.map((line) => ems(line, "serif")))
      const size = Math.min(SIZES[lines.length - 1] ?? 0, (width * POINTS_PER_MM) / widest)
      return { lines, size: Math.floor(size * 10) / 10 }
    })
  return ways.find(({ size }) => size >= SMALL) ?? ways.reduce((best, way) => (way.size > best.size ? way : best))
}

/** Small place cards, several to a sheet, by table and seat. `facts`: print only these cards. Null when there are none. */
export function placeCardsDocument(
  paper: Paper,
  meetingId: string,
  input: Pick<DocumentInput, "part" | "posts" | "spares"> & { cards: SmallCardFormat },
  facts: readonly CardFact[] | null = cardFacts(paper, meetingId, input),
): PlaceCardsDocument | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting || !facts || facts.length + input.spares === 0) return null
  const people = peopleById(paper)
  const card = CARDS[input.cards]
  const guests = findDinner(paper, meetingId)?.tables.flatMap((table) => table.guests) ?? []
  const places = new Map(guests.map(({ seat }, at) => [seat.id, at]))
  const ordered = facts.toSorted((a, b) => (places.get(a.seatId) ?? 0) - (places.get(b.seatId) ?? 0))
  const { marks, key } = markMeals(
    paper,
    facts.map(({ id }) => id),
  )
  return {
    head: guestHead(paper, meeting, "place-cards"),
    sheet: sheetOf("a4"),
    card,
    cards: [
      ...ordered.map(({ id, name, post, seat }) => ({
        ...setName(
          spacedName(name === people.get(id)?.name ? withHonorific(paper, id, name) : name),
          card.width - 2 * PADDING,
        ),
        post,
        mark: marks.get(id) ?? "",
        seat: [seat, shortAddition(paper, id)].filter(Boolean).join(" · "),
      })),
      ...Array.from({ length: input.spares }, () => ({ lines: [], size: 1, post: "", mark: "", seat: "" })),
    ],
    hint: paper.t(`cards.hint.${input.cards}`),
    key,
  }
}
