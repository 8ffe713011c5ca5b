import type { Seat } from "@/lib/core/venues/schema"
import type { Line, LineContext } from "./line"

/** The line of one rostrum row; null when it has nobody with a rank. */
export function rostrumLine(context: LineContext, key: string, waiting: readonly string[]): Line | null {
  const { plan, precedence, slots } = context
  const rowIndex = Number(key.slice("stage/".length))
  const row = plan.input.geometry.seats
    .filter((seat) => seat.area === "stage" && seat.rowIndex === rowIndex)
    .sort((a, b) => a.x - b.x)
  const place = (id: string): number => precedence.place.get(id) ?? -1
  const sitting = context.members.get(key) ?? []
  const lockedIds = new Set(plan.input.locked.map((lock) => lock.participationId))
  const ranked = sitting.filter((id) => place(id) >= 0)
  const members = [...ranked, ...waiting].sort((a, b) => place(a) - place(b))
  const locked = new Map(ranked.flatMap((id) => (lockedIds.has(id) ? [[id, plan.at.get(id) ?? ""] as const] : [])))
  const pinned = new Set([
    ...locked.values(),
    ...sitting.filter((id) => place(id) < 0).map((id) => plan.at.get(id) ?? ""),
  ])
  const order = members.filter((id) => !locked.has(id))
  const seats = row.filter((seat) => !seat.blocked)
  const open = seats.filter((seat) => !pinned.has(seat.id)).map((seat) => seat.id)
  if (order.length === 0) return null
  while (order.length > open.length) order.pop()
  const at = new Map(order.flatMap((id) => (plan.at.has(id) ? [[id, plan.at.get(id) ?? ""] as const] : [])))
  return {
    key,
    head: { kind: "stage", row: row[0]?.rowLabel ?? "" },
    runs: [{ slots: open, open: "both" }],
    full: [],
    order,
    at,
    rostrum: { row, seats, pinned, members, locked, centre: centreOf(context, rowIndex, slots.seatOf) },
  }
}

/** Where the first in precedence sat before the change. */
function centreOf(
  { plan, precedenceBefore }: LineContext,
  rowIndex: number,
  seatOf: ReadonlyMap<string, Seat>,
): Seat | null {
  let first: { seat: Seat; place: number } | null = null
  for (const [id, seatId] of plan.was) {
    const seat = seatOf.get(seatId)
    const place = precedenceBefore.place.get(id)
    if (place === undefined || seat?.area !== "stage" || seat.rowIndex !== rowIndex) continue
    if (!first || place < first.place) first = { seat, place }
  }
  return first?.seat ?? null
}
