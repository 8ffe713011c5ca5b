import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask } from "@/lib/core/imports/rules/judge"
import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import { groupedBy } from "@/lib/kernel/grouped"
import { findPartners, type PartnerChange } from "../partners"
import type { PersonAnswers, Stored } from "./compare"
import { idOfRow } from "./parties"
import type { RowAnswers } from "./values"

type File = {
  readonly rows: readonly RowAnswers[]
  readonly people: readonly PlannedPerson[]
  readonly found: readonly PersonAnswers[]
}

/**
 * Asks whether the pairs of rows with one email address are couples, and adds their links to the preview. Rows that say whom they
 * come with are left to that. A pair is linked only once, so that a repeated file keeps a later edit.
 */
export function compareCouples(
  { rows, people, found }: File,
  { attendees, imported, entered }: Stored,
  eventId: string,
  ask: Ask,
): PartnerChange[] {
  const partnersOf = findPartners(attendees)
  const guestIds = new Set(attendees.filter(({ guestOfId }) => guestOfId).map(({ id }) => id))
  const members = people.map(({ entry, write, shown }, at) => {
    const id = (write.listed ?? write.speaker)?.id ?? idOfRow(at)
    const isPlaced = Boolean(rows[at]?.party || rows[at]?.host || rows[at]?.guests?.some(Boolean)) || guestIds.has(id)
    return { id, at, shown, isPlaced, row: entry.row, name: write.values.name, email: entry.values.email.toLowerCase() }
  })
  const pairs = [...groupedBy(members, ({ email }) => email)].flatMap(([email, [first, second, third]]) =>
    email && first && second && !third && !first.isPlaced && !second.isPlaced ? [[first, second] as const] : [],
  )
  if (pairs.length === 0) return []
  const doubt = { key: `couples:${eventId}`, code: "couples", data: { pairs: pairs.length }, assumed: "yes" }
  if (ask({ ...doubt, options: plainOptions("yes", "no") }) !== "yes") return []
  return pairs.flatMap(([first, second]) => {
    for (const { row } of [first, second])
      row.problems.splice(0, row.problems.length, ...row.problems.filter(({ code }) => code !== "email_twice"))
    if ([first, second].every(({ id }) => imported.get(id)?.couple)) return []
    // A shared address is only a hint, and whom somebody comes with has been entered.
    if ([first, second].some(({ id }) => entered.get(id)?.partner)) return []
    for (const { at } of [first, second]) Object.assign(found[at]?.inFile ?? {}, { couple: "yes" })
    if (partnersOf(first.id).some(({ id }) => id === second.id)) return []
    return [first, second].map((own): PartnerChange => {
      const other = own === first ? second : first
      own.shown.push({ label: { word: "guestList.columns.partner" }, from: "", to: other.name })
      return { id: own.id, partnerId: other.id, formerIds: [] }
    })
  })
}
