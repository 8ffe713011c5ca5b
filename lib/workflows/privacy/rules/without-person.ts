import type { Erased } from "@/lib/kernel/tables/erased"
import { withoutName } from "./without-name"

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** What a stored plan keeps of a person for its own working: ids, seats, groups. Everything else of them is emptied. */
const KEPT = new Set(
  ["id", "participationId", "personId", "category", "seatId", "seat", "listNumber", "entryKind"].concat([
    "groupId",
    "groupName",
    "groupShortName",
    "groupPosition",
  ]),
)
const FIELD_NAME = /^[a-z]\w*$/
/** Fields whose empty value is no text. */
const NOTHING = new Set(["sex", "rank"])

const emptied = (key: string, value: unknown): unknown => {
  if (NOTHING.has(key)) return null
  return typeof value === "string" ? "" : typeof value === "boolean" ? false : typeof value === "number" ? 0 : value
}

/**
 * A stored value (a published plan, a release, what stood on a print) with a pseudonym in the place of one person: their own
 * entry keeps its ids and seats only, and texts lose them (`withoutName`). The shape stays, so stored formats remain
 * readable. The same value is returned when the person is not in it.
 */
export function withoutPerson(stored: unknown, who: Erased, column = ""): unknown {
  const inText = withoutName(who)
  const without = (value: unknown, field: string): unknown => {
    if (typeof value === "string") return inText(value, field)
    if (Array.isArray(value)) {
      const [first, second] = value
      // What stood on a list is kept as [id, name, seat].
      const own = typeof first === "string" && who.ids.has(first) && second === who.name
      const items = value.map((item, index) => (own && index === 1 ? who.pseudonym : without(item, field)))
      return items.some((item, index) => item !== value[index]) ? items : value
    }
    if (!isRecord(value)) return value
    // A unit's place keeps its id when it passes to somebody else.
    const ids = [value.id ?? value.participationId, "listNumber" in value && value.personId]
    const own = "name" in value && ids.some((id) => typeof id === "string" && who.ids.has(id))
    const entries = Object.entries(value).map(([key, inner]): [string, unknown] => {
      if (own) return [key, key === "name" ? who.pseudonym : KEPT.has(key) ? inner : emptied(key, inner)]
      if (field === "sortAs" && who.ids.has(key)) return [key, who.pseudonym]
      // Votes are counted under the names of candidates.
      return [FIELD_NAME.test(key) ? key : inText(key, ""), without(inner, key)]
    })
    return entries.some(([key, inner]) => inner !== value[key]) ? Object.fromEntries(entries) : value
  }
  return without(stored, column)
}
