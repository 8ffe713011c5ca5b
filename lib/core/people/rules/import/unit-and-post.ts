import { nameKey } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import type { PersonValues } from "../../schema"
import { type Entry, isLine } from "./entry"

const isCombined = ({ row, values, secondPost }: Entry): boolean =>
  Boolean(row.values.unitAndPost) && (!row.values.post || values.post === secondPost) && values.unit === ""

/** True if a new 工作单位及职务 does not name the stored unit. It then replaces that too. */
export const replacesUnit = (entry: Entry, stored: Pick<PersonValues, "unit" | "post">): boolean =>
  isCombined(entry) &&
  !isLine(entry.row) &&
  !stored.post.includes(entry.values.post) &&
  !entry.values.post.includes(stored.unit)

/**
 * A column 工作单位及职务 is read as the post, because nothing tells where the unit ends. Where it begins with the unit of a `known`
 * person of that name, it is parted there.
 */
export function partKnownUnits(
  entries: readonly Entry[],
  known: readonly Pick<PersonValues, "name" | "unit" | "post">[],
): void {
  const combined = entries.filter(isCombined)
  if (combined.length === 0) return
  const byName = groupedBy(known, ({ name }) => nameKey(name))
  for (const { values } of combined) {
    const namesakes = byName.get(nameKey(values.name)) ?? []
    if (namesakes.some(({ post }) => post === values.post)) continue
    const units = namesakes.map(({ unit }) => unit).filter((unit) => values.post.startsWith(unit))
    const [unit = ""] = units.sort((a, b) => b.length - a.length)
    const post = values.post.slice(unit.length).replace(/^[\s，,、·]+/u, "")
    if (unit !== "" && post !== "") Object.assign(values, { unit, post })
  }
}
