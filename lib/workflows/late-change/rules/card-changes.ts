import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { groupedBy } from "@/lib/kernel/grouped"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { movedCards } from "@/lib/workflows/publishing/rules/moved-cards"
import type { ChangeRecord } from "../schema/record"
import { cardLines, nameIn, rowStrip } from "./seat-lines"

type Reseated = Omit<ChangeRecord["seats"][number], "planId">

/** The same moves of cards, and the sessions that need them. */
export type CardChange = Pick<Reseated, "cards" | "strip"> & {
  readonly sessions: readonly Pick<Reseated, "meetingId" | "title" | "startsAt">[]
}

/** The cards that a version has moved within a hall, for the sessions that were not over at `since`. */
export function reseatedBetween(before: PlanSnapshot, after: PlanSnapshot, since: Date): Reseated[] {
  const nameOf = nameIn([...before.people, ...after.people])
  return movedCards(before, after, since).flatMap(({ meetingId, startsAt, moves }) => {
    const [was, is] = [before, after].map(({ seating }) => seating.find((chart) => chart.meetingId === meetingId))
    const description = hallOfChart(after, is)?.description
    if (!was || !description || was.hallId !== is?.hallId) return []
    const drawn = { seats: was.seats, geometry: hallGeometry(description) }
    const title = after.meetings.find(({ id }) => id === meetingId)?.title ?? ""
    return { meetingId, title, startsAt, cards: cardLines(moves, drawn, nameOf), strip: rowStrip(moves, drawn, nameOf) }
  })
}

/** Sessions with the same moves stand together, the earliest first. */
export function groupCardChanges(reseated: readonly Reseated[]): CardChange[] {
  const inTime = reseated.toSorted((a, b) => (a.startsAt ?? "~").localeCompare(b.startsAt ?? "~"))
  const movesOf = ({ cards, strip }: Reseated): string =>
    JSON.stringify([strip, cards.map((card) => JSON.stringify(card)).sort()])
  return [...groupedBy(inTime, movesOf).values()].flatMap((sessions) =>
    sessions.slice(0, 1).map(({ cards, strip }) => ({ cards, strip, sessions })),
  )
}
