import type { AddedCell } from "@/lib/core/people/schema/columns"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import { db } from "@/lib/platform/db"
import { type ColumnWithCells, isExpected } from "../rules/columns"
import type { Words } from "../rules/words"

/** The seats of a plan in the draft, by participation id. Callers check permissions. */
export async function loadSeatCells(planId: string, t: Words["t"]): Promise<Map<string, AddedCell>> {
  const plan = await db().seatingPlan.findUniqueOrThrow({
    where: { id: planId },
    select: { layout: true, hall: { select: { description: true } } },
  })
  const taken = await db().seatAssignment.findMany({
    where: { planId },
    select: { seatId: true, participationId: true },
  })
  const seats = new Map(hallGeometry(layoutOfPlan(plan)).seats.map((seat) => [seat.id, seat]))
  return new Map(
    taken.flatMap(({ seatId, participationId }) => {
      const seat = seats.get(seatId)
      if (!seat) return []
      const { row, at, label } = { ...seatValues(seatName(seat)), label: seat.label }
      return [[participationId, { values: [seatId], text: t("seat", { row, at, label }) }] as const]
    }),
  )
}

/** A column of the draft's seats for each seated session. One or two are shown unasked, and only shown ones are read. */
export async function loadSeatColumns(
  eventId: string,
  chosen: readonly string[] | null,
  { t }: Words,
): Promise<ColumnWithCells[]> {
  const plans = await db().seatingPlan.findMany({
    where: { eventId, meeting: { cancelledAt: null } },
    select: { id: true, meeting: { select: { title: true } } },
    orderBy: [{ meeting: { startsAt: "asc" } }, { id: "asc" }],
  })
  const columns: ColumnWithCells[] = []
  for (const { id, meeting } of plans) {
    const isInUse = plans.length <= 2
    const cells = (chosen?.includes(id) ?? isInUse) ? await loadSeatCells(id, t) : null
    columns.push({
      id,
      label: t("columns.seat", meeting),
      isInUse,
      cell: (person) => (isExpected(person.reply) && cells?.get(person.id)) || null,
    })
  }
  return columns
}
