/** Steps after which the search for an order gives up. */
const MOST_STEPS = 2000

/** An order of these people in which the members of each set are neighbours; null if none is found. Otherwise they keep their order. */
function lineUp(ids: readonly string[], sets: readonly (readonly string[])[]): string[] | null {
  let steps = MOST_STEPS
  const extend = (line: readonly string[]): string[] | null => {
    if (line.length === ids.length) return [...line]
    const begun = sets.filter((set) => set.some((id) => line.includes(id)) && set.some((id) => !line.includes(id)))
    for (const id of ids) {
      if (line.includes(id) || !begun.every((set) => set.includes(id))) continue
      const found = --steps < 0 ? null : extend([...line, id])
      if (found) return found
    }
    return null
  }
  return extend([])
}

/** People who must sit side by side in the order of `ids`, or its reverse, because of these `sets`. */
export type Line = { readonly ids: readonly string[]; readonly sets: readonly (readonly string[])[] }

/**
 * Joins people into lines, so that each of the `sets` is side by side. A set is passed over if its line would be longer than `longest`,
 * has no order, or `mayJoin` refuses it. Lines come in the order of their first person in `ids`.
 */
export function joinLines(
  ids: readonly string[],
  sets: readonly (readonly string[])[],
  longest: number,
  mayJoin: (ids: readonly string[]) => boolean = () => true,
): Line[] {
  const lineOf = new Map(ids.map((id): [string, Line] => [id, { ids: [id], sets: [] }]))
  for (const wanted of sets) {
    const set = wanted.filter((id) => lineOf.has(id))
    if (set.length < 2) continue
    const lines = [...new Set(set.map((id) => lineOf.get(id) as Line))]
    const members = lines.flatMap((line) => line.ids)
    const all = [...lines.flatMap((line) => line.sets), set]
    const order = members.length <= longest && mayJoin(members) ? lineUp(members, all) : null
    if (!order) continue
    const joined = { ids: order, sets: all }
    for (const id of order) lineOf.set(id, joined)
  }
  return [...new Set(lineOf.values())]
}
