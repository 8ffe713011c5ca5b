import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { movesBetween } from "../rules/moves"
import type { SeatingSeat } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { openPlan } from "./open"
import { auditMoves } from "./write"
import { loadLayout, writeLayout } from "./write-layout"
import { writeSeats } from "./write-seats"

/** The columns of a plan and of its seats, as they were stored. */
type StoredChart = {
  readonly hallId: string
  readonly layout?: unknown
  readonly settings: unknown
  readonly constraints: unknown
  readonly seats: readonly (Omit<SeatingSeat, "reason"> & { readonly reason: unknown })[]
}

/**
 * Gives a meeting's plan the layout and the seats that it had, without the people who no longer come. It stays as it is if its hall is another by now,
 * or has lost one of these seats. Refusals: those of openPlan.
 */
export async function putChartBack(
  tx: Tx,
  actor: Actor,
  { eventId, meetingId }: { eventId: string; meetingId: string },
  chart: StoredChart,
): Promise<Outcome<null, SeatingRefusal>> {
  const row = await tx.seatingPlan.findFirst({ where: { meetingId, hallId: chart.hallId }, select: { id: true } })
  if (!row) return accept(null)
  const opened = await openPlan(tx, actor, { eventId, planId: row.id })
  if (!opened.ok) return opened
  const { situation, plan } = opened.value
  const seats = chart.seats.filter(({ participationId }) => situation.attendIds.includes(participationId))
  const layout = chart.layout ? storedHall(chart.layout) : null
  const inHall = new Set(hallGeometry(await loadLayout(tx, plan.hallId, layout)).seats.map(({ id }) => id))
  if (seats.some(({ seatId }) => !inHall.has(seatId))) return accept(null)
  if (!isSame(layout, plan.layout)) await writeLayout(tx, plan, layout)
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id } })
  await writeSeats(tx, plan.id, seats as SeatingSeat[])
  await tx.seatingPlan.update({
    where: { id: plan.id },
    data: {
      settings: chart.settings as Prisma.InputJsonValue,
      constraints: chart.constraints as Prisma.InputJsonValue,
    },
  })
  const unlocked = plan.seats.map((seat) => ({ ...seat, locked: false }))
  const moves = movesBetween(unlocked, seats as SeatingSeat[])
  if (moves.length > 0) await auditMoves(tx, actor, opened.value, "seating.move", moves)
  return accept(null)
}
