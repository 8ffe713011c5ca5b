import type { Seat } from "../schema"
import { atRoundTable } from "./seat-name"

const bare = (text: string): string => text.replace(/[\s·,，.]/gu, "").toLowerCase()

/** Longer text names no seat. */
const LONGEST_QUERY = 100

const FORMS = [
  /^(.*?)\s*([\p{L}\d]+?)\s*(?:排|号?桌)\s*([\p{L}\d]+?)\s*座?$/u,
  /^(.*?)\s*(?:row|table)\s*([\p{L}\d]+?)\W+seat\s*([\p{L}\d]+)$/iu,
  /^()([\p{L}\d]+)\s*[-/\s]\s*([\p{L}\d]+)$/u,
]

export const namesRow = (query: string): boolean => /排|\brow(?![a-z])/i.test(query)

/**
 * Finds seats by their usual notations: "7排5座", "7-5", "7 5", "主席台1排9座", "row 7 seat 5", "3桌5座". Compares whole numbers,
 * so "1-1" does not match 11-12. Returns at most `most`.
 */
export function findSeats(seats: readonly Seat[], query: string, most: number): Seat[] {
  if (query.length > LONGEST_QUERY) return []
  const asked = FORMS.map((form) => form.exec(query.trim())).find((match) => match !== null)
  if (!asked) return []
  const [, before = "", row = "", label = ""] = asked
  if (!/[\d一二三四五六七八九十]|^[a-z]$/iu.test(label)) return []
  const section = bare(before)
  const wanted = [bare(row), bare(label)] as const
  const isAtTable = !namesRow(query) && /桌|table/i.test(query.slice(before.length))
  const found: Seat[] = []
  for (const seat of seats) {
    if (bare(seat.label) !== wanted[1] || (isAtTable && !atRoundTable(seat))) continue
    const name = bare(`${seat.sectionName}${seat.rowLabel}`)
    const fits =
      section === "" && bare(seat.rowLabel) === wanted[0]
        ? true
        : name.startsWith(section) && name === bare(`${section}${wanted[0]}`)
    if (fits) found.push(seat)
    if (found.length >= most) break
  }
  return found
}
