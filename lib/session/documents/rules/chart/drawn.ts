import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { inView } from "@/lib/core/venues/rules/view"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { DocumentInput } from "../../schema"
import { assemblyOn, meetingOf, type Paper } from "../paper"
import { areasToDraw, cropTo, withoutEmptyTables } from "./crop"
import { foldEmptyRows } from "./fold-rows"
import { enlargeTableSeats, type TableSeat } from "./table-seats"

export type ChartChoice = Pick<DocumentInput, "size" | "tiles" | "view" | "section"> &
  Partial<Pick<DocumentInput, "format" | "posts">>

export type DrawnHall = {
  meeting: SnapshotMeeting
  geometry: HallGeometry
  /** The size of the seats at tables. */
  atTable: TableSeat
  /** What is left out because nobody sits there: sections by name, rows as "4—9排". */
  left: string[]
  /** Participation id by seat id, for the drawn seats. */
  taken: Map<string, string>
  /** The drawn seats that are kept for companions. */
  companions: ReadonlySet<string>
  /** The name of the requested section, or "". */
  section: string
}

/**
 * The part of the hall shown on a chart of one meeting. Null when the plan has no such meeting, no seats for it, or no
 * such section.
 */
export function drawnHall(paper: Paper, meetingId: string, { view, section }: ChartChoice): DrawnHall | null {
  const meeting = meetingOf(paper, meetingId)
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = paper.plan.halls.find((candidate) => candidate.id === seating?.hallId)
  if (!meeting || !seating || !hall) return null
  const whole = hallGeometry(hall.description)
  const { companions = [] } = seating
  const used = new Set([...seating.seats.map((seat) => seat.seatId), ...companions])
  const areas = areasToDraw(whole.seats, used, section)
  if (!areas || whole.seats.length === 0) return null
  const cropped = cropTo(whole, areas.drawn)
  const shown = ASSEMBLIES[assemblyOn(paper).assembly].followsCongressRules
    ? cropped
    : withoutEmptyTables(cropped, used)
  const { geometry: folded, folded: rows } = foldEmptyRows(shown, used)
  const { seats, size } = enlargeTableSeats(folded)
  const geometry = inView(cropTo({ ...folded, seats }, areas.drawn, size), view)
  const drawn = new Set(geometry.seats.map((seat) => seat.id))
  const drawnSeats = seating.seats.filter((seat) => drawn.has(seat.seatId))
  const name = section === "" ? "" : (geometry.seats[0]?.sectionName ?? "")
  return {
    meeting,
    geometry,
    atTable: size,
    left: [...areas.left, ...rows.map((row) => paper.t("rowsNotDrawn", row).trim())],
    taken: new Map(drawnSeats.map((seat) => [seat.seatId, seat.participationId])),
    companions: new Set(companions.filter((id) => drawn.has(id))),
    section: name,
  }
}
