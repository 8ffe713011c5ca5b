import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { inView } from "@/lib/core/venues/rules/view"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { DocumentInput } from "../../schema"
import { assemblyOn, meetingOf, type Paper } from "../paper"
import { areasToDraw, cropTo, withoutEmptyTables } from "./crop"
import { type FoldedRows, foldEmptyRows } from "./fold-rows"
import { enlargeTableSeats, type TableSeat } from "./table-seats"
import { closeGaps, cropClosely, withoutLastEmptyRows } from "./tighten"
import { isCalledByUnit } from "./units"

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
  /** Drawn for a meeting called by unit, whose seats need room for the units. A workbook has its own layout. */
  byUnit: boolean
}

const rowWords = ({ t }: Paper, row: FoldedRows): string => t("rowsNotDrawn", row).trim()
const lastRowWords = (paper: Paper, row: FoldedRows): string =>
  row.rows === 1 ? `${row.section} ${paper.t("rowLabel", { row: row.first })}`.trim() : rowWords(paper, row)

/**
 * The part of the hall shown on a chart of one meeting. Null when the plan has no such meeting, no seats for it, or no
 * such section.
 */
export function drawnHall(paper: Paper, meetingId: string, { view, section, format }: ChartChoice): DrawnHall | null {
  const meeting = meetingOf(paper, meetingId)
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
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
  const byUnit = isCalledByUnit(paper) && format !== "xlsx"
  const front = byUnit ? withoutLastEmptyRows(shown, used) : { geometry: shown, folded: [] }
  const { geometry: folded, folded: rows } = foldEmptyRows(front.geometry, used)
  const { seats, size } = enlargeTableSeats(folded)
  const crop = byUnit ? cropClosely : cropTo
  const seen = inView(crop({ ...folded, seats }, areas.drawn, size), view)
  const geometry = byUnit ? closeGaps(seen) : seen
  const drawn = new Set(geometry.seats.map((seat) => seat.id))
  const drawnSeats = seating.seats.filter((seat) => drawn.has(seat.seatId))
  const name = section === "" ? "" : (geometry.seats[0]?.sectionName ?? "")
  return {
    meeting,
    geometry,
    atTable: size,
    left: [
      ...areas.left,
      ...rows.map((row) => rowWords(paper, row)),
      ...front.folded.map((row) => lastRowWords(paper, row)),
    ],
    taken: new Map(drawnSeats.map((seat) => [seat.seatId, seat.participationId])),
    companions: new Set(companions.filter((id) => drawn.has(id))),
    section: name,
    byUnit,
  }
}
