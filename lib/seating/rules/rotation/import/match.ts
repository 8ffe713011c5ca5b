import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import type { Participant } from "@/lib/core/people/schema"
import type { Candidate } from "@/lib/kernel/sheets/import"

export type Match =
  | { readonly person: Participant }
  | { readonly person: null; code: "not_on_list" | "which_of_list"; readonly candidates: readonly Candidate[] }

const label = (person: Participant): string =>
  [person.name, person.groupName, person.unit].filter((text) => text !== "").join(" · ")

/** True when the text is the name or short name of the person's delegation, or the beginning of either. */
export const isGroup = (person: Participant, text: string): boolean =>
  [person.groupName, person.groupShortName].some((name) => name !== "" && (name === text || name.startsWith(text)))

/**
 * Finds the person of a row. A single person with this name is accepted unless the row contradicts; several are
 * distinguished by delegation, then by unit. Ambiguous rows are left for the user, never guessed.
 */
export function matchRow(
  row: { name: string; group: string; unit: string },
  byName: ReadonlyMap<string, readonly Participant[]>,
  chosen: string | undefined,
): Match {
  const { name, annotation } = splitAnnotation(row.name)
  const bearers = byName.get(name) ?? []
  if (bearers.length === 0) return { person: null, code: "not_on_list", candidates: [] }
  const named = chosen === undefined ? undefined : bearers.find((person) => person.id === chosen)
  if (named) return { person: named }
  // 王凯（山东）: the text in brackets works like the delegation column.
  const group =
    row.group || annotation.split(/[，,、]/u).find((part) => bearers.some((bearer) => isGroup(bearer, part))) || ""
  const inGroup = group === "" ? bearers : bearers.filter((person) => isGroup(person, group))
  const inUnit = inGroup.length > 1 && row.unit !== "" ? inGroup.filter(({ unit }) => unit === row.unit) : inGroup
  const [only, another] = inUnit
  if (only && !another) return { person: only }
  const candidates = bearers.map((person) => ({ id: person.id, label: label(person) }))
  return { person: null, code: "which_of_list", candidates }
}
