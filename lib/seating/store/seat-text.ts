import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { usesChineseScript } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import type { OpenPlan } from "./open"

/** "7排5座", "主席台1排9座"; null without a seat. Always in the office's language. */
export function seatText(opened: Pick<OpenPlan, "hall">, seatId: string | null): string | null {
  if (seatId === null) return null
  const seat = opened.hall.geometry.seats.find((candidate) => candidate.id === seatId)
  if (!seat) return seatId
  const name = seatName(seat)
  if (!usesChineseScript(officeLocale()))
    return wordsFor(officeLocale(), "documents")(name.section === "" ? "seat" : "seatIn", seatValues(name))
  const { section, row, label, at } = name
  return `${section}${row}${at === "table" ? "桌" : "排"}${label}座`
}
