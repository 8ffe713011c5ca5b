import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Arrangements } from "@/lib/session/itineraries/rules/arrangements"
import type { Shift } from "../schema"
import { EARLY } from "./on-duty"

function shiftLine({ role, from, to, takenAt }: Shift, now: number): PersonLine {
  const isDue = takenAt === null && from - EARLY <= now
  const key = takenAt !== null ? "personLines.held" : isDue ? "personLines.due" : "personLines.next"
  const values = { role: { word: `roles.${role}` }, from: { dayAndTime: from }, to: { dayAndTime: to } }
  const section = isDue ? "toDo" : "next"
  return { at: from, section, urgency: isDue ? "now" : "planned", sentence: { key, values }, path: "/day#duty" }
}

/**
 * These shifts, which are not over and earliest first, by their holders. A page shows only the first. People know a shift by its hours,
 * so a moved one is lost and another gained.
 */
export function shiftArrangements(shifts: readonly Shift[], now: Date): Arrangements {
  const arrangementOf = (shift: Shift, nth: number): Arrangement => {
    const { role, from, to } = shift
    const sentence = { key: "mail.shift", values: { role: { word: `roles.${role}` }, hours: { from, to } } }
    const line = nth === 0 ? shiftLine(shift, toMinutes(now)) : undefined
    return { key: `${role} ${from} ${to}`, at: from, until: to, sentence, line }
  }
  const byHolder = [...groupedBy(shifts, ({ holderId }) => holderId)]
  return new Map(byHolder.flatMap(([id, own]) => (id ? [[id, own.map(arrangementOf)] as const] : [])))
}
