import { seatName } from "@/lib/core/venues/rules/seat-name"
import type { OpenPlan } from "./open"

/** "7排5座", "主席台1排9座"; null without a seat. Always in the office's language. */
export function seatText(opened: Pick<OpenPlan, "hall">, seatId: string | null): string | null {
  if (seatId === null) return null
  const seat = opened.hall.geometry.seats.find((candidate) => candidate.id === seatId)
  if (!seat) return seatId
  const { section, row, label, at } = seatName(seat)
  return `${section}${row}${at === "table" ? "桌" : "排"}${label}座`
}
