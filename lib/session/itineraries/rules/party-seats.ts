import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { oncePer } from "@/lib/kernel/recent"
import type { PlanSnapshot } from "../schema"
import { hallOfChart } from "./chart-hall"

/** `values`: for the message `personLines.partySeat`. `table` is the table's name, or "" without one. */
export type NamedSeat = {
  readonly id: string
  readonly meetingId: string
  readonly startsAt: string
  readonly values: Required<SeatName> & Readonly<Record<"name" | "title" | "table" | "hasTable" | "hasSection", string>>
}

const indexedHall = oncePer((description: HallDescription) => {
  const { seats, tables } = hallGeometry(description)
  return {
    seats: new Map(seats.map((seat) => [seat.id, seat])),
    tables: new Map(tables.map(({ id, name }) => [id, name])),
  }
})

/** The seats of these people at the meetings that are not over, each with the name of its table. */
export function findNamedSeats(plan: PlanSnapshot, ids: ReadonlySet<string>, now: Date): NamedSeat[] {
  if (ids.size === 0) return []
  const names = new Map(plan.people.filter(({ id }) => ids.has(id)).map(({ id, name }) => [id, name]))
  return plan.seating.flatMap((chart) => {
    const meeting = plan.meetings.find(({ id }) => id === chart.meetingId)
    const hall = hallOfChart(plan, chart)
    if (!hall || !meeting?.startsAt || meeting.cancelled || new Date(meeting.endsAt ?? 0) <= now) return []
    const { id: meetingId, title, startsAt } = meeting
    const away = new Set(meeting.away?.map(({ participationId }) => participationId))
    const own = chart.seats.filter(({ participationId }) => names.has(participationId))
    if (own.length === 0) return []
    const { seats, tables } = indexedHall(hall.description)
    return own.flatMap(({ participationId: id, seatId }): NamedSeat[] => {
      const name = names.get(id)
      const seat = name === undefined || away.has(id) ? undefined : seats.get(seatId)
      if (name === undefined || !seat) return []
      const table = tables.get(seat.table ?? "") ?? ""
      const place = seatValues(seatName(seat))
      const has = { hasTable: String(table !== ""), hasSection: String(place.section !== "") }
      return [{ id, meetingId, startsAt, values: { ...place, ...has, name, title, table } }]
    })
  })
}
