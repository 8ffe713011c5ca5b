import { spacedName } from "@/lib/core/names/rules/normalise"
import { displayNames, shortAdditions } from "@/lib/core/people/rules/display-names"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import type { Participant } from "@/lib/core/people/schema"
import { paperSheet } from "@/lib/kernel/paper-size"
import { photoOrder } from "@/lib/seating/rules/orders/rows"
import type { PhotoDocument } from "../schema/lists"
import { ems, nameLines, POINTS_PER_MM } from "./fit"
import { absencesOf, headOf, meetingOf, type Paper, peopleById, placeWords, timeWords } from "./paper"

/** Up to this many people stand in one row; more are arranged in rows of about PER_ROW. */
const ONE_ROW = 12
const PER_ROW = 24
/** Millimetres between the margins, and around each name. */
const drawingArea = (): { width: number; height: number } => ({
  width: paperSheet("a3").long - 30,
  height: paperSheet("a3").short - 85,
})
const FRAME = 2.6
/** Where the number of a row stands: the millimetres and the lines of text it adds to the row's height, and its width. */
const LABELS = {
  below: { height: 6, lines: 2.2, width: 0 },
  beside: { height: 3, lines: 1.1, width: 32 },
} as const
/** The text below: size in points, millimetres of a line, and the most lines that stand below the photo. */
const LEFT = { size: 9, line: 4.6, most: 20 }
/** The size of the rank and of what tells namesakes apart, as a share of the name's (templates/photo.typ). */
const BELOW_NAME = 0.55
const LARGEST = 30
/** Below this size in points a row takes several lines, in which the names have the second size. */
const SMALLEST = 6
const IN_LINES = 10
const UNRANKED = Number.MAX_SAFE_INTEGER

/** The participants by rank, then those without a rank in the event's order of names. */
function inPrecedence(paper: Paper, ids: Iterable<string>): Participant[] {
  const people = peopleById(paper)
  const named = nameOrder(
    [...new Set(ids)].flatMap((id) => people.get(id) ?? []),
    paper.plan.event.settings,
  )
  return named
    .map((person, index) => ({ person, index }))
    .sort((a, b) => (a.person.rank ?? UNRANKED) - (b.person.rank ?? UNRANKED) || a.index - b.index)
    .map(({ person }) => person)
}

type Broken = { text: string; width: number; lines: number }
const NOBODY: Broken = { text: "", width: 0, lines: 1 }

/** A name in the lines that take the least width: up to four characters in one, others in two or three. */
function narrowest(name: string): Broken {
  const ways = nameLines(name)
  const way = ways.reduce((best, candidate) => (best.width > 4 && candidate.width < best.width ? candidate : best))
  return { text: way.lines.join("\n"), width: way.width, lines: way.lines.length }
}

/** The largest size in points in which every row is one line and all rows stand on the sheet. */
function largestSize(rows: readonly (readonly Broken[])[], height: number, label: keyof typeof LABELS): number {
  const own = LABELS[label]
  const wide = rows.map((row) => {
    const widths = row.reduce((sum, { width }) => sum + width, 0)
    return (drawingArea().width - own.width - row.length * FRAME) / widths
  })
  const tall = rows.reduce((sum, row) => sum + Math.max(...row.map(({ lines }) => lines)) * 1.1 + own.lines, 0)
  const high = (height - rows.length * own.height) / tall
  return Math.floor(Math.min(LARGEST, Math.min(high, ...wide) * POINTS_PER_MM) * 10) / 10
}

/**
 * 合影排位表: the rows of the group photo. The first person stands in the centre of the front row, no. 2 at their left
 * hand. `rows`: the number of rows; 0 = automatic. Null when nobody takes part.
 */
export function photoDocument(paper: Paper, meetingId: string, rows: number): PhotoDocument | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting) return null
  const { away } = absencesOf(paper, meeting)
  const people = inPrecedence(
    paper,
    [...meeting.chair, ...meeting.attend].filter((id) => !away.has(id)),
  )
  if (people.length === 0) return null
  const { t, plan } = paper
  const wanted = rows > 0 ? rows : people.length <= ONE_ROW ? 1 : Math.max(2, Math.ceil(people.length / PER_ROW))
  const ranked = people.map((person, index) => ({ person, rank: index + 1 }))
  const standing = photoOrder(ranked, wanted, Math.ceil(people.length / wanted), plan.event.settings).rows
  const shown = displayNames(people, paper.assembly)
  const additions = shortAdditions(people, undefined, paper.assembly)
  const broken = new Map(
    people.map((person, index): [string, Broken] => {
      const name = narrowest(spacedName(person.name))
      const addition = additions.get(person.id)
      return [
        person.id,
        { ...name, width: Math.max(name.width, addition ? ems(`${index + 1} ${addition}`) * BELOW_NAME : 0) },
      ]
    }),
  )
  const lines = standing.map((line, row) => ({
    title: t("photo.row", { row: row + 1 }),
    count: t("people", { count: line.length }),
    people: line.map(({ person, rank }) => ({
      rank,
      name: broken.get(person.id)?.text ?? "",
      addition: additions.get(person.id) ?? "",
      head: rank === 1,
    })),
  }))
  const namesakes = people.filter((person) => (shown.get(person.id) ?? person.name) !== person.name)
  const left =
    namesakes.length === 0
      ? ""
      : t("photo.same", { names: namesakes.map((person) => shown.get(person.id) ?? "").join(t("comma")) })
  const leftLines = Math.ceil((ems(left) * LEFT.size) / (drawingArea().width * POINTS_PER_MM))
  const leftApart = leftLines > LEFT.most
  const names = standing.map((line) => line.map(({ person }) => broken.get(person.id) ?? NOBODY))
  const height = drawingArea().height - (leftApart ? 0 : leftLines * LEFT.line)
  const below = largestSize(names, height, "below")
  const beside = largestSize(names, height, "beside")
  const size = Math.max(below, beside)
  const subtitle = [timeWords(paper, meeting), placeWords(paper, meeting.roomId), t("people", { count: people.length })]
  return {
    head: headOf(paper, t("title.photo", { meeting: meeting.title }), subtitle.filter(Boolean).join(" · ")),
    camera: t("photo.camera"),
    size: size < SMALLEST ? IN_LINES : size,
    oneLine: size >= SMALLEST,
    beside: beside > below,
    // Drawn as the camera sees it, with the back row on top.
    rows: lines.reverse(),
    left,
    leftApart,
  }
}
