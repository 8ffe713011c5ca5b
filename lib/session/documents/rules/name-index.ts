import { isHan } from "@/lib/core/names/rules/han"
import { pinyinFull } from "@/lib/core/names/rules/search-key"
import { namesBeside } from "@/lib/core/people/rules/display-names"
import { firstStrokes, spellingOf, strokeOrder } from "@/lib/core/people/rules/name-order"
import type { Participant } from "@/lib/core/people/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { wayTo } from "@/lib/core/venues/rules/seat-name"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { DocumentInput } from "../schema"
import type { IndexDocument } from "../schema/lists"
import { ems, isSetAsLatin, nameLines, POINTS_PER_MM } from "./fit"
import { type IndexLayout, indexLayout, indexPages } from "./index-pages"
import { areMostlyLatin, indexLetter } from "./latin-names"
import {
  groupWords,
  headOf,
  isPlainAttendee,
  meetingOf,
  type Paper,
  peopleById,
  placeWords,
  seatsOf,
  seatWords,
  timeWords,
} from "./paper"

type Group = { title: string; entries: IndexDocument["groups"][number]["entries"][number][] }

/**
 * 姓名→座位, for the entrance: by strokes, grouped by the stroke count of the surname, or by pinyin, grouped by letter.
 * Each entry has the nearest door and the side of the hall. People with the same name get an addition. Null without
 * seats.
 */
export function indexDocument(
  paper: Paper,
  meetingId: string,
  order: DocumentInput["order"] = "strokes",
  size: DocumentInput["size"] = "a4",
): IndexDocument | null {
  const meeting = meetingOf(paper, meetingId)
  const seats = seatsOf(paper, meetingId)
  if (!meeting || seats.size === 0) return null
  const people = peopleById(paper)
  const seated = [...seats.keys()].flatMap((id) => people.get(id) ?? [])
  const isLatin = areMostlyLatin(paper.plan.people, paper.assembly)
  const { sorted, titleOf } = orderForIndex(paper, seated, order)
  const names = namesBeside(sorted, (person) => groupWords(paper, person), paper.assembly)
  const layout = indexLayout(size, Math.max(...[...seats.values()].map((seat) => ems(seatWords(paper, seat)))), isLatin)
  const ways = waysOf(paper, meetingId)
  const groups: Group[] = []
  for (const person of sorted) {
    const title = titleOf(person)
    const seat = seats.get(person.id)
    if (!seat) continue
    if (groups.at(-1)?.title !== title) groups.push({ title, entries: [] })
    const place = seatWords(paper, seat)
    const way = ways.get(seat.seatId) ?? ""
    const addition = (names.get(person.id) ?? "").slice(person.name.length)
    const room = layout.width * POINTS_PER_MM - (ems(way) + 1) * layout.small
    groups.at(-1)?.entries.push({
      name: person.name,
      ...besideSeat(person.name, place, layout),
      ...fitNote(
        isPlainAttendee(paper, person) ? addition.trim() : groupWords(paper, person) + addition,
        room,
        layout.small,
      ),
      seat: place,
      way,
    })
  }
  const subtitle = [timeWords(paper, meeting), placeWords(paper, meeting.roomId)].filter(Boolean).join(" · ")
  const title = paper.t(isLatin ? "title.indexSurname" : order === "pinyin" ? "title.indexPinyin" : "title.index", {
    meeting: meeting.title,
  })
  return {
    head: headOf(paper, title, subtitle),
    groups,
    paper: size,
    layout,
    pages: indexPages(groups, layout, (heading) => paper.t("index.continued", { heading })),
  }
}

/** A name that would be smaller than this part of the usual size takes two lines. */
const SMALL_NAME = 0.75
/** Points. */
const SMALLEST_NOTE = 5

/** The name in the space that the seat leaves, in one line or two, broken between its parts only. */
function besideSeat(name: string, seat: string, { width, size }: IndexLayout): { lines: string[]; size: number } {
  const room = width * POINTS_PER_MM - (ems(seat) + 0.6) * size
  const ways = nameLines(name)
    .slice(0, 2)
    .map(({ lines, width: wide }) => ({ lines: [...lines], size: Math.floor(Math.min(size, room / wide) * 10) / 10 }))
  return ways.find((way) => way.size >= size * SMALL_NAME) ?? ways.at(-1) ?? { lines: [name], size }
}

/** A long note is smaller; beyond that it is cut. */
function fitNote(note: string, width: number, usual: number): { note: string; noteSize: number } {
  const noteSize = Math.floor(Math.min(usual, width / ems(note)) * 10) / 10
  if (noteSize >= SMALLEST_NOTE) return { note, noteSize }
  const characters = [...note]
  const room = width / SMALLEST_NOTE - 1
  while (characters.length > 1 && ems(characters.join("")) > room) characters.pop()
  return { note: `${characters.join("")}…`, noteSize: SMALLEST_NOTE }
}

type Ordered = { sorted: Participant[]; titleOf: (person: Participant) => string }

/** People in the order in which they are looked up, and the letter or stroke count under which each stands. */
export function orderForIndex(paper: Paper, people: readonly Participant[], order: DocumentInput["order"]): Ordered {
  if (areMostlyLatin(paper.plan.people, paper.assembly)) return bySurname(paper, people)
  return order === "pinyin" ? byPinyin(paper, people) : byStrokes(paper, people)
}

function bySurname(paper: Paper, people: readonly Participant[]): Ordered {
  const { sorted, titleOf } = byStrokes(paper, people)
  const letterOf = (person: Participant): string => {
    const spelling = spellingOf(person, paper.plan.event.settings)
    return isSetAsLatin(spelling, paper.assembly) ? indexLetter(spelling) : titleOf(person)
  }
  return { sorted, titleOf: letterOf }
}

function byStrokes({ plan, t }: Paper, people: readonly Participant[]): Ordered {
  const customs = plan.event.settings
  const titleOf = (person: Participant): string => {
    const { first, strokes } = firstStrokes(person, customs)
    if (!isHan(first)) return t("index.letters")
    return strokes > 0 ? t("index.strokes", { count: strokes }) : t("index.unknown")
  }
  return { sorted: strokeOrder(people, customs), titleOf }
}

/** Sorts by the reading of the surname, then by strokes. Names in other scripts come last. */
function byPinyin(paper: Paper, people: readonly Participant[]): Ordered {
  const { sorted: strokes } = byStrokes(paper, people)
  const spelled = new Map(strokes.map((person) => [person.id, pinyinFull(person.name)[0] ?? ""]))
  const spelling = (person: Participant): string => spelled.get(person.id) ?? ""
  const letterOf = (person: Participant): string => {
    const first = spelling(person).charAt(0).toUpperCase()
    return /^[A-Z]$/.test(first) ? first : paper.t("index.letters")
  }
  const lettered = (person: Participant): number => Number(!/^[a-z]/i.test(spelling(person)))
  const sorted = strokes
    .map((person, index) => ({ person, index, key: spelling(person).toLowerCase() }))
    .sort(
      (a, b) =>
        lettered(a.person) - lettered(b.person) || (a.key < b.key ? -1 : a.key > b.key ? 1 : 0) || a.index - b.index,
    )
    .map(({ person }) => person)
  return { sorted, titleOf: letterOf }
}

/** "东门进，左侧" by seat id: the nearest door, and the side when facing the stage. Empty for seats on the stage. */
function waysOf({ plan, t }: Paper, meetingId: string): Map<string, string> {
  const seating = plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(plan, seating)
  if (!seating || !hall) return new Map()
  const geometry = hallGeometry(hall.description)
  const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
  return new Map(
    seating.seats.flatMap(({ seatId }): [string, string][] => {
      const seat = seatOf.get(seatId)
      if (!seat || seat.area === "stage") return []
      const { door, side } = wayTo(seat, geometry)
      const words = [door ? t("index.door", { door }) : "", seat.table === undefined ? t(`index.side.${side}`) : ""]
      return [[seatId, words.filter(Boolean).join(t("comma"))]]
    }),
  )
}
