import { seatName } from "@/lib/core/venues/rules/seat-name"
import { groupedBy } from "@/lib/kernel/grouped"
import type { SeatChartDocument } from "../../schema/chart"
import { type Paper, seatWords, toldApart } from "../paper"
import type { DrawnHall } from "./drawn"

/** The full names of everybody on a chart, by table or row. */
export function listGuests(paper: Paper, { geometry, taken }: DrawnHall): SeatChartDocument["guests"] {
  const guests = geometry.seats.flatMap((seat) => {
    const id = taken.get(seat.id)
    return id === undefined ? [] : [{ seat, name: toldApart(paper, id) }]
  })
  return [...groupedBy(guests, ({ seat }) => `${seat.area} ${seat.rowIndex}`).values()].map((row) =>
    row.map(({ seat, name }) => ({ seat: seatWords(paper, seatName(seat)), name })),
  )
}
